//! Finds the image references of a set.

use std::borrow::Cow;

use seaworthy_yaml::{Kind, Node};

use super::{ChartRelease, Object, ObjectSet, Workload, image_of_values};

/// An image reference.
#[derive(Clone, Debug)]
pub struct Image<'t> {
    /// The index of its object in the set.
    pub object: usize,
    /// The container name; `None` for image volumes and custom resources.
    pub container: Option<Cow<'t, str>>,
    /// The scalar.
    pub node: Node<'t>,
    /// The text of the reference.
    pub text: Cow<'t, str>,
    /// Whether it must be on the node already (`imagePullPolicy: Never`).
    pub is_never_pulled: bool,
}

/// Returns the images of a set in object order: from containers, image volumes, image fields of custom resources, and `image` in
/// release values.
#[must_use]
pub fn images<'t>(set: &ObjectSet<'t>) -> Vec<Image<'t>> {
    let mut found = Vec::new();
    for (index, object) in set.indexed() {
        match set.workload(index) {
            Some(workload) => add_workload_images(workload, &mut found),
            None if !object.is_builtin() => add_custom_images(index, object, &mut found),
            None => {}
        }
    }
    found
}

/// The images of a set that its pods name.
#[must_use]
pub fn images_of_pods<'t>(set: &ObjectSet<'t>) -> Vec<Image<'t>> {
    let mut found = Vec::new();
    for workload in set.workloads() {
        add_workload_images(workload, &mut found);
    }
    found
}

fn add_workload_images<'t>(workload: Workload<'_, 't>, out: &mut Vec<Image<'t>>) {
    for container in workload.pod.containers() {
        let policy = container.node.text_at("imagePullPolicy");
        out.extend(container.image.map(|node| Image {
            object: workload.index,
            container: Some(container.name()),
            node,
            text: node.text(),
            is_never_pulled: policy.as_deref() == Some("Never"),
        }));
    }
    for image in workload
        .pod
        .volumes()
        .filter_map(|volume| volume.get("image"))
    {
        let policy = image.text_at("pullPolicy");
        out.extend(image.get("reference").map(|node| Image {
            object: workload.index,
            container: None,
            node,
            text: node.text(),
            is_never_pulled: policy.as_deref() == Some("Never"),
        }));
    }
}

/// The image fields of custom resources.
const KEYS: &[&str] = &["image", "imageName", "imageRepository"];

/// Aliases are skipped, because their targets are visited at the anchor.
fn add_custom_images<'t>(index: usize, object: &Object<'t>, out: &mut Vec<Image<'t>>) {
    let release = ChartRelease::of(object);
    let has_values = release.is_some();
    let roots = match release {
        Some(release) => release.values,
        None => object.root.get("spec"),
    };
    let mut pending: Vec<Node<'t>> = roots.into_iter().collect();
    let first = out.len();
    while let Some(node) = pending.pop() {
        if node.alias().is_some() {
            continue;
        }
        match node.kind() {
            Kind::Mapping if has_values && node.key_text().is_some_and(|key| key == "image") => {
                out.extend(image_of_values(node).map(|(node, text)| Image {
                    object: index,
                    container: None,
                    node,
                    text,
                    is_never_pulled: false,
                }));
            }
            Kind::Mapping => pending.extend(node.entries_written()),
            Kind::Sequence => pending.extend(node.items()),
            Kind::Scalar => {
                let is_image = node.key_text().is_some_and(|key| KEYS.contains(&&*key));
                out.extend(node.as_str().filter(|_| is_image).map(|text| Image {
                    object: index,
                    container: None,
                    node,
                    text,
                    is_never_pulled: false,
                }));
            }
        }
    }
    out[first..].sort_by_key(|image| image.node.span());
}
