//! Unsupported Kubernetes versions.

use seaworthy_base::value::Date;
use seaworthy_engine::SetContext;

use super::versions::{VersionedPart, configured_versions, end_of_life};

pub(crate) fn check(context: &SetContext) {
    let today = context.params.text("today").and_then(Date::parse);
    let today = today.unwrap_or_else(Date::today);
    for one in configured_versions(context) {
        let end = end_of_life(one.version);
        let Some((day, _)) = end.filter(|(_, end)| *end < today) else {
            continue;
        };
        let subject_text = match one.part {
            VersionedPart::ControlPlane => "the cluster runs",
            VersionedPart::Nodes => "the nodes run",
        };
        let version = &one.version;
        let message = format!("{subject_text} Kubernetes `{version}`, unsupported since {day}");
        context.report(one.spot, message);
    }
}
