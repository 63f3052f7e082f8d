//! Ingress hosts without TLS.

use seaworthy_base::finding::ObjectName;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::Object;
use seaworthy_model::graph::{TLS_HOST, only_redirects};
use seaworthy_yaml::Node;

use super::certificates::covers;
use super::class::class;

/// Prefixes of annotations for external TLS termination or passthrough.
const TLS_ELSEWHERE: &[&str] = &[
    "alb.ingress.kubernetes.io/certificate-arn",
    "alb.ingress.kubernetes.io/listen-ports",
    "appgw.ingress.kubernetes.io/appgw-ssl-certificate",
    "cert-manager.io/common-name",
    "haproxy.org/ssl-passthrough",
    "ingress.gcp.kubernetes.io/pre-shared-cert",
    "ingress.kubernetes.io/ssl-passthrough",
    "konghq.com/protocols",
    "networking.gke.io/managed-certificates",
    "nginx.ingress.kubernetes.io/ssl-passthrough",
    "route.openshift.io/termination",
    "service.beta.kubernetes.io/aws-load-balancer-ssl-cert",
    "traefik.ingress.kubernetes.io/router.tls",
];

/// Classes whose load balancer or tunnel terminates TLS.
const CLASSES_ELSEWHERE: &[&str] = &[
    "alb",
    "azure-application-gateway",
    "azure/application-gateway",
    "cloudflare-tunnel",
    "gce",
    "gce-internal",
    "ngrok",
    "tailscale",
];

pub(crate) fn check(context: &ObjectContext) {
    if ends_elsewhere(context.object) || only_redirects(context.object) {
        return;
    }
    let tls = context.node.at("/spec/tls");
    let entries: Vec<Node<'_>> = tls.into_iter().flat_map(Node::items).collect();
    // An entry without hosts covers all hosts.
    if entries
        .iter()
        .any(|entry| entry.get("hosts").is_none_or(Node::is_empty))
    {
        return;
    }
    let covered: Vec<_> = entries
        .iter()
        .flat_map(|entry| entry.items_at("hosts"))
        .map(|host| host.text().to_ascii_lowercase())
        .collect();
    if covered.iter().any(|host| placeholder::is_placeholder(host)) {
        return;
    }
    let rules = context.node.items_at("/spec/rules");
    for host in rules
        .filter(|rule| !is_challenge(*rule))
        .filter_map(|rule| rule.get("host"))
    {
        let text = host.text();
        let name = text.to_ascii_lowercase();
        let is_ignored = context
            .params
            .strings("ignored-hosts")
            .any(|pattern| matches_ending(pattern, &name));
        let is_covered = covered.iter().any(|pattern| covers(pattern, &name));
        // No certificate authority serves a name without a dot, or a top-level domain that ends in a digit.
        let is_private = !name.contains('.') || name.ends_with(|c: char| c.is_ascii_digit());
        if is_private || placeholder::is_placeholder(&name) || is_ignored || is_covered {
            continue;
        }
        let message = format!("{} serves host `{text}` without TLS", context.object);
        let label = tls.map(|tls| context.label(Anchor::Key(tls), "host not listed here"));
        context
            .report(host, message)
            .absent(ObjectName {
                api_version: String::new(),
                kind: TLS_HOST.to_owned(),
                namespace: String::new(),
                name,
            })
            .labels(label.into_iter().filter(|_| !covered.is_empty()));
    }
}

fn ends_elsewhere(object: &Object) -> bool {
    let mut entries = object.root.entries_at("/metadata/annotations");
    let by_annotation = entries.any(|entry| {
        let key = entry.key_text().unwrap_or_default();
        let value = entry.text();
        let is_listed = TLS_ELSEWHERE.iter().any(|prefix| key.starts_with(prefix));
        let is_secure_entry =
            key == "traefik.ingress.kubernetes.io/router.entrypoints" && value.contains("secure");
        (is_listed && value != "false") || is_secure_entry || placeholder::is_placeholder(&key)
    });
    by_annotation
        || class(object.root).map(Node::text).is_some_and(|class| {
            CLASSES_ELSEWHERE.contains(&&*class) || placeholder::is_placeholder(&class)
        })
}

/// Whether the rule serves only ACME challenges, which use plain HTTP.
fn is_challenge(rule: Node) -> bool {
    let mut paths = rule.items_at("/http/paths").peekable();
    paths.peek().is_some()
        && paths.all(|path| {
            path.get("path")
                .is_some_and(|path| path.text().starts_with("/.well-known/acme-challenge"))
        })
}

/// Matches a suffix pattern such as `*.local`, or an exact name.
fn matches_ending(pattern: &str, name: &str) -> bool {
    match pattern.strip_prefix('*') {
        Some(ending) => name.ends_with(ending),
        None => name == pattern,
    }
}
