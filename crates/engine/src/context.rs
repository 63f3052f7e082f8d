//! The contexts of coded rules. Each has the target to check, and methods to report.
//!
//! The `target` in a rule's file decides which context its function gets. Each context dereferences to the wider one, so a
//! container rule can use `context.pod`, `context.object` and `context.graph()`:
//!
//! | `target` | context |
//! |---|---|
//! | `container` | [`ContainerContext`] |
//! | `pod`, `workload` | [`WorkloadContext`] |
//! | `object`, `rbac-rule` | [`ObjectContext`] |
//! | `document` | [`DocumentContext`] |
//! | none | [`SetContext`] |

use std::borrow::Cow;
use std::ops::Deref;

use rustc_hash::FxHashSet;
use seaworthy_base::finding::Label;
use seaworthy_base::span::{Location, SourceId};
use seaworthy_model::graph::End;
use seaworthy_model::{Container, Object, ObjectSet, PodSpec, Workload};
use seaworthy_yaml::{Document, Node};

use super::place::{Frame, Place, ResolvedPlace, SetPlace};
use super::violation_builder::Sink;
use super::{Params, Subject, ViolationBuilder};

/// The context of a rule that checks a whole set at once.
#[derive(Clone, Copy, Debug)]
pub struct SetContext<'s, 't> {
    /// The objects that are applied together.
    pub set: &'s ObjectSet<'t>,
    /// The rule's parameters.
    pub params: Params<'s>,
    pub(super) disabled_cases: &'s [&'s str],
    pub(super) sink: &'s Sink,
}

/// The context of a rule that checks a YAML document.
#[derive(Clone, Copy, Debug)]
pub struct DocumentContext<'s, 't> {
    /// The target: the root of the document or object, the pod's `spec`, the container, or the RBAC rule.
    pub node: Node<'t>,
    /// The text that contains it.
    pub source: SourceId,
    /// The document, if it is the target.
    pub document: Option<&'s Document<'t>>,
    in_object: Option<usize>,
    in_container: Option<Container<'t>>,
    outer: SetContext<'s, 't>,
}

/// The context of a rule that checks a Kubernetes object.
#[derive(Clone, Copy, Debug)]
pub struct ObjectContext<'s, 't> {
    /// The object.
    pub object: &'s Object<'t>,
    /// Its index in the set.
    pub index: usize,
    outer: DocumentContext<'s, 't>,
}

/// The context of a rule that checks a workload or its pod.
#[derive(Clone, Copy, Debug)]
pub struct WorkloadContext<'s, 't> {
    /// The workload.
    pub workload: Workload<'s, 't>,
    /// The pod that it starts.
    pub pod: &'s PodSpec<'t>,
    outer: ObjectContext<'s, 't>,
}

/// The context of a rule that checks a container.
#[derive(Clone, Copy, Debug)]
pub struct ContainerContext<'s, 't> {
    /// The container. It displays as ``container `app` `` or ``init container `setup` ``.
    pub container: Container<'t>,
    outer: WorkloadContext<'s, 't>,
}

impl<'s, 't> SetContext<'s, 't> {
    /// Reports a violation, usually at `(index of the object, node)`.
    pub fn report(&self, place: impl SetPlace, message: impl Into<String>) -> ViolationBuilder<'s> {
        self.emit(place.locate_in(&self.set.objects), message.into())
    }

    /// Whether a case of the rule is enabled. Use it only to skip costly work: violations of disabled cases are dropped anyway.
    #[must_use]
    pub fn is_enabled(&self, case: &str) -> bool {
        !self.disabled_cases.contains(&case)
    }

    /// Runs `check` and returns what it reported, so that the caller can add details to each.
    pub fn reported_by<T>(&self, check: impl FnOnce() -> T) -> Vec<ViolationBuilder<'s>> {
        let first = self.sink.len();
        check();
        (first..self.sink.len())
            .map(|id| ViolationBuilder::new(self.sink, id, &self.set.objects))
            .collect()
    }

    /// The place of the name of the object at `index`.
    #[must_use]
    pub fn name_of(&self, index: usize) -> End<'t> {
        self.set.graph().name_of(index)
    }

    /// The context of the object at `index`, which must be in the set.
    #[must_use]
    pub fn object_at(&self, index: usize) -> ObjectContext<'s, 't> {
        let object = &self.set.objects[index];
        let outer = DocumentContext {
            node: object.root,
            source: object.source,
            document: None,
            in_object: Some(index),
            in_container: None,
            outer: *self,
        };
        ObjectContext {
            object,
            index,
            outer,
        }
    }

    /// The context of each object.
    pub fn each_object(&self) -> impl Iterator<Item = ObjectContext<'s, 't>> {
        (0..self.set.objects.len()).map(|index| self.object_at(index))
    }

    /// The context of each pod. A pod that several workloads share through a YAML alias comes once.
    pub fn each_pod(&self) -> impl Iterator<Item = WorkloadContext<'s, 't>> {
        let mut seen = FxHashSet::default();
        let workloads = (0..self.set.objects.len()).flat_map(|index| self.set.workloads_at(index));
        workloads.filter_map(move |workload| {
            let (pod, mut outer) = (workload.pod, self.object_at(workload.index));
            outer.outer.node = pod.spec;
            seen.insert((outer.source, pod.spec.id()))
                .then_some(WorkloadContext {
                    workload,
                    pod,
                    outer,
                })
        })
    }

    fn emit(&self, place: ResolvedPlace, message: String) -> ViolationBuilder<'s> {
        let id = self.sink.push(place.violation(message));
        ViolationBuilder::new(self.sink, id, &self.set.objects)
    }
}

