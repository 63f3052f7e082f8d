//! Ceph images without a pinned version.

use seaworthy_base::value::{ImageReference, placeholder};
use seaworthy_engine::ObjectContext;

use super::rook::cluster;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    if let Some(allowed) = cluster.spec.flag_at("/cephVersion/allowUnsupported", true) {
        let name = &cluster.name;
        let message =
            format!("Ceph cluster `{name}` allows Ceph versions that Rook does not support");
        context.report(allowed, message).case("unsupported");
    }
    let node = cluster.spec.at("/cephVersion/image")?;
    let text = node.text();
    let image = ImageReference::parse(&text)?;
    if image.digest.is_some() || placeholder::is_placeholder(&text) || !is_moving(image.tag) {
        return None;
    }
    let message = format!("image `{text}` is not pinned, so a restart can upgrade Ceph");
    context.report(node, message).case("moving-tag");
    Some(())
}

/// Whether a tag is missing, `latest`, or a version with fewer than three parts.
fn is_moving(tag: Option<&str>) -> bool {
    let Some(tag) = tag.filter(|tag| *tag != "latest") else {
        return true;
    };
    let version = tag.strip_prefix('v').unwrap_or(tag);
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit());
    version.split('.').all(is_number) && version.split('.').count() < 3
}
