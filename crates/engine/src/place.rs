//! The places at which a rule can report or put a label.

use seaworthy_base::finding::{Confidence, Label, Violation};
use seaworthy_base::span::{Location, SourceId};
use seaworthy_model::graph::End;
use seaworthy_model::{Component, NodeOrigin, Object, ObjectSet};
use seaworthy_yaml::Node;

use super::Anchor;

/// A [`Node`] or an [`Anchor`] of the current object, or any [`SetPlace`].
pub trait Place {
    /// Finds where the place is written.
    fn locate(self, frame: Frame) -> ResolvedPlace;
}

/// A place that names its object or text: `(index, node)`, `(index, anchor)`, an [`End`], a [`Site`] or a [`Location`].
pub trait SetPlace {
    /// Finds where the place is written, given the objects of its set.
    fn locate_in(self, objects: &[Object]) -> ResolvedPlace;
}

/// A place in an object, or in a document that is not an object.
#[derive(Clone, Copy, Debug)]
pub struct Site<'t> {
    /// The text that contains it.
    pub source: SourceId,
    /// The index of the object in its set.
    pub object: Option<usize>,
    /// The node to mark.
    pub mark: Anchor<'static, 't>,
}

/// The object or document in which a bare node is looked up.
#[derive(Clone, Copy, Debug)]
pub struct Frame<'s> {
    pub(super) objects: &'s [Object<'s>],
    pub(super) object: Option<usize>,
    pub(super) source: SourceId,
}

/// A place with its location in a file.
#[derive(Debug)]
pub struct ResolvedPlace {
    pub(super) location: Location,
    pub(super) object: Option<usize>,
    node: Option<u32>,
    missing: Option<String>,
}

/// A label in the object at `index`, for code that collects labels before anything is reported.
#[must_use]
pub fn label_in<'f, 't>(
    set: &ObjectSet,
    index: usize,
    anchor: impl Into<Anchor<'f, 't>>,
    message: impl Into<String>,
) -> Label {
    label_of(&set.objects[index], anchor, message)
}

/// Like [`label_in`], for an object without its index.
#[must_use]
pub fn label_of<'f, 't>(
    object: &Object,
    anchor: impl Into<Anchor<'f, 't>>,
    message: impl Into<String>,
) -> Label {
    Label {
        location: origin_in(object, anchor.into()).location,
        message: message.into(),
    }
}

/// Like [`label_in`], at the name of the object.
#[must_use]
pub fn label_at_name(set: &ObjectSet, index: usize, message: impl Into<String>) -> Label {
    label_in(set, index, set.graph().name_of(index).node, message)
}

/// Returns the location of an anchor in an object. The values of a Helm release can come from another file.
#[must_use]
pub fn origin_in(object: &Object, anchor: Anchor) -> NodeOrigin {
    object.origin(anchor.node(), anchor.span())
}

/// A violation that the linter itself reports, outside of any rule's function.
#[must_use]
pub fn violation_at(location: Location, message: impl Into<String>) -> Violation {
    location.locate_in(&[]).violation(message.into())
}

impl<'t> Site<'t> {
    /// A place in the object at this index, or with `None`, in a plain document.
    #[must_use]
    pub fn new(
        source: SourceId,
        object: Option<usize>,
        mark: impl Into<Anchor<'static, 't>>,
    ) -> Self {
        Self {
            source,
            object,
            mark: mark.into(),
        }
    }

    /// A place in a component's configuration.
    #[must_use]
    pub fn in_component(component: &Component, mark: Anchor<'static, 't>) -> Self {
        Self::new(component.source, component.object, mark)
    }

    /// A label at this place.
    #[must_use]
    pub fn label(&self, message: impl Into<String>) -> Label {
        let (source, span) = (self.source, self.mark.span());
        Label {
            location: Location { source, span },
            message: message.into(),
        }
    }
}

impl ResolvedPlace {
    /// A certain violation here, without a case, with the rule's severity and help.
    pub(super) fn violation(self, message: String) -> Violation {
        Violation {
            location: self.location,
            node: self.node,
            missing: self.missing,
            object: self.object,
            container: None,
            case: None,
            message,
            help: None,
            labels: Vec::new(),
            hops: 0,
            fix: None,
            confidence: Confidence::Certain,
            severity: None,
            absent: None,
        }
    }
}

impl Place for Anchor<'_, '_> {
    fn locate(self, frame: Frame) -> ResolvedPlace {
        let (source, span) = (frame.source, self.span());
        let origin = frame
            .object
            .map(|index| origin_in(&frame.objects[index], self));
        ResolvedPlace {
            location: origin.map_or(Location { source, span }, |origin| origin.location),
            object: frame.object,
            node: Some(origin.map_or(self.node().id(), |origin| origin.node)),
            missing: match self {
                Anchor::Missing { field, .. } => Some(field.to_owned()),
                _ => None,
            },
        }
    }
}

impl Place for Node<'_> {
    fn locate(self, frame: Frame) -> ResolvedPlace {
        Anchor::Value(self).locate(frame)
    }
}

impl<P: SetPlace> Place for P {
    fn locate(self, frame: Frame) -> ResolvedPlace {
        self.locate_in(frame.objects)
    }
}

impl<P: Place> SetPlace for (usize, P) {
    fn locate_in(self, objects: &[Object]) -> ResolvedPlace {
        self.1.locate(Frame {
            objects,
            object: Some(self.0),
            source: objects[self.0].source,
        })
    }
}

impl SetPlace for End<'_> {
    fn locate_in(self, objects: &[Object]) -> ResolvedPlace {
        (self.object, self.node).locate_in(objects)
    }
}

impl SetPlace for Site<'_> {
    fn locate_in(self, objects: &[Object]) -> ResolvedPlace {
        self.mark.locate(Frame {
            objects,
            object: self.object,
            source: self.source,
        })
    }
}

impl SetPlace for Location {
    fn locate_in(self, _: &[Object]) -> ResolvedPlace {
        ResolvedPlace {
            location: self,
            object: None,
            node: None,
            missing: None,
        }
    }
}
