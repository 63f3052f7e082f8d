//! Annotations of an Ingress that become configuration of its proxy.

use crate::rule::{Anchor, ObjectContext};
use crate::value::placeholder;
use crate::yaml::Node;

/// The controllers that take snippets, by the prefix of their annotations.
const PREFIXES: &[&str] = &["nginx.ingress.kubernetes.io/", "nginx.org/"];

/// Annotations that are put into the configuration between quotes or braces that they can close.
const QUOTED: &[&str] = &[
    "auth-tls-match-cn",
    "auth-url",
    "mirror-host",
    "mirror-target",
];

/// Words of a snippet that open files, run code or lead to the controller's token.
const DANGEROUS: &[&str] = &[
    "lua_",
    "_lua",
    "kubernetes.io",
    "alias ",
    "root ",
    "load_module",
    "include ",
];

pub(crate) fn check(context: &ObjectContext) {
    for annotation in context.node.entries_at("/metadata/annotations") {
        let key = annotation.key_text().unwrap_or_default();
        let Some(name) = PREFIXES.iter().find_map(|prefix| key.strip_prefix(prefix)) else {
            continue;
        };
        let text = annotation.text();
        if text.trim().is_empty() {
            continue;
        }
        if name.ends_with("-snippet") || name.ends_with("-snippets") {
            snippet(context, annotation, name, &text);
        } else if QUOTED.contains(&name) && breaks_out(&text) {
            let message = format!("`{name}` breaks out of its place in the proxy's configuration");
            context.report(annotation, message).case("injection");
        } else if let Some(refused) = refused(&key, &text) {
            let message = format!(
                "ingress-nginx refuses `{name}`, because `{refused}` may not stand in it, and closes the path"
            );
            context.report(annotation, message).case("refused");
        } else if name == "mirror-host" && !is_host(&text) {
            let message = format!("`{text}` is no host: every mirrored request is sent with it");
            context.report(annotation, message).case("refused");
        }
    }
}

fn snippet<'t>(context: &ObjectContext<'_, 't>, node: Node<'t>, name: &str, text: &str) {
    let is_dangerous = DANGEROUS.iter().any(|word| text.contains(word));
    let (case, message) = if is_dangerous {
        (
            "dangerous",
            format!("`{name}` opens files of the proxy or runs code in it"),
        )
    } else {
        (
            "snippet",
            format!("`{name}` writes into the configuration that all tenants of the proxy share"),
        )
    };
    context.report(Anchor::Key(node), message).case(case);
}

/// The first character for which ingress-nginx refuses the address that it asks whether a request may pass
/// (`URLWithNginxVariableRegex` of its annotation parser; `--enable-annotation-validation` is on by default).
fn refused(key: &str, text: &str) -> Option<char> {
    let is_asked = key == "nginx.ingress.kubernetes.io/auth-url" && !placeholder::is_unknown(text);
    let is_allowed = |c: &char| c.is_ascii_alphanumeric() || "-._~/:, ?&=$".contains(*c);
    let mut others = text.trim().chars().filter(|c| !is_allowed(c));
    others.next().filter(|_| is_asked)
}

/// Whether it can stand in the `Host` header, into which ingress-nginx writes it as it is; a variable of NGINX can.
fn is_host(text: &str) -> bool {
    let may_stand = |c: char| c.is_ascii_alphanumeric() || "-._:[]$".contains(c);
    placeholder::is_unknown(text) || text.trim().chars().all(may_stand)
}

fn breaks_out(text: &str) -> bool {
    text.contains(['\n', '\r', '"', '\'', '{', '}', ';']) && !placeholder::is_unknown(text)
}
