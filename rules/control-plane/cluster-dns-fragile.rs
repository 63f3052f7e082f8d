//! Cluster DNS that is not highly available.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, ObjectContext, SetContext};
use seaworthy_model::{ChartRelease, ObjectSet, Workload, WorkloadRole, host_of};
use seaworthy_yaml::Node;

use super::corefile::blocks;
use super::corefile_plugin_missing::is_of_cluster_dns;

pub(crate) fn check(context: &SetContext) {
    context.each_object().for_each(|object| {
        check_upstream(&object);
    });
    let graph = context.graph();
    let mut servers: Vec<_> = graph.with_role(WorkloadRole::ClusterDns).collect();
    servers.dedup();
    if servers.is_empty() {
        return;
    }
    for &index in &servers {
        let release = ChartRelease::of(&context.objects[index]).filter(|release| release.is_whole);
        if let Some((release, values)) = release.and_then(|it| Some((it.clone(), it.values?))) {
            check_release(context, index, &release, values);
        }
    }
    let scaled = AutoscaledWorkloads::of(context);
    let servers = servers
        .into_iter()
        .filter_map(|index| graph.workload(index));
    for server in servers.filter(|server| is_cluster_dns(*server)) {
        evaluate(context, &scaled, server);
    }
}

/// Checks the values of the CoreDNS chart: <https://github.com/coredns/helm/blob/master/charts/coredns/values.yaml>.
fn check_release(context: &SetContext, index: usize, release: &ChartRelease, values: Node) {
    let is = |pointer: &str, wanted: &str| {
        let value = release.value(pointer);
        value.is_some_and(|value| value.text() == wanted)
    };
    let is_of_the_cluster = context.objects[index].namespace.as_deref() == Some("kube-system")
        || is("/k8sAppLabelOverride", "kube-dns")
        || is("/service/name", "kube-dns");
    if release.chart != "coredns" || !is_of_the_cluster || is("/isClusterService", "false") {
        return;
    }
    let add = |case: &str, mark, message: &str| {
        context
            .report(
                (index, mark),
                format!("{} {message}", context.objects[index]),
            )
            .case(case)
            .likely();
    };
    let missing = |field| Anchor::missing(values, field);
    let is_scaled = is("/hpa/enabled", "true") || is("/autoscaler/enabled", "true");
    let replicas = values.get("replicaCount");
    if !is_scaled && replicas.is_none_or(|replicas| replicas.as_i64() == Some(1)) {
        let mark = replicas.map_or(missing("replicaCount"), Anchor::Value);
        add("single", mark, ONE_POD);
    }
    let priority = ["/priorityClassName", "/deployment/priorityClassName"];
    if priority
        .iter()
        .all(|pointer| release.value(pointer).is_none())
    {
        add("priority", missing("priorityClassName"), EVICTED);
    }
}

const ONE_POD: &str = "runs the cluster DNS with a single replica";
const EVICTED: &str = "runs the cluster DNS without a priority class";

/// Whether this is the cluster DNS. Servers for external zones have other labels and names.
fn is_cluster_dns(server: Workload) -> bool {
    let object = server.object;
    let label = object.root.at("/spec/template/metadata/labels/k8s-app");
    let is_named = matches!(&*object.name, "coredns" | "kube-dns" | "rke2-coredns");
    object.is("apps", "Deployment")
        && (label.is_some_and(|label| label.text() == "kube-dns")
            || (is_named && object.namespace.as_deref() == Some("kube-system")))
}

