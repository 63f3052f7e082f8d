//! Containers behind a Service without a readiness probe.

use seaworthy_base::finding::Label;
use seaworthy_base::value::ImageReference;
use seaworthy_engine::{Anchor, ContainerContext, label_in};
use seaworthy_model::{ObjectSet, Workload};
use seaworthy_yaml::Node;

/// Service mesh sidecars, which the mesh probes.
const MESH: &[&str] = &["istio-proxy", "linkerd-proxy"];

pub(crate) fn check(context: &ContainerContext) {
    let container = context.node;
    let name = context.name();
    let is_asked = context.pod.spec.is_filled("readinessGates");
    if container.get("readinessProbe").is_some() || is_asked || MESH.contains(&&*name) {
        return;
    }
    let mark = Anchor::missing(container, "readinessProbe");
    if context.params.is_set("strict") {
        context.report(mark, format!("container `{name}` has no readiness probe"));
    } else if let Some((service, label)) = service_of(context) {
        // A bare pod has no rollouts, so only its startup is affected.
        let is_bare = context.object.is("", "Pod");
        let has_no_pods = context.object.root.has_text("/spec/replicas", "0");
        let message =
            format!("container `{name}` serves Service `{service}` but has no readiness probe");
        context
            .report(mark, message)
            .case(is_bare.then_some("bare-pod"))
            .info_if(has_no_pods || is_only_pod(context) && container.is_filled("livenessProbe"))
            .labels([label]);
    } else if !needs_no_probe(container) && !has_services(context, context.workload) {
        let message = format!("container `{name}` has no readiness probe");
        context.report(mark, message).case("service-unknown");
    }
}

/// Whether the set has Services in the namespace, which suggests that it has all of them.
pub(super) fn has_services(set: &ObjectSet, workload: Workload) -> bool {
    let namespace = workload.object.namespace.as_deref();
    let mut services = set.graph().of_kind(("", "Service"), namespace);
    services.next().is_some()
}

/// The name of a Service that the container serves, and the port that it sends requests to.
fn service_of(context: &ContainerContext) -> Option<(String, Label)> {
    let container = context.node;
    if needs_no_probe(container) {
        return None;
    }
    let services = context.graph().services_of(context.workload);
    let mut served = services
        .filter_map(|edge| served_by(context, edge.from.object, context.workload, container));
    served.next()
}

/// Whether a readiness probe is unnecessary: a startup probe delays readiness, and Prometheus retries an exporter.
fn needs_no_probe(container: Node) -> bool {
    container.get("startupProbe").is_some() || is_exporter(container)
}

/// Whether the image is an exporter or a proxy for another container.
fn is_exporter(container: Node) -> bool {
    let image = container.text_or_empty("image");
    let name = ImageReference::parse(&image).and_then(|image| image.path.rsplit('/').next());
    name.is_some_and(|name| name.contains("exporter") || name.contains("rbac-proxy"))
}

/// The Service's name and port, if it sends requests to the container once it is ready.
fn served_by<'t>(
    set: &ObjectSet<'t>,
    index: usize,
    workload: Workload<'_, 't>,
    container: Node<'t>,
) -> Option<(String, Label)> {
    let service = &set.objects[index];
    let spec = service.root.get("spec")?;
    if spec.is_true("publishNotReadyAddresses") {
        return None;
    }
    let mut ports = spec.items_at("ports");
    let port = ports.find(|port| !is_for_metrics(*port) && is_of(*port, workload, container))?;
    let node = port.get("targetPort").or_else(|| port.get("port"))?;
    let label = label_in(set, index, node, "Service targets this port");
    Some((service.name.clone().into_owned(), label))
}

/// Whether a Service port reaches the container: it declares the port, or it is the only container.
fn is_of(port: Node, workload: Workload, container: Node) -> bool {
    let Some(target) = port.get("targetPort").or_else(|| port.get("port")) else {
        return false;
    };
    // The kubelet cannot probe UDP.
    if port.has_text("protocol", "UDP") {
        return false;
    }
    if let Some(declared) = declared(container, target) {
        return !is_for_metrics(declared);
    }
    let is_alone = workload.pod.regular_containers().count() == 1;
    let others = workload
        .pod
        .containers()
        .any(|other| declared(other.node, target).is_some());
    is_alone && !others && target.as_i64().is_some()
}

/// Returns the container port with this name or number.
fn declared<'t>(container: Node<'t>, target: Node) -> Option<Node<'t>> {
    let mut ports = container.items_at("ports");
    let key = if target.as_i64().is_some() {
        "containerPort"
    } else {
        "name"
    };
    ports.find(|port| port.get(key).is_some_and(|own| own.text() == target.text()))
}

/// Whether the name suggests a metrics or debug port.
fn is_for_metrics(port: Node) -> bool {
    let name = port.text_or_empty("name");
    [
        "metrics",
        "prom",
        "exporter",
        "monitoring",
        "profiling",
        "pprof",
        "debug",
    ]
    .iter()
    .any(|word| name.contains(word))
}

/// Whether no second pod ever runs, not even in a rollout. Requests then fail during a start with or without a probe.
fn is_only_pod(context: &ContainerContext) -> bool {
    let root = context.object.root;
    let stops_first =
        context.object.kind == "StatefulSet" || root.has_text("/spec/strategy/type", "Recreate");
    stops_first
        && root
            .at("/spec/replicas")
            .is_none_or(|count| matches!(count.as_i64(), Some(0 | 1)))
}
