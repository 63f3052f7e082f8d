//! Certificates that do not cover their hosts.

use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::Object;
use seaworthy_yaml::Node;

use super::certificates::{covers, served};

pub(crate) fn check(context: &SetContext) {
    let is_certificate = |object: &Object| object.is("cert-manager.io", "Certificate");
    let served = served(context);
    let certificates = context.indexed();
    for (index, object) in certificates.filter(|(_, object)| is_certificate(object)) {
        let names = names_of(object);
        let secret = object.root.text_at("/spec/secretName");
        let is_known = !names.is_empty() && !names.iter().any(|name| is_open(name));
        let Some(secret) = secret.filter(|_| is_known && !context.graph().is_patched_at(index))
        else {
            continue;
        };
        let users = served
            .get(&(object.namespace.clone(), secret))
            .into_iter()
            .flatten();
        for (user, host) in users.flat_map(|user| user.hosts.iter().map(move |host| (user, *host)))
        {
            let text = host.text().to_ascii_lowercase();
            if text.is_empty() || is_open(&text) || names.iter().any(|name| covers(name, &text)) {
                continue;
            }
            let place = object.root.at("/spec/dnsNames").unwrap_or(object.root);
            let message = format!(
                "Certificate `{}` does not cover the host `{}`",
                object.name,
                host.text()
            );
            context
                .report((user.object, host), message)
                .label((index, place), "covered names");
        }
    }
}

/// Returns the certificate's names in lowercase.
fn names_of(certificate: &Object) -> Vec<String> {
    let names = certificate.root.at("/spec/dnsNames").into_iter();
    let common = certificate.root.at("/spec/commonName");
    names
        .flat_map(Node::items)
        .chain(common)
        .map(|name| name.text().to_ascii_lowercase())
        .collect()
}

fn is_open(name: &str) -> bool {
    name.contains("$(") || placeholder::is_placeholder(name)
}
