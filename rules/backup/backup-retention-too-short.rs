//! Backups that are deleted before the next one is made.

use seaworthy_base::finding::Severity;
use seaworthy_base::value::{cron, duration};
use seaworthy_engine::ObjectContext;
use seaworthy_model::select_all;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let root = context.node;
    match (context.object.group(), &*context.object.kind) {
        // A paused schedule is a template for manual backups.
        ("velero.io", "Schedule") if root.flag_at("/spec/paused", true).is_none() => {
            let schedule = root.at("/spec/schedule")?;
            let ttl = root.at("/spec/template/ttl");
            let kept = ttl.map_or(Some(VELERO_TTL), length);
            evaluate(context, ttl.unwrap_or(schedule), kept, gap(schedule));
        }
        ("snapscheduler.backube", "SnapshotSchedule") => {
            let schedule = root.at("/spec/schedule")?;
            let expires = root.at("/spec/retention/expires")?;
            evaluate(context, expires, length(expires), gap(schedule));
        }
        ("kops.k8s.io", "Cluster") => {
            for manager in select_all(root, "/spec/etcdClusters/*/manager") {
                let (Some(interval), Some(days)) = (
                    manager.get("backupInterval"),
                    manager.get("backupRetentionDays"),
                ) else {
                    continue;
                };
                let kept = days.as_i64().and_then(|days| u64::try_from(days).ok());
                let kept = kept.filter(|&days| days > 0).map(|days| days * 86_400);
                evaluate(context, days, kept, length(interval));
            }
        }
        _ => {}
    }
    Some(())
}

/// Velero's default retention: `defaultBackupTTL` in `pkg/cmd/server/config/config.go`.
const VELERO_TTL: u64 = 30 * 86_400;

/// A duration in whole seconds.
fn length(node: Node) -> Option<u64> {
    let seconds = duration::seconds(&node.text()).filter(|&seconds| seconds >= 0.0);
    seconds.map(|seconds| seconds as u64)
}

fn gap(schedule: Node) -> Option<u64> {
    cron::longest_gap(&schedule.text()).map(|minutes| minutes * 60)
}

fn evaluate(
    context: &ObjectContext,
    place: Node,
    kept: Option<u64>,
    between: Option<u64>,
) -> Option<()> {
    let (kept, between) = (kept?, between?);
    // Velero treats zero as its default.
    if kept == 0 || between == 0 {
        return None;
    }
    let words = (duration::in_words(kept), duration::in_words(between));
    let (case, severity, message) = if kept < between {
        (
            "none-left",
            None,
            format!(
                "{} keeps backups for {}, but runs up to {} apart",
                context.object, words.0, words.1
            ),
        )
    } else if kept < 2 * between {
        let message = format!(
            "{} keeps backups for {}, less than two intervals of {}",
            context.object, words.0, words.1
        );
        ("one-left", Some(Severity::Warning), message)
    } else {
        return None;
    };
    context.report(place, message).case(case).severity(severity);
    Some(())
}
