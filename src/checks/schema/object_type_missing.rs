//! Documents with only one of `apiVersion` and `kind`.

use crate::rule::DocumentContext;
use crate::schema::{self, Scope, ServedKind};
use crate::value::near;
use crate::yaml::{Kind, Node};

pub(crate) fn check(context: &DocumentContext) -> Option<()> {
    let root = context.node;
    let is_patch = context.patches.contains(&context.source);
    if is_patch || !is_named(root) || root.entries().any(is_directive) {
        return None;
    }
    let (missing, known, newest) = match (said(root, "apiVersion"), said(root, "kind")) {
        (Some(api), None) => ("kind", api, newest(|kind| kind.api_version == api.text())),
        (None, Some(kind)) => (
            "apiVersion",
            kind,
            newest(|served| served.kind == kind.text()),
        ),
        _ => return None,
    };
    let newest = newest?;
    let help = match (slip(root, missing), missing) {
        (Some(slip), _) => format!("rename `{slip}` to `{missing}`"),
        (None, "apiVersion") => format!("set `apiVersion: {}`", newest.api_version),
        _ => "set the kind, for example `kind: ConfigMap`".to_owned(),
    };
    let message = format!("`{}` manifest has no `{missing}`", known.text());
    context.report(known, message).help(help);
    Some(())
}

/// Whether the document has an object name.
fn is_named(root: Node<'_>) -> bool {
    let metadata = root.get("metadata");
    let says = |field| metadata.is_some_and(|metadata| said(metadata, field).is_some());
    says("name") || says("generateName")
}

/// Whether the document has a patch directive such as `$patch: delete`.
fn is_directive(value: Node<'_>) -> bool {
    let key = value.key_text();
    key.is_some_and(|key| schema::is_directive(&key))
}

/// Returns the field if it is a non-empty string.
fn said<'t>(node: Node<'t>, field: &str) -> Option<Node<'t>> {
    node.get(field)
        .filter(|value| value.as_str().is_some_and(|text| !text.is_empty()))
}

/// Returns the newest matching kind that can appear in manifests.
fn newest(is_meant: impl Fn(&ServedKind) -> bool) -> Option<&'static ServedKind> {
    let is_written = |kind: &&ServedKind| kind.scope != Scope::None && is_meant(kind);
    let is_served = |kind: &&ServedKind| schema::lifecycle(kind.api_version, kind.kind).is_none();
    let mut kinds = schema::kinds().iter().rev().filter(is_written);
    let any = kinds.clone().next();
    kinds.find(is_served).or(any)
}

/// Finds a misspelling of the missing key, such as `Kind` or `api_version`.
fn slip<'t>(root: Node<'t>, missing: &str) -> Option<std::borrow::Cow<'t, str>> {
    let keys = root.entries().filter(|value| value.kind() == Kind::Scalar);
    keys.filter_map(Node::key_text)
        .filter(|key| key != missing)
        .find(|key| {
            let plain = key.replace(['_', '-'], "");
            plain.eq_ignore_ascii_case(missing) || near::within(key, [missing], 2).is_some()
        })
}
