//! Network policies that hold for no pod.

use super::unmatched::unmatched;
use crate::manifest::Selector;
use crate::rule::ObjectContext;

pub(crate) fn check(context: &ObjectContext) {
    let node = context.node.at("/spec/podSelector");
    // What the server cannot read is the schema's to say.
    if let (Some(node), Some(selector)) = (node, Selector::new(node)) {
        // An empty one is for every pod there will ever be.
        if selector.keys().next().is_some() {
            unmatched(context, node, node.get("matchLabels"), &selector);
        }
    }
}