impl<'s, 't> DocumentContext<'s, 't> {
    /// Reports a violation at a node or an [`Anchor`](super::Anchor) of the target, or at a place in another object.
    pub fn report(&self, place: impl Place, message: impl Into<String>) -> ViolationBuilder<'s> {
        let place = place.locate(self.frame());
        let container = self.in_container.filter(|_| place.object == self.in_object);
        self.emit(place, message.into()).container(container)
    }

    /// A label for [`ViolationBuilder::labels`].
    #[must_use]
    pub fn label(&self, place: impl Place, message: impl Into<String>) -> Label {
        Label {
            location: self.location(place),
            message: message.into(),
        }
    }

    /// The text and the bytes of a place.
    #[must_use]
    pub fn location(&self, place: impl Place) -> Location {
        place.locate(self.frame()).location
    }

    fn frame(&self) -> Frame<'s> {
        Frame {
            objects: &self.set.objects,
            object: self.in_object,
            source: self.source,
        }
    }
}

impl<'s, 't> ObjectContext<'s, 't> {
    /// The name of the container if the target is one, otherwise of the object.
    #[must_use]
    pub fn name(&self) -> Cow<'t, str> {
        self.in_container
            .map_or_else(|| self.object.name.clone(), |container| container.name())
    }

    /// The annotations of the object, then those of its pod template.
    pub fn annotations(&self) -> impl Iterator<Item = Node<'t>> {
        let own = self.object.root.get("metadata");
        let pod = self.as_workload().and_then(|it| it.pod.metadata);
        // For a Pod, both are the same node.
        let pod = pod.filter(|pod| own.is_none_or(|own| own.id() != pod.id()));
        own.into_iter()
            .chain(pod)
            .flat_map(|it| it.entries_at("annotations"))
    }

    /// The object as a workload, if it starts pods.
    #[must_use]
    pub fn as_workload(&self) -> Option<Workload<'s, 't>> {
        self.set.workload(self.index)
    }
}

/// The function of a coded rule, by the context that it takes.
#[derive(Clone, Copy, Debug)]
pub enum Check {
    /// Called once per set.
    Set(fn(&SetContext)),
    /// Called for each document.
    Document(fn(&DocumentContext)),
    /// Called for each object or RBAC rule.
    Object(fn(&ObjectContext)),
    /// Called for each workload or pod.
    Workload(fn(&WorkloadContext)),
    /// Called for each container.
    Container(fn(&ContainerContext)),
}

impl Check {
    /// Calls the function. Returns `None` if the subject is not what the function takes.
    pub(super) fn call<'s, 't>(
        self,
        outer: SetContext<'s, 't>,
        subject: &Subject<'s, 't>,
    ) -> Option<()> {
        let document = || DocumentContext {
            node: subject.node,
            source: subject.source,
            document: subject.document,
            in_object: subject.object.map(|(index, _)| index),
            in_container: subject.container,
            outer,
        };
        let object = || {
            let ((index, object), outer) = (subject.object?, document());
            Some(ObjectContext {
                object,
                index,
                outer,
            })
        };
        let workload = || {
            let (workload, outer) = (subject.workload?, object()?);
            Some(WorkloadContext {
                workload,
                pod: workload.pod,
                outer,
            })
        };
        match self {
            Self::Set(_) => return None,
            Self::Document(check) => check(&document()),
            Self::Object(check) => check(&object()?),
            Self::Workload(check) => check(&workload()?),
            Self::Container(check) => check(&ContainerContext {
                container: subject.container?,
                outer: workload()?,
            }),
        }
        Some(())
    }
}

impl<'t> Deref for SetContext<'_, 't> {
    type Target = ObjectSet<'t>;

    fn deref(&self) -> &Self::Target {
        self.set
    }
}

macro_rules! extends {
    ($inner:ident: $outer:ident) => {
        impl<'s, 't> Deref for $inner<'s, 't> {
            type Target = $outer<'s, 't>;

            fn deref(&self) -> &Self::Target {
                &self.outer
            }
        }
    };
}

extends!(DocumentContext: SetContext);
extends!(ObjectContext: DocumentContext);
extends!(WorkloadContext: ObjectContext);
extends!(ContainerContext: WorkloadContext);
