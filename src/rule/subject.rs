//! What a rule is asked about.

use std::borrow::Cow;
use std::iter;

use rustc_hash::FxHashSet;

use super::{Anchor, Params, Target};
use crate::finding::{Confidence, Label, Violation};
use crate::manifest::{Component, Container, Object, ObjectSet, Origin, Setting, Workload};
use crate::span::{Location, SourceId};
use crate::yaml::{Document, Node};

/// One target, and everything it stands in.
#[derive(Clone, Copy, Debug)]
pub struct Subject<'s, 't> {
    /// The set.
    pub set: &'s ObjectSet<'t>,
    /// The text.
    pub source: SourceId,
    /// The target itself.
    pub node: Node<'t>,
    /// The document, for a document target.
    pub document: Option<Document<'t>>,
    /// The object, and where it stands in the set.
    pub object: Option<(usize, &'s Object<'t>)>,
    /// The workload, for a target in one.
    pub workload: Option<Workload<'s, 't>>,
    /// The container, for a container target.
    pub container: Option<Container<'t>>,
    /// The component, for a component target.
    pub component: Option<&'s Component<'t>>,
    /// What the user may set of the rule that asks.
    pub params: Params<'s>,
    target: Target,
}

/// Calls `ask` with every target of the set, in the order of its objects.
pub fn for_each_subject<'s, 't>(set: &'s ObjectSet<'t>, mut ask: impl FnMut(&Subject<'s, 't>)) {
    for (source, document) in &set.documents {
        let Some(node) = document.root() else {
            continue;
        };
        ask(&Subject {
            set,
            source: *source,
            node,
            document: Some(*document),
            object: None,
            workload: None,
            container: None,
            component: None,
            params: Params::default(),
            target: Target::Document,
        });
    }
    let mut seen = FxHashSet::default();
    for (index, object) in set.objects.iter().enumerate() {
        let subject = Subject {
            set,
            source: object.source,
            node: object.root,
            document: None,
            object: Some((index, object)),
            workload: set.workload(index),
            container: None,
            component: None,
            params: Params::default(),
            target: Target::Object,
        };
        ask(&subject);
        for rule in rbac_rules(object) {
            ask(&Subject {
                target: Target::RbacRule,
                node: rule,
                ..subject
            });
        }
        if let Some(workload) = subject.workload {
            in_workload(subject, workload, &mut seen, &mut ask);
        }
    }
    components(set, &mut ask);
}

fn components<'s, 't>(set: &'s ObjectSet<'t>, ask: &mut impl FnMut(&Subject<'s, 't>)) {
    let Some(views) = set.component_views else {
        return;
    };
    for component in set.components() {
        let Some(node) = views.root(component) else {
            continue;
        };
        let object = component.object;
        ask(&Subject {
            set,
            source: component.source,
            node,
            document: None,
            object: object.and_then(|index| Some((index, set.objects.get(index)?))),
            workload: object.and_then(|index| set.workload(index)),
            container: None,
            component: Some(component),
            params: Params::default(),
            target: Target::Component,
        });
    }
}

/// The rules of a role.
fn rbac_rules<'t>(object: &Object<'t>) -> impl Iterator<Item = Node<'t>> {
    let is_role = object.group() == "rbac.authorization.k8s.io"
        && matches!(&*object.kind, "Role" | "ClusterRole");
    let rules = is_role.then(|| object.root.get("rules")).flatten();
    rules.into_iter().flat_map(Node::items)
}

/// Pods and containers that have been asked about, by source and node: through aliases one of them can stand in thousands
/// of places, and would be found wanting at the same bytes in each.
type Seen = FxHashSet<(SourceId, u32)>;

fn in_workload<'s, 't>(
    object: Subject<'s, 't>,
    workload: Workload<'s, 't>,
    seen: &mut Seen,
    ask: &mut impl FnMut(&Subject<'s, 't>),
) {
    ask(&Subject {
        target: Target::Workload,
        ..object
    });
    if !seen.insert((object.source, workload.pod.spec.id())) {
        return;
    }
    ask(&Subject {
        target: Target::Pod,
        node: workload.pod.spec,
        ..object
    });
    for container in workload.pod.containers() {
        if seen.insert((object.source, container.node.id())) {
            ask(&Subject {
                target: Target::Container,
                node: container.node,
                container: Some(container),
                ..object
            });
        }
    }
}

impl<'s, 't> Subject<'s, 't> {
    /// What kind of target it is.
    #[must_use]
    pub fn target(&self) -> Target {
        self.target
    }

