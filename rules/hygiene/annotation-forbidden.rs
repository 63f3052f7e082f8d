//! Annotations that the parameters forbid.

use seaworthy_base::value::{glob, placeholder};
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::key_pattern::KeyPattern;

pub(crate) fn check(context: &ObjectContext) {
    let forbidden = KeyPattern::all(context.params, "forbidden");
    let template = context
        .as_workload()
        .and_then(|workload| workload.pod.metadata);
    let object = context.object;
    let template = template.filter(|_| context.object.kind != "Pod");
    let places = context.node.get("metadata").into_iter().chain(template);
    let annotations = places.filter_map(|metadata| metadata.get("annotations"));
    for entry in annotations.flat_map(Node::entries) {
        let (key, value) = (entry.key_text().unwrap_or_default(), entry.text());
        let is_meant = |one: &&KeyPattern| {
            let is_known = one.value() == "*" || !placeholder::is_placeholder(&value);
            glob::matches(one.key, &key)
                && is_known
                && one.takes(&value)
                && one.is_about(context.object)
        };
        let Some(one) = forbidden.iter().find(is_meant) else {
            continue;
        };
        let (mark, message) = match one.value() {
            "*" => (
                Anchor::Key(entry),
                format!("{} has the forbidden annotation `{key}`", context.object),
            ),
            _ => (
                Anchor::Value(entry),
                format!("{object} has the forbidden annotation `{key}: {value}`"),
            ),
        };
        context.report(mark, message);
    }
}
