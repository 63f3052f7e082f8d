//! Changes under a Flux or Argo CD object that does not apply them automatically.

use std::collections::BTreeMap;

use seaworthy_engine::SetContext;
use seaworthy_model::change::Deployer;

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let change = context.change()?;
    let mut waiting = BTreeMap::new();
    for update in change.updates() {
        let object = &context.objects[update.index];
        if change.is_never_updated(update.index)
            && let Some(first) = update
                .differences
                .iter()
                .find(|field| !field.path.starts_with("metadata"))
        {
            let message = format!("{object} is marked so that Flux does not update it");
            context
                .report((update.index, first.node), message)
                .case("ignored");
        }
        // Its objects might not be rendered, so a change of its inputs counts.
        if ["spec.values", "spec.chart", "spec.source", "spec.path"]
            .iter()
            .any(|path| update.difference(path).is_some())
        {
            waiting.insert(update.index, "this change".to_owned());
        }
    }
    let present = change
        .updates()
        .iter()
        .map(|update| update.index)
        .chain(change.created());
    let present = present.filter_map(|index| {
        Some((
            context.deployers(index).next()?.index,
            &context.objects[index],
        ))
    });
    let removed = change.removed().filter_map(|old| {
        Some((
            change.new_index(change.old.deployers(old).next()?.index)?,
            &change.old.objects[old],
        ))
    });
    for (deployer, object) in present
        .chain(removed)
        .filter(|(deployer, _)| change.old_index(*deployer).is_some())
    {
        waiting
            .entry(deployer)
            .or_insert_with(|| format!("the change to {object}"));
    }
    for (index, what) in waiting {
        let object = &context.objects[index];
        if let Some(node) = Deployer::of(index, object).and_then(Deployer::paused_at) {
            let (case, message) = match &*object.kind {
                "Application" => (
                    "manual-sync",
                    format!("{object} needs a manual sync to apply {what}"),
                ),
                _ => (
                    "suspended",
                    format!("{object} is suspended and will not apply {what}"),
                ),
            };
            context.report((index, node), message).case(case);
        }
    }
    Some(())
}