    /// The target's name: the component's or the container's, else the object's.
    #[must_use]
    pub fn name(&self) -> Cow<'t, str> {
        if let Some(component) = self.component {
            return component.program.name().into();
        }
        match (&self.container, self.object) {
            (Some(container), _) => container.name(),
            (None, Some((_, object))) => object.name.clone(),
            (None, None) => Cow::Borrowed(""),
        }
    }

    /// The pod's security context, of which a container inherits what it does not say itself. Of an empty one there is nothing to inherit.
    pub(super) fn inherited(&self) -> Option<Node<'t>> {
        self.container?;
        let context = self.workload?.pod.spec.get("securityContext");
        context.filter(|context| !context.is_empty())
    }

    /// A help text whose YAML, all lines but the first, is indented as the target's own keys are.
    #[must_use]
    pub fn indented(&self, help: &str) -> String {
        let Some((words, yaml)) = help.trim_end().split_once('\n') else {
            return help.trim_end().to_owned();
        };
        let first = self.node.entries_written().next().and_then(Node::key);
        let start = first.map_or(0, |key| key.span().start as usize);
        let before = self.node.source_text().get(..start).unwrap_or_default();
        let column = before
            .chars()
            .rev()
            .take_while(|c| !matches!(c, '\n' | '\r'))
            .count();
        let is_block = self.node.style() == crate::yaml::Style::Block;
        let indent = if is_block { column } else { 0 };
        let mut indented = words.to_owned();
        for line in yaml.lines() {
            indented.push('\n');
            indented.extend(iter::repeat_n(' ', indent));
            indented.push_str(line);
        }
        indented
    }

    /// A violation at a place of the target: certain, without a case, with the rule's own severity and help.
    #[must_use]
    pub fn violation(&self, mark: Anchor<'_, 't>, message: impl Into<String>) -> Violation {
        let container = self.container.map(|container| container.name());
        let container = container.or_else(|| {
            self.component
                .and_then(|component| component.container.clone())
        });
        Violation {
            object: self.object.map(|(index, _)| index),
            container: container.map(Cow::into_owned),
            ..of_mark(self.origin(mark), mark, message)
        }
    }

    /// The setting of a component that a node of its view stands for.
    pub(super) fn setting(&self, node: Node<'_>) -> Option<&'s Setting<'t>> {
        self.component?.setting(&node.key_text()?)
    }

    /// What a mark in the view of a component stands for.
    fn written<'f>(&self, mark: Anchor<'f, 't>) -> Anchor<'f, 't> {
        let Some(component) = self.component else {
            return mark;
        };
        match mark {
            Anchor::Missing { field, .. } => Anchor::Missing {
                parent: component.place,
                field,
            },
            _ => match self.setting(mark.node()) {
                Some(setting) => Anchor::of_setting(setting),
                None => Anchor::Value(component.place),
            },
        }
    }

    /// A second place of a violation, with a word about it.
    #[must_use]
    pub fn label(&self, mark: Anchor<'_, 't>, message: impl Into<String>) -> Label {
        Label {
            location: self.location(mark),
            message: message.into(),
        }
    }

    /// The place of a mark.
    #[must_use]
    pub fn location(&self, mark: Anchor<'_, 't>) -> Location {
        self.origin(mark).location
    }

    fn origin(&self, mark: Anchor<'_, 't>) -> Origin {
        let mark = self.written(mark);
        match self.object {
            Some((_, object)) => origin_in(object, mark),
            None => Origin {
                location: Location {
                    source: self.source,
                    span: mark.span(),
                },
                node: mark.node().id(),
            },
        }
    }
}

/// A violation about no object: certain, without a case, with the rule's own severity and help.
#[must_use]
pub fn violation_at(location: Location, message: impl Into<String>) -> Violation {
    Violation {
        location,
        node: None,
        missing: None,
        object: None,
        container: None,
        case: None,
        message: message.into(),
        help: None,
        labels: Vec::new(),
        hops: 0,
        fix: None,
        confidence: Confidence::Certain,
        severity: None,
        absent: None,
    }
}

/// A violation at a place of the set's object at `index`, for rules that are asked about a whole set.
#[must_use]
pub fn violation_in<'t>(
    set: &ObjectSet<'t>,
    index: usize,
    mark: Anchor<'_, 't>,
    message: impl Into<String>,
) -> Violation {
    Violation {
        object: Some(index),
        ..of_mark(origin_in(&set.objects[index], mark), mark, message)
    }
}

/// Where a mark in an object is written.
#[must_use]
pub fn origin_in<'t>(object: &Object<'t>, mark: Anchor<'_, 't>) -> Origin {
    object.origin(mark.node(), mark.span())
}

fn of_mark(origin: Origin, mark: Anchor<'_, '_>, message: impl Into<String>) -> Violation {
    let missing = match mark {
        Anchor::Missing { field, .. } => Some(field.to_owned()),
        _ => None,
    };
    Violation {
        node: Some(origin.node),
        missing,
        ..violation_at(origin.location, message)
    }
}

/// A violation that is a case of its rule.
#[must_use]
pub fn of_case(case: &str, violation: Violation) -> Violation {
    Violation {
        case: Some(case.into()),
        ..violation
    }
}

/// A second place of a violation, in the set's object at `index`.
#[must_use]
pub fn label_in<'t>(
    set: &ObjectSet<'t>,
    index: usize,
    mark: Anchor<'_, 't>,
    message: impl Into<String>,
) -> Label {
    label_of(&set.objects[index], mark, message)
}

/// As [`label_in`], of an object that is at hand.
pub fn label_of<'t>(
    object: &Object<'t>,
    mark: Anchor<'_, 't>,
    message: impl Into<String>,
) -> Label {
    Label {
        location: origin_in(object, mark).location,
        message: message.into(),
    }
}

/// A second place of a violation: the name of the set's object at `index`.
#[must_use]
pub fn label_at_name(set: &ObjectSet<'_>, index: usize, message: impl Into<String>) -> Label {
    let name = set.graph().name_of(index).node;
    label_in(set, index, Anchor::Value(name), message)
}
