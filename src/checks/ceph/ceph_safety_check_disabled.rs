//! Checks of Rook that are switched off.

use super::rook::cluster;
use crate::rule::{Anchor, ObjectContext};

/// A field, the boolean that is bad, the case, and what comes of it.
type Switch = (&'static str, bool, &'static str, &'static str);

const SWITCHES: &[Switch] = &[
    (
        "/skipUpgradeChecks",
        true,
        "upgrade",
        "daemons are upgraded while others are down and data is at risk",
    ),
    (
        "/continueUpgradeAfterChecksEvenIfNotHealthy",
        true,
        "upgrade",
        "an upgrade goes on while data is at risk",
    ),
    (
        "/healthCheck/daemonHealth/mon/disabled",
        true,
        "health",
        "a monitor that is lost is not replaced",
    ),
    (
        "/healthCheck/daemonHealth/osd/disabled",
        true,
        "health",
        "a disk that is lost is not noticed",
    ),
    (
        "/healthCheck/daemonHealth/status/disabled",
        true,
        "health",
        "the state of the cluster is not looked at",
    ),
    (
        "/healthCheck/livenessProbe/mon/disabled",
        true,
        "health",
        "a monitor that hangs is not started anew",
    ),
    (
        "/healthCheck/livenessProbe/mgr/disabled",
        true,
        "health",
        "a manager that hangs is not started anew",
    ),
    (
        "/healthCheck/livenessProbe/osd/disabled",
        true,
        "health",
        "a daemon that hangs is not started anew",
    ),
    (
        "/crashCollector/disable",
        true,
        "traces",
        "nothing is kept of a daemon that crashes",
    ),
    (
        "/logCollector/enabled",
        false,
        "traces",
        "logs of daemons are not kept in files",
    ),
    (
        "/removeOSDsIfOutAndSafeToRemove",
        true,
        "traces",
        "a daemon that is out for a while is removed for good",
    ),
];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    for (pointer, bad, case, what) in SWITCHES {
        let node = cluster.spec.at(pointer);
        let node = node.filter(|node| node.as_bool() == Some(*bad));
        if let Some(node) = node {
            context.report(node, *what).case(*case);
        }
    }
    let timeout = cluster.spec.at("/healthCheck/daemonHealth/mon/timeout");
    let timeout = timeout.filter(|it| matches!(&*it.text(), "0" | "0s"));
    if let Some(node) = timeout {
        let what = "a monitor that is lost is not replaced";
        context.report(node, what).case("health");
    }
    for warning in cluster.spec.entries_at("/healthCheck/muteHealthWarning") {
        let name = warning.key_text().unwrap_or_default();
        let is_muted = warning.is_true("/disabled") || warning.has_text("policy", "mute");
        if is_muted {
            let what = format!("nobody is told of `{name}` any more");
            context.report(Anchor::Key(warning), what).case("muted");
        }
    }
    Some(())
}
