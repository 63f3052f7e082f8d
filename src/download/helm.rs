//! Pulls a chart with `helm`. The user's list of repositories and Helm's own cache stay unchanged.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use seaworthy_base::files::{MemoryFiles, Remote};
use seaworthy_helm::Chart;
use seaworthy_project::source::{CachedContent, DownloadFailure, Staging};
use serde::Deserialize;

use super::{Transfer, TransferResult, refuse};

/// A list of logins that has none. With an empty list, Helm would ask the keychain of the system.
const NO_LOGINS: &str = r#"{"auths": {"none.invalid": {}}}"#;

/// The chart repositories of one run.
#[derive(Default)]
pub(super) struct HelmRepositories {
    /// Those from `helm repo add`.
    added: OnceLock<Vec<AddedRepository>>,
    /// By URL, and by whether logins are used.
    indexes: Mutex<BTreeMap<(String, bool), SharedIndex>>,
}

type SharedIndex = Arc<OnceLock<TransferResult<RepositoryIndex>>>;

/// An item of `helm repo list`.
#[derive(Deserialize)]
struct AddedRepository {
    name: String,
    url: String,
}

/// The downloaded `index.yaml` of a repository.
struct RepositoryIndex {
    directory: Staging,
    /// The user's name for the repository. With it, Helm finds the login and the certificates.
    added_as: Option<String>,
}

pub(super) fn pull(transfer: &Transfer<'_>) -> TransferResult<CachedContent> {
    let Remote { url, name, .. } = transfer.remote;
    let alias = url.strip_prefix('@').or(url.strip_prefix("alias:"));
    let url = match alias.map(|alias| added(transfer).iter().find(|it| it.name == alias)) {
        None => url,
        Some(Some(repository)) => &repository.url,
        Some(None) => {
            return Err(
                transfer.failure(&format!("add the repository `{url}` with `helm repo add`"))
            );
        }
    };
    transfer.check_address(url)?;
    let url = url.trim_end_matches('/');
    let destination = transfer.directory.join("pulled");
    fs::create_dir(&destination)?;
    let (mut command, reference) = if url.starts_with("oci://") {
        (
            helm(transfer, transfer.directory, None)?,
            format!("{url}/{name}"),
        )
    } else {
        let shared = shared_index(transfer, url);
        let index = shared.get_or_init(|| read_index(transfer, url));
        let index = index.as_ref().map_err(Clone::clone)?;
        let command = helm(transfer, transfer.directory, Some(index))?;
        (command, format!("{}/{name}", index.name()))
    };
    command.arg("pull").arg("--destination").arg(&destination);
    match transfer.remote.version.as_str() {
        "" => command.arg(reference),
        digest if digest.starts_with("sha256:") => command.arg(format!("{reference}@{digest}")),
        version => command.arg(reference).arg(format!("--version={version}")),
    };
    let (downloader, directory) = (transfer.downloader, transfer.directory);
    let mut output = downloader.programs.run(&mut command, directory)?;
    let is_plain = |message: &String| message.contains("HTTP response to HTTPS client");
    if url.starts_with("oci://") && output.as_ref().is_err_and(is_plain) {
        if !downloader.network.plain_http {
            return refuse("the registry has only plain HTTP, which needs `--plain-http`");
        }
        output = downloader
            .programs
            .run(command.arg("--plain-http"), directory)?;
    }
    output.map_err(|message| classify(transfer, &message))?;
    let Some(archive) = fs::read_dir(destination)?.next() else {
        return refuse("`helm pull` wrote no archive");
    };
    transfer.keep_file(&archive?.path(), |bytes| {
        let name = format!("{}.tgz", name.replace('/', "-"));
        match Chart::load(&MemoryFiles::from_iter([(&name, bytes)]), &name) {
            Ok(chart) => Ok(chart.version().to_owned()),
            Err(error) => Err(transfer.failure(&error.message)),
        }
    })
}

