//! Host names that DNS cannot have, in fields that the API server does not check.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::{ChartRelease, mappings_within, select_all};
use seaworthy_yaml::Node;

/// Annotations with a list of hosts: <https://kubernetes-sigs.github.io/external-dns/latest/docs/annotations/annotations/>.
const ANNOTATIONS: &[&str] = &[
    "external-dns.alpha.kubernetes.io/hostname",
    "external-dns.alpha.kubernetes.io/internal-hostname",
    "external-dns.alpha.kubernetes.io/target",
];

/// The fields with a host: API group, kind and pointer.
const FIELDS: &[(&str, &str, &str)] = &[
    ("cert-manager.io", "Certificate", "/spec/dnsNames/*"),
    (
        "externaldns.k8s.io",
        "DNSEndpoint",
        "/spec/endpoints/*/dnsName",
    ),
    ("networking.gke.io", "ManagedCertificate", "/spec/domains/*"),
    ("networking.istio.io", "DestinationRule", "/spec/host"),
    ("networking.istio.io", "VirtualService", "/spec/hosts/*"),
    ("projectcontour.io", "HTTPProxy", "/spec/virtualhost/fqdn"),
];

/// The hosts below `ingress` and `route` in the values of a release.
const IN_VALUES: &[&str] = &[
    "/host",
    "/hostname",
    "/hostnames/*",
    "/hosts/*",
    "/hosts/*/host",
    "/tls/*/hosts/*",
];

/// RFC 1035, section 2.3.4.
const MAX_LABEL: usize = 63;

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    if let Some(annotations) = object.root.at("/metadata/annotations") {
        check_annotations(context, annotations);
    }
    for (.., pointer) in FIELDS
        .iter()
        .filter(|(group, kind, _)| object.is(group, kind))
    {
        for node in select_all(object.root, pointer) {
            check_hosts(context, node, |text| vec![text]);
        }
    }
    if object.kind == "IngressRoute" && object.group().starts_with("traefik.") {
        for rule in select_all(object.root, "/spec/routes/*/match") {
            check_hosts(context, rule, hosts_of_rule);
        }
    }
    let values = ChartRelease::of(object).and_then(|release| release.values);
    for mapping in values.into_iter().flat_map(mappings_within) {
        check_annotations(context, mapping);
        if matches!(mapping.key_text().as_deref(), Some("ingress" | "route")) {
            // Some charts have several, each under its name.
            let entries = mapping
                .entries()
                .filter(|it| it.alias().is_none())
                .chain([mapping]);
            let hosts = entries.flat_map(|it| {
                IN_VALUES
                    .iter()
                    .flat_map(move |pointer| select_all(it, pointer))
            });
            // Some charts split a path off the host.
            for node in hosts {
                check_hosts(context, node, without_path);
            }
        }
    }
}

fn check_annotations(context: &ObjectContext, annotations: Node) {
    for node in ANNOTATIONS.iter().filter_map(|key| annotations.get(key)) {
        check_hosts(context, node, |text| {
            text.split(',').map(str::trim).collect()
        });
    }
}

/// Reports the first invalid host of those that `split` finds in a string.
fn check_hosts(context: &ObjectContext, node: Node, split: fn(&str) -> Vec<&str>) -> Option<()> {
    let text = node
        .as_str()
        .filter(|text| !placeholder::looks_like_placeholder(text) && !text.contains('$'))?;
    let (host, fault) = split(&text)
        .into_iter()
        .find_map(|host| Some((host, fault(host)?)))?;
    context.report(
        Anchor::text_in(node, host),
        format!("invalid host name `{host}`: {fault}"),
    );
    Some(())
}

/// Returns the arguments of each `Host(…)`: <https://doc.traefik.io/traefik/reference/routing-configuration/http/routing/rules-and-priority/>.
fn hosts_of_rule(rule: &str) -> Vec<&str> {
    let lists = rule
        .split("Host(")
        .skip(1)
        .filter_map(|rest| rest.split(')').next());
    lists
        .flat_map(|list| list.split('`').skip(1).step_by(2))
        .collect()
}

fn without_path(text: &str) -> Vec<&str> {
    match text.split_once('/') {
        Some((host, _)) if !text.contains("://") => vec![host],
        _ => vec![text],
    }
}

/// Allows whatever some program accepts: wildcards, underscores, capitals, other scripts, ports, IP addresses and a final dot.
fn fault(host: &str) -> Option<&'static str> {
    let mut labels = host.strip_suffix('.').unwrap_or(host).split('.');
    let is_allowed = |letter: char| letter.is_alphanumeric() || "-._*:@".contains(letter);
    if host.contains("://") {
        Some("it has a URL scheme")
    } else if host.contains("..") || host.len() > 1 && host.starts_with('.') {
        Some("it has an empty label")
    } else if !host.chars().all(is_allowed) {
        Some("it has invalid characters")
    } else if labels
        .clone()
        .any(|label| label.starts_with('-') || label.ends_with('-'))
    {
        Some("a label starts or ends with `-`")
    } else {
        labels
            .any(|label| label.len() > MAX_LABEL)
            .then_some("a label is longer than 63 characters")
    }
}
