//! Versions of Ceph that change by themselves.

use super::rook::cluster;
use crate::rule::ObjectContext;
use crate::value::{ImageReference, placeholder};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    if let Some(allowed) = cluster.spec.flag_at("/cephVersion/allowUnsupported", true) {
        let message = format!(
            "`{}` may run a version of Ceph that Rook does not support",
            cluster.name
        );
        context.report(allowed, message).case("unsupported");
    }
    let node = cluster.spec.at("/cephVersion/image")?;
    let text = node.text();
    let image = ImageReference::parse(&text)?;
    if image.digest.is_some() || placeholder::is_unknown(&text) || !is_moving(image.tag) {
        return None;
    }
    let message =
        format!("`{text}` is another version tomorrow: a daemon that starts anew is upgraded");
    context.report(node, message).case("moving-tag");
    Some(())
}

/// Whether a tag is none, `latest`, or a version of fewer than three parts.
fn is_moving(tag: Option<&str>) -> bool {
    let Some(tag) = tag.filter(|tag| *tag != "latest") else {
        return true;
    };
    let version = tag.strip_prefix('v').unwrap_or(tag);
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit());
    version.split('.').all(is_number) && version.split('.').count() < 3
}
