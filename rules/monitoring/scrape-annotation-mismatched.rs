//! Prometheus scrape annotations that have no effect.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

/// A convention from the Prometheus example configuration.
const SCRAPE: &str = "prometheus.io/scrape";
const PORT: &str = "prometheus.io/port";

pub(crate) fn check(context: &WorkloadContext) {
    wrong_object(context, context.workload);
    wrong_port(context, context.workload);
}

/// Reports an annotation that is only on the workload, not on its pods or Service.
fn wrong_object<'s, 't>(
    context: &WorkloadContext<'s, 't>,
    workload: Workload<'s, 't>,
) -> Option<()> {
    let object = workload.object;
    if object.kind == "Pod" || !workload.is_long_running() {
        return None;
    }
    let scrape = object.root.at("/metadata/annotations")?.get(SCRAPE)?;
    let is_on_pods = on_pods(workload, SCRAPE).is_some();
    let mut services = context.graph().services_of(workload);
    let is_on_service = services.any(|edge| {
        let service = &context.objects[edge.from.object];
        service.annotation(SCRAPE).is_some()
    });
    let message = format!("the scrape annotation is on {object} instead of its pods");
    let is_wrong = scrape.text() == "true" && !is_on_pods && !is_on_service;
    if is_wrong {
        context
            .report(Anchor::Key(scrape), message)
            .case("wrong-object");
    }
    Some(())
}

fn on_pods<'t>(workload: Workload<'_, 't>, key: &str) -> Option<Node<'t>> {
    workload.pod.annotations()?.get(key)
}

/// Ports of the proxy that Istio puts into pods: <https://istio.io/latest/docs/ops/deployment/application-requirements/>.
const INJECTED: &[u16] = &[15020, 15090];

/// Reports an invalid or undeclared port.
fn wrong_port<'s, 't>(context: &WorkloadContext<'s, 't>, workload: Workload<'s, 't>) -> Option<()> {
    let port = on_pods(workload, PORT)?;
    let text = port.text();
    if placeholder::is_placeholder(&text) || on_pods(workload, SCRAPE)?.text() != "true" {
        return None;
    }
    let object = context.object;
    let Ok(number) = text.parse::<u16>() else {
        let message = format!("scrape port `{text}` of {object} is not a port number");
        context.report(port, message).case("value");
        return Some(());
    };
    let containers = workload.pod.containers();
    let ports: Vec<_> = containers
        .flat_map(|container| container.node.items_at("ports"))
        .filter_map(|port| port.get("containerPort")?.as_i64())
        .collect();
    if ports.contains(&i64::from(number)) || INJECTED.contains(&number) {
        return None;
    }
    let message = format!("{object} does not declare the scrape port {number}");
    context
        .report(port, message)
        .case("port")
        // A container can listen on an undeclared port.
        .info_if(ports.is_empty());
    Some(())
}
