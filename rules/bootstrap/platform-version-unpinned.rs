//! Platform components without a pinned version.

use seaworthy_base::span::SourceId;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, SetContext, Site};
use seaworthy_model::Object;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &SetContext) {
    for (index, object) in context.indexed() {
        let root = object.root;
        let one = |found: Option<_>| found.into_iter().collect();
        let found: Vec<_> = match (object.group(), &*object.kind) {
            ("helm.toolkit.fluxcd.io", "HelmRelease") => one(unpinned_helm_release(object)),
            ("source.toolkit.fluxcd.io", "OCIRepository") => one(unpinned_oci_repository(object)),
            ("argoproj.io", "Application") => unpinned_argo(root.get("spec")),
            ("argoproj.io", "ApplicationSet") => unpinned_argo(root.at("/spec/template/spec")),
            ("helm.cattle.io", "HelmChart") => one(unpinned_helm_chart(object)),
            ("kops.k8s.io", "Cluster") => one(unpinned_kops(object)),
            ("karpenter.k8s.aws", "EC2NodeClass") => one(unpinned_node_class(object)),
            _ => continue,
        };
        for found in found {
            found.report(context, index);
        }
    }
    for (source, document) in &context.documents {
        if let Some(root) = document.root().filter(|_| document.error().is_none()) {
            check_kustomization(context, *source, root);
        }
    }
}

/// An unpinned component.
struct Unpinned<'t> {
    case: &'static str,
    mark: Anchor<'static, 't>,
    message: String,
    is_minor: bool,
}

impl<'t> Unpinned<'t> {
    fn report(self, context: &SetContext<'_, 't>, index: usize) {
        context
            .report((index, self.mark), self.message)
            .case(if context.is_undeployed {
                "not-deployed"
            } else {
                self.case
            })
            .info_if(self.is_minor);
    }
}

/// The strictness of a chart's version constraint.
enum Pinning {
    /// One version.
    Exact,
    /// The newest within a minor or major one: `~1.4`, `^1.4`, `1.4.x`.
    Compatible,
    /// The newest.
    Open,
}

/// Reads a constraint of `github.com/Masterminds/semver`, as Helm does.
fn version(text: &str) -> Pinning {
    let text = text.trim();
    if placeholder::is_placeholder(text) {
        return Pinning::Exact;
    }
    let begins = |signs: &[char]| text.starts_with(signs);
    if matches!(text, "" | "*" | "x" | "X" | "latest") || begins(&['>']) && !text.contains('<') {
        Pinning::Open
    } else if begins(&['~', '^', '<', '>']) || has_wildcard(text) || text.contains(" - ") {
        Pinning::Compatible
    } else {
        Pinning::Exact
    }
}

/// `1.4.x`, `1.*`.
fn has_wildcard(text: &str) -> bool {
    let core = text.split(['-', '+']).next().unwrap_or_default();
    core.split('.').any(|part| matches!(part, "x" | "X" | "*"))
}

/// Checks a version field, which can be missing.
fn evaluate<'t>(
    case: &'static str,
    parent: Node<'t>,
    field: &'static str,
    what: &str,
) -> Option<Unpinned<'t>> {
    let Some(node) = parent.get(field) else {
        return Some(Unpinned {
            case,
            mark: Anchor::missing(parent, field),
            message: format!("{what} has no pinned version"),
            is_minor: false,
        });
    };
    let text = node.text();
    let message = match version(&text) {
        Pinning::Exact => return None,
        Pinning::Compatible => format!("{what} follows the version range `{text}`"),
        Pinning::Open if text.starts_with('>') => {
            format!("{what} has the unbounded version range `{text}`")
        }
        Pinning::Open => format!("{what} always uses the latest version"),
    };
    Some(Unpinned {
        case,
        mark: Anchor::Value(node),
        message,
        is_minor: matches!(version(&text), Pinning::Compatible) || text.starts_with('>'),
    })
}

