//! Annotations of an Ingress that become configuration of its proxy.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

/// Annotation prefixes of controllers that support snippets.
const PREFIXES: &[&str] = &["nginx.ingress.kubernetes.io/", "nginx.org/"];

/// Annotations whose value can escape its quotes or braces in the configuration.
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
    let object = context.object;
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
            let message = format!("`{name}` of {} injects NGINX configuration", context.object);
            context.report(annotation, message).case("injection");
        } else if let Some(refused) = refused(&key, &text) {
            let message = format!(
                "ingress-nginx rejects `{name}` of {} because it contains `{refused}`",
                context.object
            );
            context.report(annotation, message).case("refused");
        } else if name == "mirror-host" && !is_host(&text) {
            let message = format!("{object} mirrors requests with the invalid host `{text}`");
            context.report(annotation, message).case("refused");
        }
    }
}

fn snippet(context: &ObjectContext, node: Node, name: &str, text: &str) {
    let mut code = text
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'));
    let is_dangerous = code.any(|line| DANGEROUS.iter().any(|word| line.contains(word)));
    let object = context.object;
    let (case, message) = if is_dangerous {
        (
            "dangerous",
            format!("`{name}` of {object} reads files or runs code in the proxy"),
        )
    } else {
        (
            "snippet",
            format!("`{name}` of {object} changes the shared NGINX configuration"),
        )
    };
    context.report(Anchor::Key(node), message).case(case);
}

/// Returns the first character that ingress-nginx rejects in an authentication URL (`URLWithNginxVariableRegex` in its
/// annotation parser; validation is on by default).
fn refused(key: &str, text: &str) -> Option<char> {
    let is_asked =
        key == "nginx.ingress.kubernetes.io/auth-url" && !placeholder::is_placeholder(text);
    let is_allowed = |c: &char| c.is_ascii_alphanumeric() || "-._~/:, ?&=$".contains(*c);
    let mut others = text.trim().chars().filter(|c| !is_allowed(c));
    others.next().filter(|_| is_asked)
}

/// Whether the text is a valid `Host` header or an NGINX variable. ingress-nginx copies it unchanged.
fn is_host(text: &str) -> bool {
    let may_stand = |c: char| c.is_ascii_alphanumeric() || "-._:[]$".contains(c);
    placeholder::is_placeholder(text) || text.trim().chars().all(may_stand)
}

fn breaks_out(text: &str) -> bool {
    text.contains(['\n', '\r', '"', '\'', '{', '}', ';']) && !placeholder::is_placeholder(text)
}
