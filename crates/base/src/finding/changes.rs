//! What a change does to the cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::ObjectName;

/// The effects of a change on the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Changes {
    /// The affected objects, by the directory or cluster that names their file set.
    pub sets: BTreeMap<Arc<str>, Vec<ObjectChange>>,
    /// The renderings and files whose inputs changed, but whose objects are not all known.
    pub unknown: BTreeSet<Arc<str>>,
    /// The renderings that could not be built before the change, so that their findings cannot be compared.
    pub not_compared: BTreeSet<Arc<str>>,
    /// Whether anything in the project could not be rendered.
    pub has_gaps: bool,
}

/// The effect of a change on one object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectChange {
    /// The kind of effect.
    pub action: Action,
    /// The object.
    pub object: ObjectName,
    /// The fields that differ, those with values first.
    pub fields: Vec<FieldChange>,
    /// Whether it is a Flux or Argo CD object that deploys others.
    pub is_deployer: bool,
    /// Whether it deploys objects that could not be rendered.
    pub has_unknown_output: bool,
}

/// The kinds of effect on an object, the most dangerous first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The API server refuses its update.
    Refused,
    /// It is no longer in the output.
    Deleted,
    /// It is deleted and created again.
    Replaced,
    /// It is no longer in the output, but Flux or Argo CD leaves it in the cluster.
    Orphaned,
    /// It is updated in place.
    Changed,
    /// It is new.
    Created,
}

/// A field that differs. A value is `None` if it is absent or might be secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldChange {
    /// Its path with dots, or `image` for the image of a container.
    pub path: String,
    /// Its value before the change.
    pub old: Option<String>,
    /// Its value after the change.
    pub new: Option<String>,
}
