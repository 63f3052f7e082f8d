//! Control planes that one machine can stop.

use super::members::{Members, Unit, control_planes, workers};
use crate::finding::Severity;
use crate::manifest::ClusterRole;
use crate::rule::{Anchor, SetContext};

/// More members than this only make every write wait for more of them.
const MOST: u64 = 7;

/// A cluster with so many workers is no try-out.
const MANY_WORKERS: u64 = 3;

pub(crate) fn check(context: &SetContext) {
    let is_production =
        context.cluster.role == Some(ClusterRole::Production) || workers(context) >= MANY_WORKERS;
    for members in control_planes(context) {
        // A patch may say how many.
        let object = members.spot.object;
        let is_patched = object.is_some_and(|index| context.graph().is_patched_at(index));
        if is_patched && matches!(members.spot.mark, Anchor::Missing { .. }) {
            continue;
        }
        if let Some((case, severity, message)) = verdict(&members, is_production) {
            context
                .report(members.spot, message)
                .case(case)
                .severity(severity);
        }
    }
}

fn verdict(members: &Members<'_>, is_production: bool) -> Option<(&'static str, Severity, String)> {
    let what = match members.unit {
        Unit::ControlPlane | Unit::ApiServer => "the control plane",
        Unit::Etcd => "etcd",
    };
    Some(match members.count {
        1 => {
            let severity = if is_production {
                Severity::Error
            } else {
                Severity::Warning
            };
            (
                "single",
                severity,
                format!("{what} has one member: when it stops, so does the cluster"),
            )
        }
        _ if members.unit == Unit::ApiServer => return None,
        2 => (
            "two",
            Severity::Error,
            format!("{what} has two members: when either of them stops, so does the cluster"),
        ),
        even if even >= 4 && even % 2 == 0 => (
            "even",
            Severity::Warning,
            format!(
                "{what} has {even} members and survives the loss of no more than {} would",
                even - 1
            ),
        ),
        many if many > MOST => (
            "many",
            Severity::Info,
            format!(
                "{what} has {many} members: every write waits for {} of them",
                many / 2 + 1
            ),
        ),
        _ => return None,
    })
}
