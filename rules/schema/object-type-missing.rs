//! Documents that are meant as objects, but lack `apiVersion` or `kind`.

use seaworthy_base::value::near;
use seaworthy_engine::{Anchor, DocumentContext};
use seaworthy_yaml::{Kind, Node};

/// Top-level fields of manifests.
const FIELDS: &[&str] = &[
    "apiversion",
    "data",
    "kind",
    "metadata",
    "roleref",
    "rules",
    "spec",
    "stringdata",
    "subjects",
    "type",
];

/// Fields that show that a named document is a manifest.
const CONTENTS: &[&str] = &[
    "/data",
    "/roleRef",
    "/spec/accessModes",
    "/spec/containers",
    "/spec/ports",
    "/spec/selector",
    "/stringData",
];

pub(crate) fn check(context: &DocumentContext) {
    let root = context.node;
    if non_empty_field(root, "apiVersion").is_some()
        && let Some(kind) = non_empty_field(root, "kind")
    {
        if kind.text() == "List"
            && let Some(items) = root.get("items")
        {
            check_items(context, items);
        }
    } else if context
        .document
        .is_none_or(|document| document.error().is_none())
        && !context.patches.contains(&context.source)
        && !root.entries().any(is_directive)
        && is_manifest(context)
    {
        report(context, root);
    }
}

fn check_items(context: &DocumentContext, items: Node) {
    if items.kind() == Kind::Mapping {
        let message = "`items` of a List must be a list of objects";
        context
            .report(Anchor::Key(items), message)
            .help("start each object with `- `");
    }
    for item in items.items() {
        report(context, item);
    }
}

fn report(context: &DocumentContext, root: Node) -> Option<()> {
    let (known, missing) = match (
        non_empty_field(root, "apiVersion"),
        non_empty_field(root, "kind"),
    ) {
        (Some(_), Some(_)) => return None,
        (Some(api), None) => (api, "kind"),
        (None, Some(kind)) => (kind, "apiVersion"),
        (None, None) => {
            let first = Anchor::Key(root.entries().next()?);
            context
                .report(first, "document has neither `apiVersion` nor `kind`")
                .help("add both fields, or remove a stray `---` above");
            return Some(());
        }
    };
    let help = match (
        typo(root, missing),
        seaworthy_api::current_kind(&known.text()),
    ) {
        (Some(typo), _) => format!("rename `{typo}` to `{missing}`"),
        (None, Some(kind)) => format!("add `apiVersion: {}`", kind.api_version),
        (None, None) => format!("add `{missing}`"),
    };
    let message = format!("object with `{}` has no `{missing}`", known.text());
    context.report(known, message).help(help);
    Some(())
}

/// Whether the document is meant for a cluster, by its own fields or by the other documents of its file.
fn is_manifest(context: &DocumentContext) -> bool {
    // Helm sends every document that a template prints to the cluster.
    if context.rendered.binary_search(&context.source).is_ok() {
        return true;
    }
    let root = context.node;
    let mut keys = root.entries().filter_map(Node::key_text);
    let has_only_fields = keys.all(|key| FIELDS.contains(&&*key.to_ascii_lowercase()));
    let first = context
        .objects
        .partition_point(|object| object.source < context.source);
    let neighbor = context
        .objects
        .get(first)
        .filter(|object| object.source == context.source);
    if neighbor.is_some_and(|object| context.is_described(object))
        && (has_only_fields || is_named(root))
    {
        return true;
    }
    // `install-config.yaml` of OpenShift has no kind.
    is_named(root)
        && root.get("baseDomain").is_none()
        && match (
            non_empty_field(root, "apiVersion"),
            non_empty_field(root, "kind"),
        ) {
            (Some(api), _) => seaworthy_api::kinds()
                .iter()
                .any(|kind| kind.api_version == api.text()),
            (_, Some(kind)) => {
                seaworthy_api::current_kind(&kind.text()).is_some()
                    && !has_foreign_neighbor(context)
            }
            _ => has_only_fields && CONTENTS.iter().any(|pointer| root.at(pointer).is_some()),
        }
}

/// Whether the document has an object name.
fn is_named(root: Node) -> bool {
    let metadata = root.get("metadata");
    let says = |field| metadata.is_some_and(|metadata| non_empty_field(metadata, field).is_some());
    says("name") || says("generateName")
}

/// Whether the document has a patch directive such as `$patch: delete`.
fn is_directive(value: Node) -> bool {
    let key = value.key_text();
    key.is_some_and(|key| seaworthy_api::is_directive(&key))
}

/// Returns the field if it is a non-empty string.
fn non_empty_field<'t>(node: Node<'t>, field: &str) -> Option<Node<'t>> {
    node.get(field)
        .filter(|value| value.as_str().is_some_and(|text| !text.is_empty()))
}

/// Finds a misspelling of the missing key, such as `Kind` or `api_version`.
fn typo<'t>(root: Node<'t>, missing: &str) -> Option<std::borrow::Cow<'t, str>> {
    let keys = root.entries().filter(|value| value.kind() == Kind::Scalar);
    keys.filter_map(Node::key_text)
        .filter(|key| key != missing)
        .find(|key| {
            let plain = key.replace(['_', '-'], "");
            plain.eq_ignore_ascii_case(missing) || near::within(key, [missing], 2).is_some()
        })
}

/// Whether the file has a document with an unknown `kind` and no `apiVersion`. Other programs also have a kind `Service`.
fn has_foreign_neighbor(context: &DocumentContext) -> bool {
    let first = context
        .documents
        .partition_point(|(source, _)| *source < context.source);
    let own = context.documents[first..]
        .iter()
        .take_while(|(source, _)| *source == context.source);
    let mut roots = own.take(32).filter_map(|(_, document)| document.root());
    roots.any(|root| {
        root.get("apiVersion").is_none()
            && root
                .text_at("kind")
                .is_some_and(|kind| seaworthy_api::current_kind(&kind).is_none())
    })
}
