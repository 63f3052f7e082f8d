//! Shared reporting for API server validation errors.

use seaworthy_api::validation::{ErrorPlace, ErrorTopic, FieldErrorKind, Invalid};
use seaworthy_api::{Fault, FaultKind};
use seaworthy_base::span::SourceId;
use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_yaml::{Document, Node};

use super::api;

/// The start of each long reason of the API server, what it asks for, and how to write that.
const GRAMMARS: [(&str, &str, &str); 6] = [
    (
        "a lowercase RFC 1123 label",
        "DNS label",
        "use a-z, 0-9 and `-`, with a letter or digit at both ends",
    ),
    (
        "a lowercase RFC 1123 subdomain",
        "DNS name",
        "use a-z, 0-9 and `-` between the dots, with a letter or digit at both ends of each part",
    ),
    (
        "a DNS-1035 label",
        "DNS label",
        "use a-z, 0-9 and `-`; start with a letter, and end with a letter or digit",
    ),
    (
        "a valid label must",
        "label value",
        "use letters, digits, `-`, `_` and `.`, with a letter or digit at both ends",
    ),
    (
        "name part must consist",
        "key",
        "use letters, digits, `-`, `_` and `.`, with a letter or digit at both ends",
    ),
    (
        "a qualified name must",
        "key",
        "use at most one `/`, after a DNS name: `example.com/name`",
    ),
];

/// Reports the validation errors with these topics.
pub(super) fn report_errors(context: &ObjectContext, topic: ErrorTopic) {
    let index = context.index;
    let refusals = context.refusals(index).iter();
    for refusal in refusals.filter(|refusal| refusal.topic == topic) {
        let is_changing = context.is_unbuilt || context.graph().is_patched_at(index);
        let may_change = (is_given(refusal) || refusal.follows) && is_changing
            || is_namespace(refusal) && context.documents.iter().any(is_kustomization)
            || extends_release(context, refusal);
        if !may_change && !is_reportable(context.faults(index), refusal) {
            violation(context, context.object.root, &context.object.kind, refusal);
        }
    }
}

/// Whether a kustomization might fix the error with `namespace`, `namePrefix`, `nameSuffix`, `commonLabels` or a patch.
fn is_given(refusal: &Invalid) -> bool {
    let is_selector =
        matches!(&refusal.error, FieldErrorKind::Invalid(why) if why.starts_with("empty selector"));
    refusal.topic == ErrorTopic::Name
        || is_selector
        || matches!(refusal.place, ErrorPlace::Missing(..))
}

/// Whether the object has no containers because server-side apply merges it into a workload of a Flux release.
fn extends_release(context: &ObjectContext, refusal: &Invalid) -> bool {
    matches!(&refusal.place, ErrorPlace::Missing(_, field) if *field == "containers")
        && context.objects.iter().any(|release| {
            release.is("helm.toolkit.fluxcd.io", "HelmRelease")
                && context.object.name.starts_with(&*release.name)
        })
}

/// Whether the error is a missing namespace, which a kustomization can supply.
fn is_namespace(refusal: &Invalid) -> bool {
    matches!(&refusal.place, ErrorPlace::Missing(_, field) if *field == "namespace")
}

fn is_kustomization((_, document): &(SourceId, Document)) -> bool {
    let root = document.root();
    root.is_some_and(|root| {
        let kind = root.text_at("kind");
        root.get("resources").is_some() && kind.is_none_or(|kind| kind == "Kustomization")
    })
}

/// Skips values that could not be decoded, and repeated errors at one location.
fn is_reportable(faults: &[Fault], refusal: &Invalid) -> bool {
    faults
        .iter()
        .any(|fault| match (&fault.problem, &refusal.place) {
            (FaultKind::Missing(field), ErrorPlace::Missing(parent, missing)) => {
                fault.node.id() == parent.id() && *field == **missing
            }
            (
                FaultKind::Unreadable(_) | FaultKind::Unquoted(_) | FaultKind::NotInEnum { .. },
                ErrorPlace::Value(node) | ErrorPlace::Key(node),
            ) => fault.node.id() == node.id(),
            _ => false,
        })
}

fn violation(context: &ObjectContext, root: Node, kind: &str, refusal: &Invalid) {
    let path = api::path(root, refusal.place.node());
    let path = if path.is_empty() { kind } else { &path };
    let grammar = match &refusal.error {
        FieldErrorKind::Invalid(why) => GRAMMARS.iter().find(|(start, ..)| why.starts_with(start)),
        _ => None,
    };
    let message = match (&refusal.error, &refusal.place) {
        (FieldErrorKind::Required(why), ErrorPlace::Missing(_, field)) => {
            with(format!("`{path}` needs the field `{field}`"), why)
        }
        (FieldErrorKind::Required(why), _) => with(format!("`{path}` must not be empty"), why),
        (FieldErrorKind::Invalid(why), _) => match grammar {
            Some((_, what, _)) => format!("`{path}` is not a valid {what}"),
            None => format!("`{path}`: {why}"),
        },
        (FieldErrorKind::Forbidden(why), _) => format!("`{path}` is forbidden: {why}"),
        (FieldErrorKind::Duplicate, _) => format!("`{path}` is a duplicate"),
        (FieldErrorKind::Unsupported(words), _) => format!("`{path}` must be one of {words}"),
        (FieldErrorKind::NotFound(why), _) => format!("`{path}` is not found: {why}"),
    };
    let violation = place(context, root, &refusal.place, message);
    violation.help(grammar.map(|(.., help)| *help));
    if refusal.follows {
        violation
            .case("consequence")
            .help("fix the other error in this object, which causes this one");
    }
}

/// Reports at the error's location: the key for a null field, or the kind for a missing top-level field.
fn place<'c>(
    context: &'c ObjectContext,
    root: Node,
    place: &ErrorPlace,
    message: String,
) -> ViolationBuilder<'c> {
    let (parent, field) = match place {
        ErrorPlace::Key(node) => return context.report(Anchor::Key(*node), message),
        ErrorPlace::Value(node) => return context.report(*node, message),
        ErrorPlace::Missing(parent, field) => (*parent, field),
    };
    let violation = context.report(Anchor::missing(parent, field), message);
    let written = parent.get_written(field).map(Anchor::Key);
    let of_object = (parent.id() == root.id())
        .then(|| root.get("kind"))
        .flatten();
    match written.or(of_object.map(Anchor::Value)) {
        Some(mark) => violation.edit(|it| it.location = context.location(mark)),
        None => violation,
    }
}

fn with(error: String, why: &str) -> String {
    if why.is_empty() {
        error
    } else {
        format!("{error}: {why}")
    }
}
