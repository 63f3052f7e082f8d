//! Images from outside the allowed registries.

use seaworthy_base::value::ImageReference;
use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_yaml::Node;

use super::prefix::{begins_with, name_in_full};

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let allowed: Vec<_> = context.params.strings("allowed").collect();
    let image = context.node.get("image").filter(|_| !allowed.is_empty())?;
    let text = image.text();
    let is_implicit = ImageReference::parse(&text).is_some_and(|image| image.host.is_none());
    if is_implicit && context.params.is_set("allow-implicit-docker-hub") {
        return None;
    }
    let name = name_in_full(&text)?;
    if !allowed.iter().any(|prefix| begins_with(&name, prefix)) {
        let message = format!("image `{name}` is not from an allowed registry");
        context
            .report(registry_mark(image, &text), message)
            .help(format!("use an allowed registry: {}", allowed.join(", ")));
    }
    Some(())
}

/// Returns the location of the image's registry, or of the whole image if it has none.
pub(super) fn registry_mark<'t>(node: Node<'t>, text: &str) -> Anchor<'static, 't> {
    let host = ImageReference::parse(text).and_then(|image| image.host);
    let length = host.and_then(|_| text.find('/'));
    length.map_or(Anchor::Value(node), |length| {
        Anchor::start_of(node, text, length)
    })
}
