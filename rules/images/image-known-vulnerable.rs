//! Image versions with well-known severe vulnerabilities.

use seaworthy_base::value::ImageReference;
use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_yaml::Node;

type ImageVersion = [u32; 3];

/// A vulnerability and the affected versions.
struct Vulnerability {
    /// Repositories, without their registry.
    repositories: &'static [&'static str],
    /// Ranges from the first affected version up to, but excluding, the first fixed version.
    versions: &'static [(ImageVersion, ImageVersion)],
    cve: &'static str,
    fixed_in: &'static str,
}

const VULNERABILITIES: &[Vulnerability] = &[
    Vulnerability {
        repositories: &["argoproj/argocd"],
        versions: &[([0, 0, 0], [2, 1, 9]), ([2, 2, 0], [2, 2, 4])],
        cve: "CVE-2022-24348",
        fixed_in: "2.1.9, 2.2.4 and 2.3.0",
    },
    Vulnerability {
        repositories: &[
            "grafana/grafana",
            "grafana/grafana-enterprise",
            "grafana/grafana-oss",
        ],
        versions: &[([9, 2, 0], [9, 2, 4])],
        cve: "CVE-2022-39328",
        fixed_in: "9.2.4",
    },
    Vulnerability {
        repositories: &[
            "ingress-nginx/controller",
            "ingress-nginx/controller-chroot",
        ],
        versions: &[([0, 0, 0], [1, 11, 5]), ([1, 12, 0], [1, 12, 1])],
        cve: "CVE-2025-1974",
        fixed_in: "1.11.5 and 1.12.1",
    },
    Vulnerability {
        repositories: &["kyverno/kyverno"],
        versions: &[([1, 8, 3], [1, 8, 5])],
        cve: "CVE-2022-47633",
        fixed_in: "1.8.5",
    },
];

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let node = context.node.get("image")?;
    let text = node.text();
    let (tag, vulnerability) = vulnerability(&text)?;
    let name = text.split(&format!(":{tag}")).next().unwrap_or_default();
    let message = format!("`{name}` {tag} has {}", vulnerability.cve);
    let fixed_in = &vulnerability.fixed_in;
    context
        .report(mark(node, &text, tag), message)
        .help(format!(
            "upgrade to a maintained version (fixed in {fixed_in})"
        ));
    Some(())
}

fn vulnerability(image: &str) -> Option<(&str, &'static Vulnerability)> {
    let image = ImageReference::parse(image)?;
    let tag = image.tag?;
    let version = version(tag)?;
    let vulnerability = VULNERABILITIES.iter().find(|vulnerability| {
        let is_meant = vulnerability
            .repositories
            .iter()
            .any(|name| is_of(image.path, name));
        let has_it = |(first, fixed_in): &(ImageVersion, ImageVersion)| {
            (*first..*fixed_in).contains(&version)
        };
        is_meant && vulnerability.versions.iter().any(has_it)
    })?;
    Some((tag, vulnerability))
}

/// Whether a path is the repository or a mirror of it, such as `mirror/ghcr.io/kyverno/kyverno`.
fn is_of(path: &str, repository: &str) -> bool {
    let above = path.strip_suffix(repository);
    above.is_some_and(|above| above.is_empty() || above.ends_with('/'))
}

/// Parses `v1.11.4` or `9.2.0-ubuntu`; `None` for partial versions and prereleases.
fn version(tag: &str) -> Option<ImageVersion> {
    let numbers = tag.strip_prefix('v').unwrap_or(tag);
    let numbers = numbers.split(['-', '+']).next()?;
    let mut parts = numbers.split('.').map(|part| part.parse().ok());
    let version = [parts.next()??, parts.next()??, parts.next()??];
    parts.next().is_none().then_some(version)
}

/// Returns the location of the tag, even if a digest follows.
fn mark<'t>(node: Node<'t>, text: &str, tag: &str) -> Anchor<'static, 't> {
    match text.split_once('@') {
        Some((name, _)) => Anchor::end_of(node, name, tag.len()),
        None => Anchor::end_of(node, text, tag.len()),
    }
}
