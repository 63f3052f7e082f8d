//! Cluster API machines without a health check.

use std::borrow::Cow;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_engine::SetContext;
use seaworthy_model::{Object, Selector};
use seaworthy_yaml::Node;

/// The label that Cluster API puts onto control-plane machines.
const CONTROL_PLANE: &str = "cluster.x-k8s.io/control-plane";

/// Maximum number of health checks to compare with one group of machines.
const MAX_ITEMS: usize = 64;

pub(crate) fn check(context: &SetContext) {
    let mut checks: FxHashMap<Cow<'_, str>, Vec<Selector<'_>>> = FxHashMap::default();
    let mut clusters = FxHashSet::default();
    for object in &context.objects {
        if object.is("cluster.x-k8s.io", "MachineHealthCheck") {
            let selector = Selector::new(object.root.at("/spec/selector"));
            if let (Some(cluster), Some(selector)) = (text(object, "/spec/clusterName"), selector) {
                checks.entry(cluster).or_default().push(selector);
            }
        } else if object.is("cluster.x-k8s.io", "Cluster")
            && object.root.at("/spec/topology").is_none()
        {
            // A topology defines its own health checks.
            clusters.insert(&*object.name);
        }
    }
    for (index, object) in context.indexed() {
        let cluster = text(object, "/spec/clusterName").unwrap_or_default();
        if !object.is("cluster.x-k8s.io", "MachineDeployment")
            || !clusters.contains(&*cluster)
            || context.graph().is_patched_at(index)
        {
            continue;
        }
        let labels = object.root.at("/spec/template/metadata/labels");
        let mut own = checks.get(&cluster).into_iter().flatten().take(MAX_ITEMS);
        if !own.any(|selector| selector.matches(|key| label(object, labels, key))) {
            let place = object.root.at("/metadata/name").unwrap_or(object.root);
            let message = format!("{object} has no MachineHealthCheck");
            context.report((index, place), message);
        }
    }
}

/// Labels of the machines: those of the template, and those that Cluster API adds.
fn label<'t>(object: &Object<'t>, labels: Option<Node<'t>>, key: &str) -> Option<Cow<'t, str>> {
    match key {
        "cluster.x-k8s.io/cluster-name" => object.root.text_at("/spec/clusterName"),
        "cluster.x-k8s.io/deployment-name" => Some(object.name.clone()),
        CONTROL_PLANE => None,
        _ => labels?.get(key).map(Node::text),
    }
}

fn text<'t>(object: &Object<'t>, pointer: &str) -> Option<Cow<'t, str>> {
    object.root.text_at(pointer)
}
