//! Services that send requests to a port that none of their pods has.

use std::borrow::Cow;

use seaworthy_base::finding::Severity;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use super::MAX_TARGETS;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let edges = context.graph().workloads_of(context.index);
    let selected: Vec<_> = edges
        .take(MAX_TARGETS)
        .filter_map(|edge| Some((context.workload(edge.to.object)?, edge.to.node)))
        .filter(|(workload, _)| workload.is_long_running())
        .collect();
    let (workload, labels) = selected.first()?;
    for port in context.node.items_at("/spec/ports") {
        let Some(target) = port.get("targetPort").or_else(|| port.get("port")) else {
            continue;
        };
        let is_there = selected
            .iter()
            .any(|(workload, _)| declares(*workload, target));
        // `$(name)` is a variable of kustomize.
        let text = target.text();
        if is_there || text.contains("$(") || placeholder::is_placeholder(&text) {
            continue;
        }
        if let Some(violation) = evaluate(context, &selected, target) {
            violation.label(
                (workload.index, *labels),
                format!("the pods of {}", workload.object),
            );
        }
    }
    Some(())
}

fn evaluate<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    selected: &[(Workload<'_, 't>, Node<'t>)],
    target: Node<'t>,
) -> Option<ViolationBuilder<'c>> {
    let text = target.text();
    let has_ports = || {
        selected
            .iter()
            .any(|(workload, _)| ports(*workload).next().is_some())
    };
    let message = |what: &str| {
        format!(
            "the pods of {} declare no port with the {what} `{text}`",
            context.object
        )
    };
    let violation = |message| context.report(target, message);
    if text.parse::<u16>().is_ok() {
        return has_ports().then(|| {
            violation(message("number"))
                .case("numeric")
                .possible()
                .severity(Severity::Info)
        });
    }
    let is_headless = context.node.has_text("/spec/clusterIP", "None");
    let names: Vec<Cow<'_, str>> = selected
        .iter()
        .flat_map(|(workload, _)| ports(*workload))
        .filter_map(|port| port.text_at("name"))
        .collect();
    // A later patch might add the port.
    let mut places = selected.iter().map(|(workload, _)| workload.index);
    let is_patched = places.any(|place| context.graph().is_patched_at(place));
    if is_patched || names.iter().any(|name| placeholder::is_placeholder(name)) {
        return None;
    }
    let severity = is_headless.then_some(Severity::Info);
    let near = seaworthy_base::value::near::within(&text, names.iter().map(|name| &**name), 2);
    Some(
        violation(message("name"))
            .case(if is_headless {
                "named-headless"
            } else {
                "named"
            })
            .severity(severity)
            .help(near.map(|near| format!("use a port that the pods declare: `{near}`"))),
    )
}

/// Whether a container that runs as long as the pod declares the port, by name or number.
fn declares(workload: Workload, target: Node) -> bool {
    let text = target.text();
    let key = if text.parse::<u16>().is_ok() {
        "containerPort"
    } else {
        "name"
    };
    ports(workload).any(|port| port.get(key).is_some_and(|own| own.text() == text))
}

/// The ports of the containers that run as long as the pod.
fn ports<'t>(workload: Workload<'_, 't>) -> impl Iterator<Item = Node<'t>> {
    let containers = workload.pod.running_containers();
    containers.flat_map(|container| container.node.items_at("ports"))
}
