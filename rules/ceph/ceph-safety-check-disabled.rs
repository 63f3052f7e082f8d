//! Disabled Rook safety checks.

use seaworthy_engine::{Anchor, ObjectContext};

use super::rook::cluster;

/// A field, its unsafe value, the case, and the message.
type Switch = (&'static str, bool, &'static str, &'static str);

const SWITCHES: &[Switch] = &[
    (
        "/skipUpgradeChecks",
        true,
        "upgrade",
        "skips the safety checks during upgrades",
    ),
    (
        "/continueUpgradeAfterChecksEvenIfNotHealthy",
        true,
        "upgrade",
        "continues upgrades while it is unhealthy",
    ),
    (
        "/healthCheck/daemonHealth/mon/disabled",
        true,
        "health",
        "does not replace failed monitors",
    ),
    (
        "/healthCheck/daemonHealth/osd/disabled",
        true,
        "health",
        "does not detect failed OSDs",
    ),
    (
        "/healthCheck/daemonHealth/status/disabled",
        true,
        "health",
        "does not check its health status",
    ),
    (
        "/healthCheck/livenessProbe/mon/disabled",
        true,
        "health",
        "does not restart hanging monitors",
    ),
    (
        "/healthCheck/livenessProbe/mgr/disabled",
        true,
        "health",
        "does not restart hanging managers",
    ),
    (
        "/healthCheck/livenessProbe/osd/disabled",
        true,
        "health",
        "does not restart hanging OSDs",
    ),
    (
        "/crashCollector/disable",
        true,
        "traces",
        "does not collect crash reports",
    ),
    (
        "/logCollector/enabled",
        false,
        "traces",
        "does not collect daemon logs in files",
    ),
    (
        "/removeOSDsIfOutAndSafeToRemove",
        true,
        "traces",
        "permanently removes OSDs that are marked out",
    ),
];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    for (pointer, bad, case, what) in SWITCHES {
        let node = cluster.spec.at(pointer);
        if let Some(node) = node.filter(|node| node.as_bool() == Some(*bad)) {
            context
                .report(node, format!("{} {what}", context.object))
                .case(*case);
        }
    }
    let timeout = cluster.spec.at("/healthCheck/daemonHealth/mon/timeout");
    if let Some(node) = timeout.filter(|it| matches!(&*it.text(), "0" | "0s")) {
        let what = format!("{} does not replace failed monitors", context.object);
        context.report(node, what).case("health");
    }
    for warning in cluster.spec.entries_at("/healthCheck/muteHealthWarning") {
        let name = warning.key_text().unwrap_or_default();
        let is_muted = warning.is_true("/disabled") || warning.has_text("policy", "mute");
        if is_muted {
            let what = format!("{} mutes the health warning `{name}`", context.object);
            context.report(Anchor::Key(warning), what).case("muted");
        }
    }
    Some(())
}
