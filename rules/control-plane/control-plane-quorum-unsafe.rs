//! Control planes that one machine can stop.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::ClusterRole;

use super::members::{MemberRole, Members, control_planes, workers};

/// Above this count, additional members only slow down writes.
const MAX_MEMBERS: u64 = 7;

/// A cluster with this many workers counts as production.
const MANY_WORKERS: u64 = 3;

pub(crate) fn check(context: &SetContext) {
    let is_production =
        context.cluster.role == Some(ClusterRole::Production) || workers(context) >= MANY_WORKERS;
    for members in control_planes(context) {
        // A patch might change the count.
        let object = members.spot.object;
        let is_patched = object.is_some_and(|index| context.graph().is_patched_at(index));
        if is_patched && matches!(members.spot.mark, Anchor::Missing { .. }) {
            continue;
        }
        let unit = match members.unit {
            MemberRole::ControlPlane | MemberRole::ApiServer => "control plane",
            MemberRole::Etcd => "etcd",
        };
        let subject = match object.map(|index| &*context.objects[index].name) {
            None | Some("") => unit.to_owned(),
            Some(name) => format!("{unit} of `{name}`"),
        };
        if let Some((case, severity, message)) = verdict(&members, &subject, is_production) {
            context
                .report(members.spot, message)
                .case(case)
                .severity(severity);
        }
    }
}

fn verdict(
    members: &Members,
    subject: &str,
    is_production: bool,
) -> Option<(&'static str, Severity, String)> {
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
                format!("{subject} has only one member, so one failure stops it"),
            )
        }
        _ if members.unit == MemberRole::ApiServer => return None,
        2 => (
            "two",
            Severity::Error,
            format!("{subject} has two members, so a failure of either stops it"),
        ),
        even if even >= 4 && even % 2 == 0 => (
            "even",
            Severity::Warning,
            format!(
                "{subject} has {even} members, which is only as fault tolerant as {}",
                even - 1
            ),
        ),
        many if many > MAX_MEMBERS => (
            "many",
            Severity::Info,
            format!(
                "{subject} has {many} members, so every write waits for {} of them",
                many / 2 + 1
            ),
        ),
        _ => return None,
    })
}
