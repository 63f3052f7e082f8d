//! Decides whether the repository that a Flux or Argo CD object refers to is this project.
//!
//! The remotes of the clone prove it. Forks, mirrors and exported trees have no such proof. There, the root of a
//! repository is the directory from which most of its paths exist.

use std::collections::{BTreeMap, BTreeSet};

use seaworthy_base::files::ProjectFiles;
use seaworthy_yaml::Node;

use super::paths;
use super::resource::{ObjectReference, Resource, Resources, text_at};

/// How many paths of a repository must exist here before that is not taken for chance.
const ENOUGH_PATHS: usize = 2;

/// The source that `flux bootstrap` or the Flux Operator creates for the repository of the cluster.
const BOOTSTRAP_SOURCES: [&str; 2] = ["GitRepository flux-system", "OCIRepository flux-system"];

/// The repositories that objects refer to.
#[derive(Clone, Debug, Default)]
pub struct Repositories {
    /// Directories by normalized URL.
    known: BTreeMap<String, String>,
    /// The directory of every other repository, if the user has decided that.
    fallback: Option<String>,
    /// Whether any object uses a known URL. If so, the project is not a fork, and other URLs are other repositories.
    is_referred_to: bool,
    /// The paths that exist, by directory and repository.
    existing: BTreeMap<String, BTreeMap<String, BTreeSet<String>>>,
    /// The Flux sources in all files. Some are applied by hand, outside of any Kustomization.
    sources: std::sync::Arc<Resources>,
}

/// The location of a repository's files.
#[derive(Clone, Debug, Hash)]
pub(super) struct Checkout {
    pub(super) root: String,
    /// Whether a path that is missing here is missing in the repository.
    pub(super) is_certain: bool,
}

/// A path of a repository that an object uses.
pub(super) struct UsedPath {
    /// A normalized URL, or the kind and name of a Flux source.
    pub(super) repository: String,
    pub(super) path: String,
    url: Option<String>,
    is_default_branch: bool,
}

impl Repositories {
    /// Takes the URLs of repositories with their directories, and the directory to use for all others.
    pub fn new(
        known: impl IntoIterator<Item = (String, String)>,
        fallback: Option<String>,
    ) -> Self {
        let known = known
            .into_iter()
            .map(|(url, directory)| (normalize(&url), directory));
        Self {
            known: known.collect(),
            fallback,
            ..Self::default()
        }
    }

    /// Learns from the objects in all files of the project.
    pub(super) fn learn_written<'r>(
        &mut self,
        written: impl Iterator<Item = &'r Resource> + Clone,
        files: &dyn ProjectFiles,
    ) {
        let mut sources = Resources::default();
        written
            .clone()
            .filter(|one| !one.deploys())
            .for_each(|one| sources.add(one.clone()));
        self.sources = sources.into();
        written
            .filter(|one| one.deploys())
            .for_each(|one| self.learn(one, files));
    }

    /// Records from which directories the paths of an object exist.
    pub(super) fn learn(&mut self, resource: &Resource, files: &dyn ProjectFiles) {
        for used in self.written_paths(resource) {
            self.is_referred_to |= used.url.is_some_and(|url| self.known.contains_key(&url));
            for root in paths::ancestors(&resource.file).skip(1) {
                if !used.path.is_empty() && paths::exists(files, &paths::below(root, &used.path)) {
                    let repositories = self.existing.entry(root.to_owned()).or_default();
                    repositories
                        .entry(used.repository.clone())
                        .or_default()
                        .insert(used.path.clone());
                }
            }
        }
    }

    /// The directories of this project that an object deploys, as far as that shows without rendering.
    pub(super) fn targets(&self, resource: &Resource) -> Vec<String> {
        let target = |used: &UsedPath| {
            Some(paths::below(
                &self.locate(used, &resource.file)?.root,
                &used.path,
            ))
        };
        self.written_paths(resource)
            .iter()
            .filter_map(target)
            .collect()
    }

    fn written_paths(&self, resource: &Resource) -> Vec<UsedPath> {
        used_paths(
            resource,
            resource.source().and_then(|source| self.source(&source)),
        )
    }

    /// The written source with this kind and name, unless there are different ones.
    pub(super) fn source(&self, reference: &ObjectReference) -> Option<&Resource> {
        let address = |source: &Resource| (source.text("/spec/url"), source.text("/spec/ref/tag"));
        let mut named = self.sources.named(reference);
        named
            .next()
            .filter(|first| named.all(|other| address(other) == address(first)))
    }

    /// Finds the repository of a path that is written in `file`; `None` if it is not in this project.
    pub(super) fn locate(&self, used: &UsedPath, file: &str) -> Option<Checkout> {
        let known = used.url.as_ref().and_then(|url| self.known.get(url));
        if let Some(root) = known.or(self.fallback.as_ref()) {
            let is_certain = used.is_default_branch || self.fallback.is_some();
            return Some(Checkout {
                root: root.clone(),
                is_certain,
            });
        }
        let has_other_url = used.url.is_some() && !self.known.is_empty();
        if has_other_url && self.is_referred_to {
            return None;
        }
        let roots = paths::ancestors(file).skip(1).filter_map(|root| {
            let repositories = self.existing.get(root)?;
            let count = repositories.get(&used.repository)?.len();
            let is_likely = count >= ENOUGH_PATHS
                || BOOTSTRAP_SOURCES.contains(&&*used.repository)
                || repositories.values().all(|other| other.len() <= count);
            // A second repository can have the same layout as the one that Flux was bootstrapped from.
            let is_second = has_other_url
                && BOOTSTRAP_SOURCES
                    .iter()
                    .filter_map(|source| repositories.get(*source))
                    .any(|own| own.len() > count);
            (is_likely && !is_second).then_some((count, root))
        });
        let (count, root) = roots.max_by_key(|(count, root)| (*count, root.len()))?;
        let is_certain = count >= ENOUGH_PATHS && used.is_default_branch && !has_other_url;
        Some(Checkout {
            root: root.to_owned(),
            is_certain,
        })
    }
}

