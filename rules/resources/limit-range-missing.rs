//! Namespaces that give containers no defaults.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_yaml::Node;

use super::missing_policy;

pub(crate) fn check(context: &SetContext) {
    missing_policy::namespaces(context, context.params, "LimitRange");
    let fields: &[&str] = match context.params.is_set("strict") {
        true => &["default", "defaultRequest", "max", "min"],
        false => &["default", "defaultRequest"],
    };
    for (index, object) in context.indexed() {
        if !object.is("", "LimitRange") {
            continue;
        }
        let limits = object.root.items_at("/spec/limits");
        let of_containers = limits.filter(|limit| limit.has_text("type", "Container"));
        for limit in of_containers {
            let lacking = missing_fields(limit, fields);
            if lacking.is_empty() {
                continue;
            }
            let message = format!("LimitRange `{}` lacks {}", object.name, lacking.join(", "));
            let mark = Anchor::missing(limit, "default");
            context.report((index, mark), message).case("incomplete");
        }
    }
}

fn missing_fields(limit: Node, fields: &[&str]) -> Vec<String> {
    let pairs = fields
        .iter()
        .flat_map(|field| ["cpu", "memory"].map(|resource| (field, resource)));
    let is_absent = |(field, resource): &(&&str, &str)| {
        limit.get(field).and_then(|it| it.get(resource)).is_none()
    };
    pairs
        .filter(is_absent)
        .map(|(field, resource)| format!("{field}.{resource}"))
        .collect()
}
