//! Volume types that are not allowed.

use seaworthy_engine::{Anchor, WorkloadContext};

pub(crate) fn check(context: &WorkloadContext) {
    for volume in context.pod.volumes() {
        for source in volume.entries() {
            let kind = source.key_text().unwrap_or_default();
            if kind == "name" || context.params.strings("allowed").any(|other| other == kind) {
                continue;
            }
            let name = volume.text_or_empty("name");
            let message = format!("volume `{name}` has the type `{kind}`, which is not allowed");
            // Use the same location as `host-path-volume`, so that only one finding is shown.
            let path = source.get("path").filter(|_| kind == "hostPath");
            let mark = path.map_or(Anchor::Key(source), Anchor::Value);
            context.report(mark, message);
        }
    }
}
