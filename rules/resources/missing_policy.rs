//! Shared check for namespaces without a LimitRange or ResourceQuota.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Params, SetContext};
use seaworthy_yaml::Node;

/// The built-in namespaces.
const OWN: &[&str] = &["kube-node-lease", "kube-public", "kube-system"];

/// Reports each declared namespace without an object of the kind. With `namespaces: used`, includes those that
/// workloads refer to.
pub(super) fn namespaces(context: &SetContext, params: Params, kind: &str) {
    if context.graph().is_patched() {
        return;
    }
    let is_used = params.text("namespaces") == Some("used");
    let mut ruled = FxHashSet::default();
    let mut found: FxHashMap<_, (usize, Node<'_>)> = FxHashMap::default();
    for (index, object) in context.indexed() {
        let metadata = object.root.get("metadata");
        let at = |key| metadata.and_then(|metadata| metadata.get(key));
        if object.is("", kind) {
            // An object without a namespace might be in any of them.
            let Some(namespace) = object.namespace.clone() else {
                return;
            };
            ruled.insert(namespace);
        } else if object.is("", "Namespace") {
            let name = at("name").map(|name| (object.name.clone(), (index, name)));
            found.extend(name);
        } else if is_used && context.workload(index).is_some() {
            let named = object.namespace.clone().zip(at("namespace"));
            if let Some((namespace, node)) = named {
                found.entry(namespace).or_insert((index, node));
            }
        }
    }
    found.retain(|name, _| {
        !ruled.contains(name) && !OWN.contains(&&**name) && !placeholder::is_placeholder(name)
    });
    for (name, (index, node)) in found {
        let message = format!("Namespace `{name}` has no {kind}");
        context.report((index, node), message).case("missing");
    }
}
