//! StatefulSets without a matching headless Service.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, ViolationBuilder, WorkloadContext, label_in};
use seaworthy_model::graph::ObjectRef;
use seaworthy_model::{Object, Selector, Workload};
use seaworthy_yaml::Node;

use super::missing::missing;

pub(crate) fn check(context: &WorkloadContext) {
    let named = context.node.at("/spec/serviceName");
    let object = context.object;
    let Some(node) = named.filter(|name| !name.text().is_empty()) else {
        let mark = Anchor::missing(
            context.node.get("spec").unwrap_or(context.node),
            "serviceName",
        );
        let message = format!("{object} has no `serviceName`, so its pods get no DNS names");
        context.report(mark, message).case("unnamed");
        return;
    };
    let name = node.text();
    let namespace = context.object.namespace.as_deref();
    let graph = context.graph();
    let Some((other, service)) = graph.named(("", "Service"), namespace, &name).next() else {
        let wanted = ObjectRef::new(("", "Service"), namespace, &name);
        if let Some(found) = missing(context, context.index, node, wanted) {
            milder(context, &name, found);
        }
        return;
    };
    let label = |node| label_in(context, other, node, "Service defined here");
    if let Some(selector) = mismatched_selector(service, context.workload) {
        let message = format!("Service `{name}` does not select the pods of {object}");
        context
            .report(node, message)
            .case("selector")
            .labels([label(selector)]);
        return;
    }
    let address = service.root.text_at("/spec/clusterIP");
    if address.as_deref() != Some("None") {
        let message = format!("Service `{name}` of {} is not headless", context.object);
        context
            .report(node, message)
            .case("not-headless")
            .severity(Severity::Info)
            .labels([label(graph.name_of(other).node)]);
    }
}

/// Lowers the severity to `info` if the pods' DNS names are unused and the name is not a typo.
fn milder(context: &WorkloadContext, service: &str, found: ViolationBuilder) {
    let is_typo = found.is_case("near-miss");
    if is_typo || is_named(context, service) {
        return;
    }
    found.severity(Severity::Info);
}

/// Whether the workload or its configuration uses a pod DNS name: `<set>-0.<service>`.
fn is_named(context: &WorkloadContext, service: &str) -> bool {
    let end = format!(".{service}");
    let is_in = |text: &str| {
        let places = text.match_indices(&*context.object.name);
        places
            .map(|(at, name)| &text[at + name.len()..])
            .filter_map(|rest| rest.strip_prefix('-'))
            .any(|rest| {
                let rest = rest.trim_start_matches(|c: char| c.is_ascii_digit());
                rest.starts_with(&end)
            })
    };
    let graph = context.graph();
    let named = &context.workload.pod.references;
    let mut objects = named
        .iter()
        .filter_map(|one| graph.resolve(context.workload, one))
        .map(|edge| &context.objects[edge.to.object]);
    is_in(context.object.root.raw()) || objects.any(|object| is_in(object.root.raw()))
}

/// Returns the Service's selector if it does not match the workload's pods.
fn mismatched_selector<'t>(service: &Object<'t>, workload: Workload) -> Option<Node<'t>> {
    let node = service.root.at("/spec/selector")?;
    let selector = Selector::from_map(Some(node))?;
    let labels = workload.pod.labels();
    let label = |key: &str| labels?.get(key).map(Node::text);
    (!super::unmatched::is_open(&selector) && !selector.matches(label)).then_some(node)
}