/// Only charts from a chart repository have versions:
/// <https://fluxcd.io/flux/components/helm/helmreleases/#chart-template>.
fn unpinned_helm_release<'t>(object: &Object<'t>) -> Option<Unpinned<'t>> {
    let spec = object.root.at("/spec/chart/spec")?;
    let kind = spec.text_at("/sourceRef/kind");
    let chart = spec.get("chart")?.text();
    let is_repository = kind.as_deref() == Some("HelmRepository");
    is_repository.then(|| evaluate("chart", spec, "version", &format!("chart `{chart}`")))?
}

/// Without a `ref` the tag is `latest`: <https://fluxcd.io/flux/components/source/ocirepositories/#reference>.
fn unpinned_oci_repository<'t>(object: &Object<'t>) -> Option<Unpinned<'t>> {
    let spec = object.root.get("spec")?;
    let url = spec.get("url")?.text();
    let what = format!("`{url}`");
    let Some(reference) = spec.get("ref").filter(|reference| !reference.is_empty()) else {
        return Some(Unpinned {
            case: "chart",
            mark: Anchor::missing(spec, "ref"),
            message: format!("{what} has no `ref`, so it uses `latest`"),
            is_minor: false,
        });
    };
    if reference.get("digest").is_some() {
        return None;
    }
    match reference.get("semver") {
        Some(_) => evaluate("chart", reference, "semver", &what),
        None => evaluate("chart", reference, "tag", &what),
    }
}

/// Checks only charts. A Git source is the user's own repository and follows a branch.
fn unpinned_argo(spec: Option<Node<'_>>) -> Vec<Unpinned<'_>> {
    let Some(spec) = spec else { return Vec::new() };
    let many = spec.items_at("sources");
    let sources = spec.get("source").into_iter().chain(many);
    let charts = sources.filter_map(|source| Some((source, source.get("chart")?.text())));
    let known = charts.filter(|(_, chart)| !placeholder::is_placeholder(chart));
    known
        .filter_map(|(source, chart)| {
            evaluate(
                "chart",
                source,
                "targetRevision",
                &format!("chart `{chart}`"),
            )
        })
        .collect()
}

/// An archive or inline chart already has a fixed version: <https://docs.k3s.io/helm>.
fn unpinned_helm_chart<'t>(object: &Object<'t>) -> Option<Unpinned<'t>> {
    let spec = object.root.get("spec")?;
    let chart = spec.get("chart")?.text();
    let is_archive = chart.ends_with(".tgz") || spec.get("chartContent").is_some();
    (!is_archive).then(|| evaluate("chart", spec, "version", &format!("chart `{chart}`")))?
}

/// <https://kops.sigs.k8s.io/cluster_spec/>.
fn unpinned_kops<'t>(object: &Object<'t>) -> Option<Unpinned<'t>> {
    let spec = object.root.get("spec")?;
    spec.get("kubernetesVersion").is_none().then(|| Unpinned {
        case: "kubernetes",
        mark: Anchor::missing(spec, "kubernetesVersion"),
        message: format!("{object} has no pinned `kubernetesVersion`"),
        is_minor: false,
    })
}

/// Kustomization lists that can contain remote URLs.
const LISTS: &[&str] = &["resources", "bases", "components", "crds"];

fn check_kustomization(context: &SetContext, source: SourceId, root: Node) {
    let version = root.text_at("apiVersion");
    let is_kustomization =
        version.is_none_or(|version| version.starts_with("kustomize.config.k8s.io/"));
    let lists = LISTS.iter().filter(|_| is_kustomization);
    let items = lists
        .filter_map(|list| root.get(list))
        .flat_map(Node::items);
    let unpinned = items.filter_map(|item| Some((item, moving_revision(&item.as_str()?)?)));
    for (item, words) in unpinned {
        let site = Site::new(source, None, item);
        let message = format!(
            "remote resource `{}` is {words}",
            last_segment(&item.text())
        );
        context.report(site, message).case("remote");
    }
}

/// Branch names and aliases that move.
const MOVING: &[&str] = &[
    "main", "master", "HEAD", "head", "develop", "trunk", "latest",
];

