//! Groups objects by release.

use seaworthy_model::ObjectSet;

/// The identity of a release.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum ReleaseIdentity {
    /// A namespace, and the release's name as a label.
    Named(String, String),
    /// A standalone object.
    Alone(usize),
}

/// The recommended and the legacy release label.
const LABELS: &[&str] = &["app.kubernetes.io/instance", "release"];

/// Returns the release of the object at this index.
pub(super) fn key(set: &ObjectSet, index: usize) -> ReleaseIdentity {
    let object = &set.objects[index];
    let labels = object.root.at("/metadata/labels");
    let name = LABELS.iter().find_map(|label| labels?.get(label));
    match name {
        Some(name) => {
            let namespace = object.namespace.clone().unwrap_or_default();
            ReleaseIdentity::Named(namespace.into_owned(), name.text().into_owned())
        }
        None => ReleaseIdentity::Alone(index),
    }
}
