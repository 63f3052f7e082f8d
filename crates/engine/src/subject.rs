//! Lists the targets of a set.

use std::borrow::Cow;
use std::iter;

use rustc_hash::FxHashSet;
use seaworthy_base::finding::Violation;
use seaworthy_base::span::SourceId;
use seaworthy_model::{Component, Container, Object, ObjectSet, Setting, Workload};
use seaworthy_yaml::{Document, Node};

use super::place::{Frame, Place as _};
use super::{Anchor, Target};

/// A target with its set, object and workload.
#[derive(Clone, Copy, Debug)]
pub struct Subject<'s, 't> {
    /// The set.
    pub set: &'s ObjectSet<'t>,
    /// The text.
    pub source: SourceId,
    /// The target itself.
    pub node: Node<'t>,
    /// The document, for a document target.
    pub document: Option<&'s Document<'t>>,
    /// The object and its index in the set.
    pub object: Option<(usize, &'s Object<'t>)>,
    /// The workload, for a target in one.
    pub workload: Option<Workload<'s, 't>>,
    /// The container, for a container target.
    pub container: Option<Container<'t>>,
    /// The component, for a component target.
    pub component: Option<&'s Component<'t>>,
    target: Target,
}

/// Calls `visit` with every target of the set, in the order of its objects.
pub fn for_each_subject<'s, 't>(set: &'s ObjectSet<'t>, mut visit: impl FnMut(&Subject<'s, 't>)) {
    for (source, document) in &set.documents {
        let Some(node) = document.root() else {
            continue;
        };
        visit(&Subject {
            set,
            source: *source,
            node,
            document: Some(document),
            object: None,
            workload: None,
            container: None,
            component: None,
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
            target: Target::Object,
        };
        visit(&subject);
        for rule in rbac_rules(object) {
            visit(&Subject {
                target: Target::RbacRule,
                node: rule,
                ..subject
            });
        }
        for workload in set.workloads_at(index) {
            let subject = Subject {
                workload: Some(workload),
                ..subject
            };
            in_workload(subject, workload, &mut seen, &mut visit);
        }
    }
    components(set, &mut visit);
}

fn components<'s, 't>(set: &'s ObjectSet<'t>, visit: &mut impl FnMut(&Subject<'s, 't>)) {
    let Some(views) = set.component_views else {
        return;
    };
    for component in set.components() {
        let Some(node) = views.root(component) else {
            continue;
        };
        let object = component.object;
        visit(&Subject {
            set,
            source: component.source,
            node,
            document: None,
            object: object.and_then(|index| Some((index, set.objects.get(index)?))),
            workload: object.and_then(|index| set.workload(index)),
            container: None,
            component: Some(component),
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

/// The visited pods and containers. Aliases can repeat one thousands of times, always with the same findings.
type Seen = FxHashSet<(SourceId, u32)>;

fn in_workload<'s, 't>(
    object: Subject<'s, 't>,
    workload: Workload<'s, 't>,
    seen: &mut Seen,
    visit: &mut impl FnMut(&Subject<'s, 't>),
) {
    visit(&Subject {
        target: Target::Workload,
        ..object
    });
    if !seen.insert((object.source, workload.pod.spec.id())) {
        return;
    }
    visit(&Subject {
        target: Target::Pod,
        node: workload.pod.spec,
        ..object
    });
    for container in workload.pod.containers() {
        if seen.insert((object.source, container.node.id())) {
            visit(&Subject {
                target: Target::Container,
                node: container.node,
                container: Some(container),
                ..object
            });
        }
    }
}

impl<'s, 't> Subject<'s, 't> {
    /// The kind of target.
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
            // A Knative container needs no name.
            (Some(container), Some((_, object))) if container.name().is_empty() => {
                object.name.clone()
            }
            (Some(container), _) => container.name(),
            (None, Some((_, object))) => object.name.clone(),
            (None, None) => Cow::Borrowed(""),
        }
    }

    /// The pod's security context that a container inherits, unless it is empty.
    pub(super) fn inherited(&self) -> Option<Node<'t>> {
        self.container?;
        let context = self.workload?.pod.spec.get("securityContext");
        context.filter(|context| !context.is_empty())
    }

    /// Indents the YAML of a help text, which starts on its second line, like the target's keys.
    #[must_use]
    pub fn indented(&self, help: &str) -> String {
        let Some((words, yaml)) = help.trim_end().split_once('\n') else {
            return help.trim_end().to_owned();
        };
        let first = self.node.entries_written().next().and_then(Node::key);
        let start = first.map_or(0, |key| key.span().start as usize);
        let before = self.node.source_text().get(..start).unwrap_or_default();
        let line = before
            .chars()
            .rev()
            .take_while(|c| !matches!(c, '\n' | '\r'));
        let is_block = self.node.style() == seaworthy_yaml::Style::Block;
        let indent = if is_block { line.count() } else { 0 };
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
        let frame = Frame {
            objects: &self.set.objects,
            object: self.object.map(|(index, _)| index),
            source: self.source,
        };
        Violation {
            container: container.map(Cow::into_owned),
            ..self
                .source_anchor(mark)
                .locate(frame)
                .violation(message.into())
        }
    }

    /// The setting that a node of a component's view represents.
    pub(super) fn setting(&self, node: Node<'_>) -> Option<&'s Setting<'t>> {
        self.component?.setting(&node.key_text()?)
    }

    /// Maps an anchor in a component's view to the place where it is written.
    fn source_anchor<'f>(&self, mark: Anchor<'f, 't>) -> Anchor<'f, 't> {
        let Some(component) = self.component else {
            return mark;
        };
        match mark {
            Anchor::Missing { field, .. } => Anchor::Missing {
                parent: component.place,
                field,
            },
            _ => match self.setting(mark.node()) {
                Some(setting) => Anchor::at_setting(setting),
                None => Anchor::Value(component.place),
            },
        }
    }
}
