//! Namespaces without a complete ResourceQuota.

use rustc_hash::FxHashMap;
use seaworthy_engine::SetContext;
use seaworthy_yaml::Node;

use super::missing_policy;

pub(crate) fn check(context: &SetContext) {
    missing_policy::namespaces(context, context.params, "ResourceQuota");
    let mut by_namespace: FxHashMap<_, Vec<(usize, Node<'_>)>> = FxHashMap::default();
    for (index, object) in context.indexed() {
        if object.is("", "ResourceQuota") {
            // A quota without `hard` limits nothing.
            let hard = object.root.at("/spec/hard").unwrap_or(object.root);
            let namespace = object.namespace.clone();
            by_namespace
                .entry(namespace)
                .or_default()
                .push((index, hard));
        }
    }
    for quotas in by_namespace.values() {
        let is_bound = |key: &str| {
            let plain = key.strip_prefix("requests.").unwrap_or(key);
            quotas
                .iter()
                .any(|(_, hard)| hard.get(key).or_else(|| hard.get(plain)).is_some())
        };
        let lacking: Vec<_> = context
            .params
            .strings("required")
            .filter(|key| !is_bound(key))
            .collect();
        let Some((index, hard)) = quotas.first().filter(|_| !lacking.is_empty()) else {
            continue;
        };
        let message = format!(
            "ResourceQuota `{}` does not limit {}",
            context.objects[*index].name,
            lacking.join(", ")
        );
        context.report((*index, *hard), message).case("incomplete");
    }
}
