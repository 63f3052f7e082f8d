//! Monitors and rules that no Prometheus selects.

use rustc_hash::FxHashMap;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::graph::may_share_namespace;
use seaworthy_model::{ChartRelease, Object, ObjectSet, Selector, WorkloadRole};
use seaworthy_yaml::Node;

use super::monitors::GROUP;

/// The selectable kinds, with the prefix of their selector fields.
const KINDS: &[(&str, &str)] = &[
    ("ServiceMonitor", "serviceMonitor"),
    ("PodMonitor", "podMonitor"),
    ("Probe", "probe"),
    ("ScrapeConfig", "scrapeConfig"),
    ("PrometheusRule", "rule"),
];

/// Kinds that select.
const SELECTING: &[&str] = &["Prometheus", "PrometheusAgent", "ThanosRuler"];

/// Maximum number of selecting objects, to bound the work on hostile input.
const MAX_ITEMS: usize = 32;

pub(crate) fn check(context: &SetContext) {
    let objects = || {
        context
            .indexed()
            .filter(|(_, object)| object.group() == GROUP)
    };
    let selecting: Vec<_> = objects()
        .filter(|(_, object)| SELECTING.contains(&&*object.kind))
        .take(MAX_ITEMS)
        .collect();
    // Other agents also read monitors, with their own selectors.
    let has_others = [WorkloadRole::TelemetryAgent, WorkloadRole::MetricsAgent]
        .into_iter()
        .any(|role| {
            context.graph().with_role(role).any(|index| {
                context.objects[index].group() != GROUP && !is_exporter(context, index)
            })
        });
    // So does the Prometheus of a chart that is not rendered.
    let is_rendered = |index| {
        context.appliers.iter().any(|(source, owner)| {
            *owner == index && selecting.iter().any(|(_, it)| it.source == *source)
        })
    };
    let stacks = context.indexed().filter(|(_, object)| {
        ChartRelease::of(object).is_some_and(|release| release.chart == "kube-prometheus-stack")
    });
    let has_others = has_others || stacks.take(MAX_ITEMS).any(|(index, _)| !is_rendered(index));
    let is_patched = |index: usize| context.graph().is_patched_at(index);
    if selecting.is_empty() || has_others || selecting.iter().any(|(index, _)| is_patched(*index)) {
        return;
    }
    let namespaces = NamespaceLabels::of(context);

    for (index, object) in objects() {
        let Some((_, field)) = KINDS.iter().find(|(kind, _)| *kind == object.kind) else {
            continue;
        };
        let labels = object.root.at("/metadata/labels");

        if is_patched(index)
            || labels.is_some_and(|labels| placeholder::is_placeholder(labels.raw()))
        {
            continue;
        }
        let mut choices = selecting
            .iter()
            .filter_map(|(_, by)| PrometheusSelectors::of(by, field, &object.kind));
        if choices.any(|choice| choice.takes(object, labels, &namespaces)) {
            continue;
        }
        evaluate(context, index, object, field, &selecting);
    }
}

/// node-exporter only exposes metrics and is not an agent.
fn is_exporter(set: &ObjectSet, index: usize) -> bool {
    set.objects[index].name.contains("exporter")
}

fn evaluate<'t>(
    context: &SetContext<'_, 't>,
    index: usize,
    object: &Object<'t>,
    field: &str,
    selecting: &[(usize, &Object<'t>)],
) -> Option<()> {
    let end = context.name_of(index);
    let (at, first) = selecting
        .iter()
        .find(|(_, by)| by.kind == "Prometheus")
        .or_else(|| selecting.first())?;
    let key = format!("{field}Selector");
    let selector = first.root.get("spec").and_then(|spec| spec.get(&key));
    let (node, text) = match selector {
        Some(node) => (Anchor::Key(node), "selector does not match".to_owned()),
        None => (
            Anchor::Value(context.name_of(*at).node),
            format!("`{key}` is not set"),
        ),
    };
    let message = format!("{object} is not selected by any Prometheus");
    context
        .report((index, end.node), message)
        .label((*at, node), text);
    Some(())
}

/// The selectors of one Prometheus for one kind.
struct PrometheusSelectors<'s, 't> {
    by: &'s Object<'t>,
    selector: Option<Selector<'t>>,
    /// `None` for its own namespace alone.
    namespaces: Option<Selector<'t>>,
    is_unknown: bool,
}

impl<'s, 't> PrometheusSelectors<'s, 't> {
    fn of(by: &'s Object<'t>, field: &str, kind: &str) -> Option<Self> {
        if by.kind == "ThanosRuler" && kind != "PrometheusRule" {
            return None;
        }
        let spec = by.root.get("spec");
        let get = |suffix: &str| spec.and_then(|spec| spec.get(&format!("{field}{suffix}")));
        let selector = get("Selector");
        let namespaces = get("NamespaceSelector");
        let is_unknown =
            |node: Option<Node>| node.is_some_and(|node| placeholder::is_placeholder(node.raw()));
        Some(Self {
            by,
            selector: Selector::new(selector),
            namespaces: Selector::new(namespaces),
            is_unknown: is_unknown(selector) || is_unknown(namespaces),
        })
    }

    fn takes(&self, object: &Object, labels: Option<Node>, namespaces: &NamespaceLabels) -> bool {
        if self.is_unknown {
            return true;
        }
        let Some(selector) = &self.selector else {
            return false;
        };
        let own = object.namespace.as_deref();
        let is_near = match &self.namespaces {
            None => may_share_namespace(own, self.by.namespace.as_deref()),
            Some(chosen) => namespaces.may_be_chosen(chosen, own),
        };
        is_near && selector.matches(|key| labels.and_then(|labels| labels.get(key)).map(Node::text))
    }
}

/// The labels of the namespaces of a set.
struct NamespaceLabels<'t>(FxHashMap<String, Option<Node<'t>>>);

/// The label that every namespace has: its name.
const NAME: &str = "kubernetes.io/metadata.name";

impl<'t> NamespaceLabels<'t> {
    fn of(set: &ObjectSet<'t>) -> Self {
        let objects = set
            .objects
            .iter()
            .filter(|object| object.is("", "Namespace"));
        Self(
            objects
                .map(|object| {
                    (
                        object.name.clone().into_owned(),
                        object.root.at("/metadata/labels"),
                    )
                })
                .collect(),
        )
    }

    /// Whether a selector might match a namespace, given its known labels.
    fn may_be_chosen(&self, selector: &Selector, namespace: Option<&str>) -> bool {
        let Some(namespace) = namespace else {
            return true;
        };
        let known = self.0.get(namespace);
        if known.is_none() && !selector.uses_only(NAME) {
            return true;
        }
        selector.matches(|key| match key {
            NAME => Some(namespace.to_owned().into()),
            _ => known
                .copied()
                .flatten()
                .and_then(|labels| labels.get(key))
                .map(Node::text),
        })
    }
}