/// Helm has only one exit code, so its words have to tell. They are those of Helm 3 and 4.
fn classify(transfer: &Transfer<'_>, message: &str) -> DownloadFailure {
    let lower = message.to_lowercase();
    let has = |words: &[&str]| words.iter().any(|words| lower.contains(words));
    // Flux takes a version such as `1.2` for a range, and Helm for a tag.
    let lacks_tag = lower.ends_with(": not found") && transfer.remote.is_pinned();
    if has(&["no chart name found", "name unknown"]) {
        DownloadFailure::NoSuchName
    } else if has(&["no chart version found", "could not locate a version"]) || lacks_tag {
        DownloadFailure::NoSuchVersion
    } else {
        transfer.failure(message)
    }
}

impl RepositoryIndex {
    fn name(&self) -> &str {
        self.added_as.as_deref().unwrap_or("repository")
    }
}

fn shared_index(transfer: &Transfer<'_>, url: &str) -> SharedIndex {
    let indexes = transfer.downloader.helm.indexes.lock();
    let mut indexes = indexes.unwrap_or_else(PoisonError::into_inner);
    let key = (url.to_owned(), transfer.uses_logins);
    indexes.entry(key).or_default().clone()
}

fn read_index(transfer: &Transfer<'_>, url: &str) -> TransferResult<RepositoryIndex> {
    let own = added(transfer)
        .iter()
        .find(|it| it.url.trim_end_matches('/') == url);
    let index = RepositoryIndex {
        directory: transfer.downloader.cache.stage()?,
        added_as: own.map(|repository| repository.name.clone()),
    };
    let directory = index.directory.path();
    let mut command = helm(transfer, directory, Some(&index))?;
    match own {
        Some(_) => command.args(["repo", "update", index.name()]),
        None => command.args(["repo", "add", index.name(), url]),
    };
    let output = transfer.downloader.programs.run(&mut command, directory)?;
    output.map_err(|message| {
        // The words before these only repeat the URL.
        let cause = message.split_once("cannot be reached: ");
        transfer.failure(&cause.map_or_else(|| message.clone(), |(_, it)| format!("helm: {it}")))
    })?;
    Ok(index)
}

/// The repositories that the user has added, if the transfer can use their logins.
fn added<'t>(transfer: &Transfer<'t>) -> &'t [AddedRepository] {
    if !transfer.uses_logins {
        return &[];
    }
    transfer.downloader.helm.added.get_or_init(|| {
        let mut command = Command::new("helm");
        command.args(["repo", "list", "--output", "json"]);
        // Helm 3 fails if there are none.
        let output = transfer
            .downloader
            .programs
            .run(&mut command, transfer.directory);
        let text = output.ok().and_then(Result::ok).unwrap_or_default();
        serde_json::from_str(&text).unwrap_or_default()
    })
}

/// Helm with its caches in `directory`: <https://helm.sh/docs/helm/helm/>.
fn helm(
    transfer: &Transfer<'_>,
    directory: &Path,
    index: Option<&RepositoryIndex>,
) -> TransferResult<Command> {
    let mut command = Command::new("helm");
    // Helm 4 finds archives there by their digests, and an index can claim the digest of a private one.
    command.env("HELM_CONTENT_CACHE", directory.join("content"));
    let shared = index.map_or(directory, |index| index.directory.path());
    command.env("HELM_REPOSITORY_CACHE", shared.join("indexes"));
    if index.is_none_or(|index| index.added_as.is_none()) {
        command.env("HELM_REPOSITORY_CONFIG", shared.join("repositories.yaml"));
    }
    if !transfer.uses_logins {
        let logins = directory.join("config.json");
        fs::write(&logins, NO_LOGINS)?;
        command
            .env("HELM_REGISTRY_CONFIG", logins)
            .env("DOCKER_CONFIG", directory);
        // An index can name a URL such as `s3://…`, which a plugin would download with the logins of the cloud.
        command.env("HELM_PLUGINS", directory.join("plugins"));
    }
    Ok(command)
}
