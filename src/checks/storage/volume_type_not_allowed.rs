//! Kinds of volumes that nobody has allowed.

use crate::rule::{Anchor, WorkloadContext};

pub(crate) fn check(context: &WorkloadContext) {
    for volume in context.pod.volumes() {
        for source in volume.entries() {
            let kind = source.key_text().unwrap_or_default();
            if kind == "name" || context.params.strings("allowed").any(|other| other == kind) {
                continue;
            }
            let name = volume.text_at("name").unwrap_or_default();
            let message = format!("volume `{name}` is of the kind `{kind}`, which is not allowed");
            // Where `host-path-volume` points, too, so that this one is not said besides.
            let path = source.get("path").filter(|_| kind == "hostPath");
            let mark = path.map_or(Anchor::Key(source), Anchor::Value);
            context.report(mark, message);
        }
    }
}