/// The hosts of the Git repositories that the objects in the files pull from. Sorted.
#[must_use]
pub fn git_hosts(files: &[super::Candidate]) -> std::sync::Arc<[String]> {
    let resources = files.iter().flat_map(|file| &file.resources);
    let urls = resources.flat_map(Resource::git_urls);
    let hosts: BTreeSet<_> = urls
        .filter_map(|url| seaworthy_model::host_of(&url))
        .collect();
    hosts.into_iter().collect()
}

/// The paths that an object uses; `source` is its Flux source, if that was found.
pub(super) fn used_paths(resource: &Resource, source: Option<&Resource>) -> Vec<UsedPath> {
    let Some(reference) = resource.source() else {
        return argo_paths(resource);
    };
    let git = source.filter(|source| &*source.kind == "GitRepository");
    let path = match (&*resource.kind, &*reference.kind) {
        ("Kustomization", _) => resource.text("/spec/path"),
        (_, "GitRepository" | "Bucket") => resource.text("/spec/chart/spec/chart"),
        _ => return Vec::new(),
    };
    let is_plain = |git: &Resource| {
        git.nodes(&["/spec/include"]).is_empty()
            && git
                .nodes(&["/spec/ref/*"])
                .iter()
                .all(|name| is_default_branch(&name.text()))
    };
    vec![UsedPath {
        repository: match &*reference.kind {
            // An ArtifactGenerator splits one repository into many of these.
            "ExternalArtifact" => reference.kind.clone(),
            kind => format!("{kind} {}", reference.name),
        },
        path: paths::below("", paths::fixed_prefix(&path)),
        url: git.map(|git| normalize(&git.text("/spec/url"))),
        is_default_branch: match &*reference.kind {
            "GitRepository" => git.is_none_or(is_plain),
            "OCIRepository" => source.is_none_or(follows_newest),
            _ => false,
        },
    }]
}

/// Whether an OCIRepository takes the newest artifact, which `flux push artifact` makes of the default branch.
fn follows_newest(source: &Resource) -> bool {
    let [digest, range, tag] =
        ["digest", "semver", "tag"].map(|key| source.text(&format!("/spec/ref/{key}")));
    digest.is_empty()
        && match &*range {
            "" => tag == "latest" || is_default_branch(&tag),
            range => matches!(range, "*" | "x") || range.starts_with('>') && !range.contains('<'),
        }
}

fn argo_paths(resource: &Resource) -> Vec<UsedPath> {
    let sources = resource.nodes(&[
        "/spec/source",
        "/spec/sources/*",
        "/spec/sourceHydrator/drySource",
        "/spec/generators/*/git",
        "/spec/generators/*/*/generators/*/git",
        "/spec/generators/*/*/generators/*/*/generators/*/git",
    ]);
    let values_files = resource.nodes(&["/spec/sources/*/helm/valueFiles/*"]);
    let used = |source: Node<'_>| {
        let prefix = format!("${}/", text_at(source, "/ref"));
        let values_file = values_files
            .iter()
            .find_map(|file| file.text().strip_prefix(&prefix).map(String::from));
        let path = ["/path", "/directories/0/path", "/files/0/path"]
            .iter()
            .find_map(|pointer| source.at(pointer));
        let path = path
            .map(|path| path.text().into_owned())
            .or(values_file)
            .unwrap_or_default();
        let url = normalize(&text_at(source, "/repoURL"));
        UsedPath {
            repository: url.clone(),
            path: paths::below("", paths::fixed_prefix(&path)),
            url: Some(url),
            is_default_branch: ["/targetRevision", "/revision"]
                .iter()
                .all(|pointer| is_default_branch(&text_at(source, pointer))),
        }
    };
    sources
        .into_iter()
        .filter(|source| text_at(*source, "/chart").is_empty())
        .map(used)
        .collect()
}

fn is_default_branch(revision: &str) -> bool {
    matches!(
        revision.trim_start_matches("refs/heads/"),
        "" | "HEAD" | "main" | "master"
    )
}

/// Reduces a Git URL to `host/path`, which is the same for HTTPS and SSH, and has no credentials.
pub(super) fn normalize(url: &str) -> String {
    let rest = match url.split_once("://") {
        Some((_, rest)) => rest.to_owned(),
        None => url.replacen(':', "/", 1),
    };
    let (authority, path) = rest.split_once('/').unwrap_or((&rest, ""));
    let host = authority
        .rsplit('@')
        .next()
        .and_then(|host| host.split(':').next());
    let path = path.trim_matches('/').trim_end_matches(".git");
    format!("{}/{path}", host.unwrap_or_default()).to_lowercase()
}
