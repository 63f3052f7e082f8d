//! Disruption budgets that protect no pod.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::Selector;

use super::unmatched::unmatched;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    match spec.get("selector") {
        None => {
            let message = format!("{} has no selector, so it protects no pods", context.object);
            context
                .report(Anchor::missing(spec, "selector"), message)
                .case("selector-missing");
        }
        Some(node) => {
            let selector = Selector::new(Some(node)).filter(|one| one.keys().next().is_some());
            if let Some(one) = selector {
                unmatched(context, node, node.get("matchLabels"), &one);
            }
        }
    }
    Some(())
}
