//! Environment variables that are set twice.

use rustc_hash::FxHashMap;
use seaworthy_base::value::placeholder;
use seaworthy_engine::ContainerContext;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ContainerContext) {
    let variables: Vec<_> = context.node.items_at("env").collect();
    let mut last = FxHashMap::with_capacity_and_hasher(variables.len(), Default::default());
    for (at, variable) in variables.iter().enumerate() {
        let Some(node) = variable.get("name") else {
            continue;
        };
        let name = node.text();
        if placeholder::is_placeholder(&name) {
            continue;
        }
        let Some((before, earlier)) = last.insert(name.clone(), (at, node)) else {
            continue;
        };
        let refers_to_earlier = |variable: &Node| {
            let value = variable.text_or_empty("value");
            value.contains(&format!("$({name})"))
        };
        // The later entry refers to the earlier one.
        if refers_to_earlier(variable) {
            continue;
        }
        let label = match variables[before + 1..at].iter().any(refers_to_earlier) {
            true => "applies only until the duplicate",
            false => "this value is ignored",
        };
        let message = format!("container `{}` sets `{name}` twice", context.name());
        context
            .report(node, message)
            .label(earlier, label)
            .info_if(variables[before].raw().trim() == variable.raw().trim());
    }
}