/// Describes the moving revision of a URL; `None` if it is pinned or not a URL.
fn moving_revision(url: &str) -> Option<String> {
    if placeholder::is_placeholder(url) {
        return None;
    }
    if url.contains("/releases/latest/download/") {
        return Some("the `latest` release".to_owned());
    }
    let raw = url.strip_prefix("https://raw.githubusercontent.com/");
    if let Some(path) = raw {
        let path = path.replacen("/refs/heads/", "/", 1);
        let branch = path.split('/').nth(2)?.to_owned();
        let is_moving = MOVING.contains(&&*branch);
        return is_moving.then(|| format!("the latest commit of branch `{branch}`"));
    }
    let is_repository = [
        "https://github.com/",
        "github.com/",
        "git@github.com:",
        "https://gitlab.com/",
        "gitlab.com/",
    ]
    .iter()
    .any(|start| url.starts_with(start));
    let is_file = url.ends_with(".yaml") || url.ends_with(".yml");
    if !is_repository || is_file {
        return None;
    }
    let query = url.split_once('?').map_or("", |(_, query)| query);
    let mut parameters = query.split('&').filter_map(|one| one.split_once('='));
    let reference = parameters.find(|(key, _)| matches!(*key, "ref" | "version"));
    match reference {
        None => Some("the latest commit of the default branch".to_owned()),
        Some((_, branch)) if MOVING.contains(&branch) => {
            Some(format!("the latest commit of branch `{branch}`"))
        }
        Some(_) => None,
    }
}

/// <https://karpenter.sh/docs/tasks/managing-amis/>.
fn unpinned_node_class<'t>(object: &Object<'t>) -> Option<Unpinned<'t>> {
    let terms = object.root.at("/spec/amiSelectorTerms")?.items();
    let alias = terms
        .filter_map(|term| term.get("alias"))
        .find(|alias| alias.text().ends_with("@latest"))?;
    Some(Unpinned {
        case: "node-image",
        mark: Anchor::Value(alias),
        message: format!(
            "`{}` replaces the nodes whenever a new image is released",
            alias.text()
        ),
        // Windows images cannot be pinned.
        is_minor: alias.text().starts_with("windows"),
    })
}

fn last_segment(url: &str) -> &str {
    let path = url.split('?').next().unwrap_or(url).trim_end_matches('/');
    path.rsplit('/').next().unwrap_or(path)
}

#[cfg(test)]
mod tests {
    use super::{Pinning, moving_revision, version};

    #[test]
    fn versions() {
        for (text, is_exact, is_open) in [
            ("1.4.2", true, false),
            ("v1.4.2-rc.1", true, false),
            ("1.4.2-x86", true, false),
            ("1.4", true, false),
            ("${VERSION}", true, false),
            ("1.x", false, false),
            ("1.4.*", false, false),
            ("~1.4", false, false),
            ("^1.4.0", false, false),
            (">=1.4.0 <2", false, false),
            ("1.2 - 1.4", false, false),
            (">=1.4.0", false, true),
            ("*", false, true),
            ("latest", false, true),
        ] {
            let found = version(text);
            assert_eq!(matches!(found, Pinning::Exact), is_exact, "{text}");
            assert_eq!(matches!(found, Pinning::Open), is_open, "{text}");
        }
    }

    #[test]
    fn urls() {
        for (url, is_moving) in [
            ("https://github.com/example/app//deploy?ref=v1.4.2", false),
            ("https://github.com/example/app//deploy?ref=main", true),
            ("https://github.com/example/app//deploy?timeout=90s", true),
            ("github.com/example/app/deploy", true),
            (
                "https://github.com/example/app/releases/download/v1.4.2/install.yaml",
                false,
            ),
            (
                "https://github.com/example/app/releases/latest/download/install.yaml",
                true,
            ),
            (
                "https://raw.githubusercontent.com/example/app/v1.4.2/deploy.yaml",
                false,
            ),
            (
                "https://raw.githubusercontent.com/example/app/master/deploy.yaml",
                true,
            ),
            (
                "https://raw.githubusercontent.com/example/app/refs/heads/main/deploy.yaml",
                true,
            ),
            ("../base", false),
            ("https://example.com/deploy.yaml", false),
        ] {
            assert_eq!(moving_revision(url).is_some(), is_moving, "{url}");
        }
    }
}
