//! Maps TLS Secrets to the Ingresses and Gateways that serve them.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

/// A use of a TLS Secret.
pub(super) struct TlsUse<'t> {
    /// The Ingress or Gateway.
    pub(super) object: usize,
    /// The reference to the Secret.
    pub(super) secret: Node<'t>,
    /// The hostnames it is served for.
    pub(super) hosts: Vec<Node<'t>>,
}

/// A namespace and a Secret in it.
pub(super) type SecretName<'t> = (Option<Cow<'t, str>>, Cow<'t, str>);

/// Returns all uses, by Secret.
pub(super) fn served<'t>(set: &ObjectSet<'t>) -> FxHashMap<SecretName<'t>, Vec<TlsUse<'t>>> {
    let mut found: FxHashMap<SecretName<'t>, Vec<TlsUse<'t>>> = FxHashMap::default();
    for (index, object) in set.indexed() {
        let entries = match (object.group(), &*object.kind) {
            ("networking.k8s.io", "Ingress") => ingress_certificates(object.root),
            ("gateway.networking.k8s.io", "Gateway") => gateway_certificates(object.root),
            _ => continue,
        };
        for (namespace, secret, hosts) in entries {
            let namespace = namespace.or_else(|| object.namespace.clone());
            let all = found.entry((namespace, secret.text())).or_default();
            all.push(TlsUse {
                object: index,
                secret,
                hosts,
            });
        }
    }
    found
}

/// Whether a certificate name matches the host, exactly or by wildcard (RFC 6125, 6.4.3). Both must be lowercase.
pub(super) fn covers(name: &str, host: &str) -> bool {
    let wildcard = name.strip_prefix("*.").zip(host.split_once('.'));
    name == host || wildcard.is_some_and(|(ending, (_, rest))| ending == rest)
}

/// An explicit namespace, a Secret, and its hostnames.
type SecretHosts<'t> = (Option<Cow<'t, str>>, Node<'t>, Vec<Node<'t>>);

/// An entry without hosts applies to the hosts of all rules.
fn ingress_certificates(root: Node<'_>) -> Vec<SecretHosts<'_>> {
    let entries = root.items_at("/spec/tls").filter_map(|entry| {
        let secret = entry.get("secretName")?;
        let mut hosts: Vec<_> = entry.items_at("/hosts").collect();
        if hosts.is_empty() {
            hosts = root
                .items_at("/spec/rules")
                .filter_map(|rule| rule.get("host"))
                .collect();
        }
        Some((None, secret, hosts))
    });
    entries.collect()
}

/// If a listener has several certificates, each covers only some of its names.
fn gateway_certificates(root: Node<'_>) -> Vec<SecretHosts<'_>> {
    let mut found = Vec::new();
    for listener in root.items_at("/spec/listeners") {
        let references: Vec<_> = listener.items_at("/tls/certificateRefs").collect();
        let hosts: Vec<_> = listener.get("hostname").into_iter().collect();
        let hosts = if references.len() > 1 {
            Vec::new()
        } else {
            hosts
        };
        for reference in references {
            let namespace = reference.text_at("namespace");
            let secret = reference.get("name");
            found.extend(secret.map(|secret| (namespace, secret, hosts.clone())));
        }
    }
    found
}
