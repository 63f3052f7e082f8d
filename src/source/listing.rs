//! What kustomizations list, and what becomes of it before it is applied.

use std::sync::Arc;

use super::change::Change;
use crate::span::SourceId;

/// A kustomization that a run has met.
#[derive(Clone, Debug)]
pub struct Listing {
    /// Its folder, as in [`super::Source::path`].
    pub path: Arc<str>,
    /// Whether no other one includes it.
    pub is_root: bool,
    /// Whether it changes what includes it, too.
    pub is_component: bool,
    /// What it changes of single objects among all that it leads to.
    pub changes: Arc<[Change]>,
    /// What it does to all that it lists.
    pub treatment: Transform,
    /// The files that it lists itself.
    pub sources: Vec<SourceId>,
    /// The values of charts that it makes ConfigMaps of.
    pub generated: Vec<Generated>,
    /// The kustomizations that it includes, by their place in [`super::Discovery::kustomizations`].
    pub includes: Vec<usize>,
}

/// A file with values of a chart that a kustomization makes a ConfigMap of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Generated {
    /// The ConfigMap, without the hash that kustomize appends.
    pub name: Arc<str>,
    /// Its namespace, where one is known.
    pub namespace: Option<Arc<str>>,
    /// The key that holds the file.
    pub key: Arc<str>,
    /// The file.
    pub source: SourceId,
}

/// What becomes of the objects of a file before they are applied. The default is nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Transform {
    /// Where they are put.
    pub namespace: Destination,
    /// Whether something changes them, or adds others, that nobody has built.
    pub is_changed: bool,
}

/// The namespace that objects are put into.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Destination {
    /// The one that they name.
    #[default]
    Own,
    /// This one, where they name none.
    Default(Arc<str>),
    /// This one, whatever they name.
    Always(Arc<str>),
    /// Several: the file is applied more than once.
    Several,
}

impl Transform {
    /// The namespace that an object ends up in which names this one; nothing where that is not known.
    #[must_use]
    pub fn place(&self, own: Option<Arc<str>>) -> Option<Arc<str>> {
        match &self.namespace {
            Destination::Own => own,
            Destination::Default(name) => own.or_else(|| Some(name.clone())),
            Destination::Always(name) => Some(name.clone()),
            Destination::Several => None,
        }
    }

    /// What becomes of objects that are first treated so, and then by what includes them.
    #[must_use]
    pub fn within(&self, outer: &Self) -> Self {
        let namespace = match (&outer.namespace, &self.namespace) {
            (Destination::Own, own) | (Destination::Default(_), own @ Destination::Always(_)) => {
                own
            }
            (outer, _) => outer,
        };
        Self {
            namespace: namespace.clone(),
            is_changed: self.is_changed || outer.is_changed,
        }
    }

    /// What is known of objects that are treated in both ways, each for a place of its own.
    #[must_use]
    pub fn or(&self, other: &Self) -> Self {
        let namespace = if self.namespace == other.namespace {
            self.namespace.clone()
        } else {
            Destination::Several
        };
        Self {
            namespace,
            is_changed: self.is_changed || other.is_changed,
        }
    }
}
