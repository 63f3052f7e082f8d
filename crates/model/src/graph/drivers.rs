//! Matches storage drivers to storage classes.

use seaworthy_base::finding::Confidence;
use seaworthy_yaml::Node;

use crate::Workload;

/// Words that do not identify a storage driver.
const EMPTY_WORDS: &[&str] = &[
    "csi",
    "driver",
    "provisioner",
    "com",
    "org",
    "k8s",
    "kubernetes",
    "storage",
    "sig",
    "node",
    "controller",
    "plugin",
    "manager",
    "external",
    "local",
    "default",
    "standard",
];

/// Returns whether a workload is the driver for a provisioner or class name. The match is certain if the name is in its arguments,
/// and likely if a word of the name is in an image.
#[must_use]
pub fn drives(driver: Workload<'_, '_>, class: &str) -> Option<Confidence> {
    let words: Vec<_> = class
        .split(|c: char| !c.is_ascii_alphanumeric())
        .filter(|word| word.len() > 2 && !EMPTY_WORDS.contains(word))
        .collect();
    let mut likely = false;
    for container in driver.pod.containers() {
        let lists = container.node.each_of(["args", "command"]);
        let mut arguments = lists.flat_map(Node::items).chain(
            container
                .node
                .items_at("env")
                .filter_map(|variable| variable.get("value")),
        );
        if class.contains('.') && arguments.any(|argument| argument.text().contains(class)) {
            return Some(Confidence::Certain);
        }
        let image = container.node.text_or_empty("image");
        likely |= words.iter().any(|word| image.contains(word));
    }
    likely.then_some(Confidence::Likely)
}