fn evaluate<'t>(
    context: &SetContext<'_, 't>,
    scaled: &AutoscaledWorkloads<'t>,
    server: Workload<'_, 't>,
) {
    let add = |case: &'static str, mark: Anchor<'_, 't>, message: &str| {
        context
            .report((server.index, mark), format!("{} {message}", server.object))
            .case(case);
    };
    let pod = server.pod.spec;
    let missing = |field| Anchor::missing(pod, field);
    if let Some(place) = single(scaled, server) {
        add("single", place, ONE_POD);
    } else if !is_spread(pod) {
        let place = missing("topologySpreadConstraints");
        add(
            "unspread",
            place,
            "can run all cluster DNS replicas on one node",
        );
    }
    if pod.get("priorityClassName").is_none() {
        add("priority", missing("priorityClassName"), EVICTED);
    }
}

/// Returns the location that sets a single replica.
fn single<'t>(
    scaled: &AutoscaledWorkloads<'t>,
    server: Workload<'_, 't>,
) -> Option<Anchor<'static, 't>> {
    let spec = server.object.root.get("spec")?;
    let is_scaled = scaled.by_nodes || scaled.names.contains(&server.object.name);
    match spec.get("replicas") {
        Some(replicas) => (replicas.as_i64() == Some(1)).then_some(Anchor::Value(replicas)),
        None => (!is_scaled).then_some(Anchor::missing(spec, "replicas")),
    }
}

/// The workloads that an autoscaler controls.
struct AutoscaledWorkloads<'t> {
    /// The targets of autoscalers.
    names: FxHashSet<Cow<'t, str>>,
    /// Whether the set has the cluster DNS autoscaler, which takes its target as an argument.
    by_nodes: bool,
}

impl<'t> AutoscaledWorkloads<'t> {
    fn of(set: &ObjectSet<'t>) -> Self {
        let scalers = set
            .objects
            .iter()
            .filter(|object| object.is("autoscaling", "HorizontalPodAutoscaler"));
        let names = scalers.filter_map(|scaler| scaler.root.at("/spec/scaleTargetRef/name"));
        Self {
            names: names.map(Node::text).collect(),
            by_nodes: set
                .objects
                .iter()
                .any(|object| object.name.contains("dns-autoscaler")),
        }
    }
}

fn is_spread(pod: Node) -> bool {
    let has = |pointer: &str| pod.is_filled(pointer);
    has("/topologySpreadConstraints") || has("/affinity/podAntiAffinity")
}

/// Reports a Corefile that forwards all names only to Services of the same cluster.
fn check_upstream(context: &ObjectContext) -> Option<()> {
    let corefile =
        is_of_cluster_dns(context.object).then(|| context.node.at("/data/Corefile"))??;
    let text = corefile.text();
    let block = blocks(&text).into_iter().find(|block| block.is_root())?;
    let forward = block
        .plugins
        .iter()
        .find(|plugin| plugin.name == "forward" && plugin.arguments.first() == Some(&"."))?;
    // CoreDNS accepts at most 15 upstreams.
    let services = forward.arguments[1..]
        .iter()
        .take(15)
        .map(|target| service_at(context, target));
    let service = *services.collect::<Option<Vec<_>>>()?.first()?;
    let name = &context.objects[service].name;
    let message = format!("cluster DNS forwards only to Service `{name}` in the same cluster");
    context
        .report(Anchor::within(corefile, &text, forward.span), message)
        .case("upstream")
        .label(context.name_of(service), "has this address");
    Some(())
}

/// The Service with pods that has the address of an upstream, other than the cluster's DNS itself.
fn service_at(set: &ObjectSet, upstream: &str) -> Option<usize> {
    let address = host_of(upstream)?;
    let mut services = set.graph().of_kind(("", "Service"), None).take(1024);
    let (index, service) = services.find(|(_, service)| {
        let fields = service.root.each_of([
            "/spec/clusterIP",
            "/spec/loadBalancerIP",
            "/spec/externalIPs/0",
        ]);
        let annotations = service.root.entries_at("/metadata/annotations");
        fields
            .chain(annotations)
            .any(|value| value.text() == address)
    })?;
    (service.root.at("/spec/selector").is_some()
        && !matches!(&*service.name, "coredns" | "kube-dns"))
    .then_some(index)
}
