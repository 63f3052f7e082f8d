//! Workloads whose selector does not match their pod template.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::Selector;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    if context.node.at("/spec/selector").is_none() && object.group() == "apps" {
        let mark = Anchor::missing(context.node.get("spec").unwrap_or(context.node), "selector");
        let message = format!("{object} has no selector");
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
        Selector::from_map(Some(node))
    } else {
        Selector::new(Some(node))
    };
    // The schema rules report invalid selectors.
    let selector = selector?;
    let labels = template.at("/metadata/labels");
    // A template without a spec is a patch, and its base has the labels.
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
                format!(
                    "{} selects `{key}: {value}`, but its pod template has `{own}`",
                    context.object
                )
            }
            None => {
                format!(
                    "{} selects the label `{key}`, which its pod template lacks",
                    context.object
                )
            }
        },
        None => format!("the selector of {object} does not match its pod template"),
    };
    let map = if is_map {
        Some(node)
    } else {
        node.get("matchLabels")
    };
    let asked = wrong.and_then(|(key, _)| map?.get(key)).unwrap_or(node);
    let place = place(template);
    let own = wrong.and_then(|(key, _)| labels?.get(key));
    let asked = context.label(asked, "selector set here");
    let own = own.map(|own| context.label(own, "pod label set here"));
    context
        .report(place, message)
        .labels([asked].into_iter().chain(own));
    Some(())
}

/// Returns the location of the template's labels, which is the field that the API server reports.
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

/// Whether either side has a placeholder or a merge key.
fn is_open(selector: Node, labels: Option<Node>) -> bool {
    let is_unknown = |node: Node| {
        let key = node.key_text().unwrap_or_default();
        placeholder::is_placeholder(&key) || placeholder::is_placeholder(&node.text())
    };
    let asked = selector.get("matchLabels").unwrap_or(selector);
    let sides = [Some(asked), labels].into_iter().flatten();
    sides.flat_map(Node::entries).any(is_unknown)
}
