//! Selectors that matched an object before the change and no longer do.

use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::graph::may_share_namespace;
use seaworthy_model::{Object, ObjectSet, Selector};
use seaworthy_yaml::Node;

/// Upper limit of the comparisons in one set, to bound the work on hostile input.
const MAX_COMPARISONS: usize = 2_000_000;

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let (change, mut left) = (context.change()?, MAX_COMPARISONS);
    let all: Vec<usize> = (0..context.objects.len()).collect();
    let updated: Vec<usize> = change.updates().iter().map(|update| update.index).collect();
    for (index, owner) in context.objects.iter().enumerate() {
        let Some(before) = change.old_index(index).map(|old| &change.old.objects[old]) else {
            continue;
        };
        let (old_selectors, new_selectors) = (selectors(before), selectors(owner));
        // The peers of a NetworkPolicy that was edited cannot be paired by their position.
        let count = if change.update(index).is_some() {
            1
        } else {
            new_selectors.len()
        };
        for (old, new) in old_selectors.into_iter().zip(new_selectors).take(count) {
            let is_edited = !old.is_equivalent(new);
            let candidates = if is_edited { &all } else { &updated };
            left = left.checked_sub(candidates.len())?;
            let matches = |&target: &usize| selects(context.set, owner, new, target);
            let matched = |&target: &usize| {
                change
                    .old_index(target)
                    .and_then(|target| selects(change.old, before, old, target))
            };
            // A selector that was pointed at other pods is a switch, not a mistake.
            if is_edited && all.iter().any(|target| matches(target) == Some(true)) {
                continue;
            }
            if let Some(&target) = candidates
                .iter()
                .find(|target| matches(target) == Some(false) && matched(target) == Some(true))
            {
                let object = &context.objects[target];
                context
                    .report((index, new), format!("{owner} no longer selects {object}"))
                    .label(
                        (
                            target,
                            labels(context.set, owner, target)
                                .flatten()
                                .unwrap_or(object.root),
                        ),
                        "its labels",
                    );
            }
        }
    }
    Some(())
}

fn selectors<'t>(object: &Object<'t>) -> Vec<Node<'t>> {
    let root = object.root;
    match (object.group(), &*object.kind) {
        ("", "Service")
        | ("policy", "PodDisruptionBudget")
        | ("monitoring.coreos.com", "ServiceMonitor" | "PodMonitor") => {
            Vec::from_iter(root.at("/spec/selector"))
        }
        ("networking.k8s.io", "NetworkPolicy") => {
            let rules = root
                .items_at("/spec/ingress")
                .chain(root.items_at("/spec/egress"));
            let peers = rules.flat_map(|rule| rule.items_at("from").chain(rule.items_at("to")));
            let local = peers.filter(|peer| peer.get("namespaceSelector").is_none());
            root.get("spec")
                .into_iter()
                .chain(local)
                .filter_map(|holder| holder.get("podSelector"))
                .collect()
        }
        _ => Vec::new(),
    }
}

/// The labels of `target` that `owner` looks at; `None` if it does not select objects of that kind.
fn labels<'t>(set: &ObjectSet<'t>, owner: &Object<'_>, target: usize) -> Option<Option<Node<'t>>> {
    let object = &set.objects[target];
    if owner.kind == "ServiceMonitor" {
        return object
            .is("", "Service")
            .then(|| object.root.at("/metadata/labels"));
    }
    let workload = set
        .workload(target)
        .filter(|workload| workload.is_long_running() || owner.kind == "NetworkPolicy")?;
    Some(
        workload
            .pod
            .metadata
            .and_then(|metadata| metadata.get("labels")),
    )
}

/// `None` if the target is out of reach, or the answer depends on a placeholder or on a label that a controller adds.
fn selects(
    set: &ObjectSet<'_>,
    owner: &Object<'_>,
    selector: Node<'_>,
    target: usize,
) -> Option<bool> {
    let (labels, namespace) = (
        labels(set, owner, target)?,
        set.objects[target].namespace.as_deref(),
    );
    let is_in_reach = match owner
        .root
        .at("/spec/namespaceSelector")
        .filter(|namespaces| !namespaces.is_empty())
    {
        Some(namespaces) => {
            namespaces.is_true("any")
                || namespaces
                    .items_at("matchNames")
                    .any(|name| may_share_namespace(Some(&name.text()), namespace))
        }
        None => may_share_namespace(owner.namespace.as_deref(), namespace),
    };
    let selector = is_in_reach.then_some(selector);
    let selector = if owner.kind == "Service" {
        Selector::from_map(selector)
    } else {
        Selector::new(selector)
    }?;
    let label = |key: &str| Some(labels?.get(key)?.text());
    let is_added = |key: &str| {
        ["/pod-name", "/pod-index", "-hash", "job-name"]
            .iter()
            .any(|end| key.ends_with(end))
    };
    let is_unknown = selector.values().any(placeholder::is_placeholder)
        || selector.keys().any(|key| {
            label(key).map_or(is_added(key), |value| placeholder::is_placeholder(&value))
        });
    (!is_unknown).then(|| selector.matches(label))
}
