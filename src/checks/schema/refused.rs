//! What the API server refuses although it can read it, for the rules that say so.

use super::api;
use crate::rule::{Anchor, Diagnostic, ObjectContext};
use crate::schema::validation::{FieldErrorKind, Invalid, Place, Topic};
use crate::schema::{Fault, Problem};
use crate::span::SourceId;
use crate::yaml::{Document, Node};

/// Says what is refused about these topics.
pub(super) fn say(context: &ObjectContext, topic: Topic) {
    let index = context.index;
    let refusals = context.refusals(index).iter();
    for refusal in refusals.filter(|refusal| refusal.topic == topic) {
        let is_changing = context.is_unbuilt || context.graph().is_patched_at(index);
        let may_change = (is_given(refusal) || refusal.follows) && is_changing
            || is_namespace(refusal) && context.documents.iter().any(is_kustomization);
        if !may_change && !is_said(context.faults(index), refusal) {
            violation(context, context.object.root, &context.object.kind, refusal);
        }
    }
}

/// Whether a kustomization may still give it: a name by `namespace:`, `namePrefix:` and `nameSuffix:`, a selector by `commonLabels:`, what is missing by
/// a patch.
fn is_given(refusal: &Invalid<'_>) -> bool {
    let is_selector =
        matches!(&refusal.said, FieldErrorKind::Invalid(why) if why.starts_with("empty selector"));
    refusal.topic == Topic::Name || is_selector || matches!(refusal.place, Place::Missing(..))
}

/// Whether a namespace is missing, which a kustomization gives to what it lists, once it does.
fn is_namespace(refusal: &Invalid<'_>) -> bool {
    matches!(&refusal.place, Place::Missing(_, field) if *field == "namespace")
}

fn is_kustomization((_, document): &(SourceId, Document<'_>)) -> bool {
    let root = document.root();
    root.is_some_and(|root| {
        let kind = root.text_at("kind");
        root.get("resources").is_some() && kind.is_none_or(|kind| kind == "Kustomization")
    })
}

/// What cannot be read is not judged, and one cause at a place is enough.
fn is_said(faults: &[Fault<'_>], refusal: &Invalid<'_>) -> bool {
    faults
        .iter()
        .any(|fault| match (&fault.problem, &refusal.place) {
            (Problem::Missing(field), Place::Missing(parent, missing)) => {
                fault.node.id() == parent.id() && *field == **missing
            }
            (
                Problem::Unreadable(_) | Problem::Unquoted(_),
                Place::Value(node) | Place::Key(node),
            ) => fault.node.id() == node.id(),
            _ => false,
        })
}

fn violation<'t>(
    context: &ObjectContext<'_, 't>,
    root: Node<'t>,
    kind: &str,
    refusal: &Invalid<'t>,
) {
    let path = api::path(root, refusal.place.node());
    let path = if path.is_empty() { kind } else { &path };
    let message = match (&refusal.said, &refusal.place) {
        (FieldErrorKind::Required(why), Place::Missing(_, field)) => {
            with(format!("`{path}` needs the field `{field}`"), why)
        }
        (FieldErrorKind::Required(why), _) => {
            with(format!("`{path}` is required, and this is empty"), why)
        }
        (FieldErrorKind::Invalid(why), _) => format!("`{path}`: {why}"),
        (FieldErrorKind::Forbidden(why), _) => format!("`{path}` is forbidden: {why}"),
        (FieldErrorKind::Duplicate, _) => format!("`{path}` stands there twice"),
        (FieldErrorKind::Unsupported(words), _) => format!("`{path}` is one of {words}"),
        (FieldErrorKind::NotFound(why), _) => format!("`{path}` is not found: {why}"),
    };
    let violation = place(context, root, &refusal.place, message);
    if refusal.follows {
        violation
            .case("consequence")
            .help("this follows from another mistake, and goes with it");
        return;
    }
}

/// The violation at its place. A field that is written without a value marks its key; one that the object itself lacks, the
/// name of its kind.
fn place<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    root: Node<'t>,
    place: &Place<'t>,
    message: String,
) -> Diagnostic<'c> {
    let (parent, field) = match place {
        Place::Key(node) => return context.report(Anchor::Key(*node), message),
        Place::Value(node) => return context.report(*node, message),
        Place::Missing(parent, field) => (*parent, field),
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

fn with(said: String, why: &str) -> String {
    if why.is_empty() {
        said
    } else {
        format!("{said}: {why}")
    }
}
