//! Fetches one commit with `git`. It is never checked out, so no hook, filter or submodule runs.

use std::process::Command;
use std::sync::OnceLock;

use seaworthy_base::value::{Constraint, SemVer};
use seaworthy_project::source::{CachedContent, DownloadFailure, MAX_BYTES};

use super::program::ProgramOutput;
use super::{Transfer, TransferResult, refuse};

/// The variables that point Git at the user's repository. Hooks run with some of them: `git rev-parse --local-env-vars`.
const LOCAL_VARIABLES: &str = "GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_COMMON_DIR GIT_OBJECT_DIRECTORY GIT_NAMESPACE \
    GIT_ALTERNATE_OBJECT_DIRECTORIES GIT_SHALLOW_FILE GIT_GRAFT_FILE GIT_QUARANTINE_PATH GIT_DEFAULT_HASH GIT_CONFIG";

/// The variables that can supply a login.
const LOGIN_VARIABLES: &str = "GIT_ASKPASS SSH_ASKPASS GIT_CONFIG_PARAMETERS GIT_CONFIG_COUNT GIT_CONFIG_GLOBAL \
    GIT_SSL_CERT GIT_SSL_KEY NETRC";

/// The settings that are needed to reach a server, and that are not logins.
const NETWORK_SETTINGS: &str = r"^http\.(.*\.)?(proxy|sslcainfo|sslcapath|sslbackend)$";

/// No hooks, nothing in the background, and one file for all objects.
const SETTINGS: &str = "core.hooksPath=no-hooks gc.auto=0 maintenance.auto=false fetch.unpackLimit=1 \
    init.defaultObjectFormat=sha1 init.defaultRefFormat=files";

/// Upper limit for the files of a commit together. A small pack can unpack to far more.
const MAX_UNPACKED: u64 = 8 * MAX_BYTES;

/// The user's [`NETWORK_SETTINGS`], each as its name and its value.
#[derive(Default)]
pub(super) struct GitSettings(OnceLock<Vec<(String, String)>>);

pub(super) fn fetch(transfer: &Transfer<'_>) -> TransferResult<CachedContent> {
    let remote = transfer.remote;
    transfer.check_address(&remote.url)?;
    let succeed =
        |arguments: &[&str]| git(transfer, arguments)?.map_err(|it| transfer.failure(&it));
    let content = |commit: &str| {
        let identity = format!("{}\n{commit}", remote.address());
        transfer.content(identity.as_bytes(), commit.to_owned())
    };
    succeed(&["init", "--quiet", "--template="])?;
    let reference = if remote.is_pinned() {
        remote.version.clone()
    } else {
        let (commit, reference) = resolve(transfer)?;
        let known = content(&commit);
        if transfer.downloader.cache.has(&known.name) {
            return Ok(known);
        }
        reference
    };
    let flags = [
        "--quiet",
        "--depth=1",
        "--no-tags",
        "--no-recurse-submodules",
    ];
    let arguments = [&["fetch"], &flags[..], &["--", &remote.url, &reference]].concat();
    git(transfer, &arguments)?.map_err(|message| match message.contains("not our ref") {
        true => DownloadFailure::NoSuchVersion,
        false => transfer.failure(&message),
    })?;
    let commit = succeed(&["rev-parse", "--verify", "FETCH_HEAD^{commit}"])?;
    succeed(&["update-ref", "--no-deref", "HEAD", commit.trim()])?;
    let files = succeed(&["ls-tree", "-r", "-t", "--long", "HEAD"])?;
    let sizes = files
        .lines()
        .filter_map(|line| line.split_whitespace().nth(3)?.parse().ok());
    let (largest, all) = sizes.fold((0, 0), |(largest, all): (u64, u64), size| {
        (largest.max(size), all.saturating_add(size))
    });
    if largest > MAX_BYTES || all > MAX_UNPACKED {
        return refuse("its files are too large");
    }
    let content = content(commit.trim());
    let staging = transfer.downloader.cache.stage()?;
    let clone = staging.path().join("clone");
    std::fs::create_dir(&clone)?;
    std::fs::rename(transfer.directory.join(".git"), clone.join(".git"))?;
    transfer.downloader.cache.keep(&clone, &content.name)?;
    Ok(content)
}

