//! Workloads whose selector does not choose their own pods: the API server refuses them.

use crate::manifest::Selector;
use crate::rule::{Anchor, ObjectContext};
use crate::value::placeholder;
use crate::yaml::Node;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    if context.node.at("/spec/selector").is_none() && object.group() == "apps" {
        let mark = Anchor::missing(context.node.get("spec").unwrap_or(context.node), "selector");
        let message = format!("`{}` does not say which pods are its own", object.name);
        context.report(mark, message).case("absent");
        return None;
    }
    let spec = match &*object.kind {
        "CronJob" => context.node.at("/spec/jobTemplate/spec"),
        _ => context.node.get("spec"),
    };
    let field = |name| spec.and_then(|spec| spec.get(name));
    let node = field("selector")?;
    let template = field("template")?;
    let is_map = matches!(&*object.kind, "ReplicationController" | "DeploymentConfig");
    let selector = if is_map {
        Selector::of_map(Some(node))
    } else {
        Selector::new(Some(node))
    };
    // What the server cannot read is the schema's to say.
    let selector = selector?;
    let labels = template.at("/metadata/labels");
    // A patch has no containers, and the labels that it leaves out are in what it patches.
    if labels.is_none() && template.get("spec").is_none() {
        return None;
    }
    let label = |key: &str| labels.and_then(|labels| labels.get(key)).map(Node::text);
    if selector.matches(label) || is_open(node, labels) {
        return None;
    }
    let wrong = selector
        .equalities()
        .find(|(key, value)| label(key).as_deref() != Some(*value));
    let message = match wrong {
        Some((key, value)) => match label(key) {
            Some(own) => {
                format!("selector asks for `{key}: {value}`, the pod template has `{own}`")
            }
            None => {
                format!("selector asks for label `{key}`, which the pod template does not have")
            }
        },
        None => "selector does not match the labels of the pod template".to_owned(),
    };
    let map = if is_map {
        Some(node)
    } else {
        node.get("matchLabels")
    };
    let asked = wrong.and_then(|(key, _)| map?.get(key)).unwrap_or(node);
    let place = place(template);
    let own = wrong.and_then(|(key, _)| labels?.get(key));
    let asked = context.label(asked, "the selector asks here");
    let own = own.map(|own| context.label(own, "its pods have this"));
    context
        .report(place, message)
        .labels([asked].into_iter().chain(own));
    Some(())
}

/// The labels of the template, or the nearest place to where they would be: what the API server names.
fn place(template: Node<'_>) -> Anchor<'static, '_> {
    let missing = |parent, field| Anchor::missing(parent, field);
    match template.get("metadata") {
        Some(metadata) => match metadata.get("labels") {
            Some(labels) => Anchor::Value(labels),
            None => missing(metadata, "labels"),
        },
        None => missing(template, "metadata"),
    }
}

/// Whether a label of either side will be replaced, or is merged into the mapping from elsewhere.
fn is_open(selector: Node<'_>, labels: Option<Node<'_>>) -> bool {
    let is_unknown = |node: Node<'_>| {
        let key = node.key_text().unwrap_or_default();
        placeholder::is_unknown(&key) || placeholder::is_unknown(&node.text())
    };
    let asked = selector.get("matchLabels").unwrap_or(selector);
    let sides = [Some(asked), labels].into_iter().flatten();
    sides.flat_map(Node::entries).any(is_unknown)
}
