//! Suspended backup schedules.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, ObjectContext};

use super::jobs::makes_backups;
use super::table;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let is_true = |pointer: &str| context.node.flag_at(pointer, true);
    let name = &object.name;
    let kind = &object.kind;
    if let Some(product) = table::product(object) {
        let paused = Some(product.paused).filter(|pointer| !pointer.is_empty());
        let message = format!("{kind} `{name}` is suspended and creates no backups");
        if let Some(node) = paused.and_then(is_true) {
            context.report(node, message).case("product");
        }
    }
    if object.is("volsync.backube", "ReplicationSource") {
        check_manual_trigger(context);
    }
    if object.is("batch", "CronJob") {
        let node = is_true("/spec/suspend")?;
        if let Some(why) = object_workload(context).and_then(makes_backups) {
            let message = format!("backup CronJob `{name}` is suspended ({why})");
            context.report(node, message).case("cron-job");
        }
    }
    Some(())
}

fn object_workload<'s, 't>(
    context: &ObjectContext<'s, 't>,
) -> Option<seaworthy_model::Workload<'s, 't>> {
    context.set.workload(context.index)
}

/// Reports a manual-only trigger. Without any trigger, VolSync copies continuously.
fn check_manual_trigger(context: &ObjectContext) -> Option<()> {
    let trigger = context.node.at("/spec/trigger")?;
    let manual = trigger.get("manual")?;
    let is_scheduled = trigger.text_at("schedule").is_some();
    let object = context.object;
    if !is_scheduled {
        let message = format!("{object} creates a backup only when `manual` changes");
        context
            .report(Anchor::Key(manual), message)
            .case("manual")
            .severity(Severity::Info);
    }
    Some(())
}