/// Asks the server for the commit and the full name of a branch, a tag, or the latest tag in a range.
fn resolve(transfer: &Transfer<'_>) -> TransferResult<(String, String)> {
    let (url, revision) = (&transfer.remote.url, transfer.remote.version.as_str());
    let revision = if revision.is_empty() {
        "HEAD"
    } else {
        revision
    };
    let peeled = format!("{revision}^{{}}");
    let arguments = match revision == "HEAD" || revision.starts_with("refs/") {
        true => ["ls-remote", "--", url, revision, &peeled],
        false => ["ls-remote", "--heads", "--tags", "--", url],
    };
    let listing = git(transfer, &arguments)?.map_err(|it| transfer.failure(&it))?;
    // The commit of an annotated tag follows the tag, with `^{}` after its name.
    let references = listing.lines().rev().filter_map(|line| {
        let (commit, name) = line.split_once('\t')?;
        Some((commit, name.trim_end_matches("^{}")))
    });
    let find = |wanted: &str| references.clone().find(|(_, name)| *name == wanted);
    let prefixes = ["", "refs/tags/", "refs/heads/"];
    let named = prefixes
        .iter()
        .find_map(|prefix| find(&format!("{prefix}{revision}")));
    let latest = || {
        let range = Constraint::parse(revision).filter(|_| SemVer::parse(revision).is_none())?;
        let versions = references.clone().filter_map(|(_, name)| {
            let version = SemVer::parse(name.strip_prefix("refs/tags/")?)?;
            range.matches(&version).then_some((version, name))
        });
        find(versions.max_by(|one, other| one.0.compare(&other.0))?.1)
    };
    match named.or_else(latest) {
        Some((commit, name)) => Ok((commit.to_owned(), name.to_owned())),
        None if revision.len() >= 7 && revision.bytes().all(|byte| byte.is_ascii_hexdigit()) => {
            refuse("Git cannot fetch an abbreviated commit; write all 40 digits")
        }
        None => Err(DownloadFailure::NoSuchVersion),
    }
}

fn git(transfer: &Transfer<'_>, arguments: &[&str]) -> TransferResult<ProgramOutput> {
    let (downloader, directory) = (transfer.downloader, transfer.directory);
    let mut command = plain_git(transfer);
    for setting in SETTINGS.split_whitespace() {
        command.args(["-c", setting]);
    }
    let mut protocols = String::from("https");
    if downloader.network.plain_http {
        protocols += ":http";
    }
    if transfer.uses_logins {
        protocols += ":ssh";
    } else {
        for name in LOGIN_VARIABLES.split_whitespace() {
            command.env_remove(name);
        }
        // The home directory has `.gitconfig` and `.netrc`.
        command
            .env("HOME", directory)
            .env("XDG_CONFIG_HOME", directory);
        command.env("GIT_CONFIG_NOSYSTEM", "1");
        let settings = downloader.git.0.get_or_init(|| network_settings(transfer));
        // Other users can see arguments, and the URL of a proxy can have a password.
        command.env("GIT_CONFIG_COUNT", settings.len().to_string());
        for (index, (name, value)) in settings.iter().enumerate() {
            command.env(format!("GIT_CONFIG_KEY_{index}"), name);
            command.env(format!("GIT_CONFIG_VALUE_{index}"), value);
        }
    }
    // The helper that speaks HTTP outlives a Git that is ended, so it needs a limit of its own.
    let patience = downloader.network.timeout.as_secs() + 1;
    command
        .env("GIT_HTTP_LOW_SPEED_LIMIT", "1000")
        .env("GIT_HTTP_LOW_SPEED_TIME", patience.to_string())
        .env("GIT_ALLOW_PROTOCOL", protocols)
        .env("GIT_TERMINAL_PROMPT", "0")
        .env("GCM_INTERACTIVE", "never");
    downloader.programs.run(command.args(arguments), directory)
}

fn network_settings(transfer: &Transfer<'_>) -> Vec<(String, String)> {
    let mut command = plain_git(transfer);
    command.args(["config", "--type=path", "--get-regexp", NETWORK_SETTINGS]);
    let output = transfer
        .downloader
        .programs
        .run(&mut command, transfer.directory);
    let text = output.ok().and_then(Result::ok).unwrap_or_default();
    let pairs = text.lines().filter_map(|line| line.split_once(' '));
    pairs
        .map(|(name, value)| (name.into(), value.into()))
        .collect()
}

/// Git with messages in English, in the repository of the transfer.
fn plain_git(transfer: &Transfer<'_>) -> Command {
    let mut command = Command::new("git");
    for name in LOCAL_VARIABLES.split_whitespace() {
        command.env_remove(name);
    }
    let above = transfer.directory.parent().unwrap_or(transfer.directory);
    command
        .env("GIT_CEILING_DIRECTORIES", above)
        .env("LC_ALL", "C");
    command
}
