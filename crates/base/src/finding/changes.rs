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
    /// The objects that only one side has, while the other side might have them in a part that is not rendered. By file set.
    pub withheld: BTreeMap<Arc<str>, BTreeSet<ObjectName>>,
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
    /// The Flux or Argo CD object that deploys it.
    pub deployer: Option<ObjectName>,
    /// For a chart without a release: the environment or values file that it is rendered with. Otherwise it is empty.
    pub variant: String,
    /// The lines that differ.
    pub diff: ObjectDiff,
}

/// The lines in which the two versions of an object differ.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ObjectDiff {
    /// The run makes no diffs, or the object is compared with its successor.
    #[default]
    Absent,
    /// At most chart labels, checksums and generated values differ.
    Empty,
    /// Its aliases or its depth exceed the budget.
    TooLarge,
    /// The hunks of a unified diff, with secrets masked.
    Hunks(String),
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
    /// Its text changes, but only in defaults, nulls or unknown fields, or it is never updated. Only a run with diffs lists it.
    Rewritten,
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
