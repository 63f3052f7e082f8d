//! NetworkPolicies that select no pods.

use seaworthy_engine::ObjectContext;
use seaworthy_model::Selector;

use super::unmatched::unmatched;

pub(crate) fn check(context: &ObjectContext) {
    let node = context.node.at("/spec/podSelector");
    // The schema rules report invalid selectors.
    if let (Some(node), Some(selector)) = (node, Selector::new(node)) {
        // An empty selector also matches future pods.
        if selector.keys().next().is_some() {
            unmatched(context, node, node.get("matchLabels"), &selector);
        }
    }
}
