//! Finds the workloads that a registry needs before it can serve images.

mod policies;
mod secrets;
mod storage;
mod webhooks;

use seaworthy_base::finding::{Confidence, Label};
use seaworthy_engine::label_in;
use seaworthy_model::{HopKind, Workload, WorkloadRole};

use super::labels::title;
use super::registries::{Pull, Registries, Registry};
use super::release;

/// A registry's dependency on a workload.
#[derive(Debug)]
pub(super) struct RegistryNeed {
    /// The workload's role, such as `the cluster DNS`, as the subject of the message.
    pub(super) subject_text: &'static str,
    /// The location that shows the dependency.
    pub(super) because: Option<Label>,
    pub(super) confidence: Confidence,
}

/// Returns the registry's dependency on a workload that pulls from it, if any.
pub(super) fn need(registries: &Registries, pull: &Pull) -> Option<RegistryNeed> {
    let object = pull.image.object;
    let registry = &registries.all[pull.registry];
    if registry.members.contains(&object) {
        return Some(RegistryNeed::certain("the registry", None));
    }
    let roles = registries.graph.roles();
    let first = roles.partition_point(|(other, _)| *other < object);
    let mut roles = roles[first..]
        .iter()
        .take_while(|(other, _)| *other == object);
    let by_role = roles.find_map(|(_, role)| by_role(registries, pull, *role));
    by_role
        .or_else(|| webhooks::admits(registries, registry, object))
        .or_else(|| policies::rewrites(registries, registry, pull))
}

impl RegistryNeed {
    fn certain(subject_text: &'static str, because: Option<Label>) -> Self {
        Self {
            subject_text,
            because,
            confidence: Confidence::Certain,
        }
    }

    fn likely(subject_text: &'static str, because: Option<Label>) -> Self {
        Self {
            subject_text,
            because,
            confidence: Confidence::Likely,
        }
    }
}

fn by_role(registries: &Registries, pull: &Pull, role: WorkloadRole) -> Option<RegistryNeed> {
    let set = registries.graph.set;
    let registry = &registries.all[pull.registry];
    let object = pull.image.object;
    match role {
        WorkloadRole::Network => Some(RegistryNeed::certain("the network plugin", None)),
        WorkloadRole::KubeProxy => Some(RegistryNeed::certain("kube-proxy", None)),
        WorkloadRole::ClusterDns if is_cluster_dns(registries, object) => {
            Some(RegistryNeed::certain("the cluster DNS", None))
        }
        WorkloadRole::Database | WorkloadRole::ObjectStore => {
            let own = release::key(set, *registry.members.first()?);
            let shared = matches!(own, release::ReleaseIdentity::Named(..))
                && own == release::key(set, object);
            shared.then(|| RegistryNeed::likely("the registry's backend", None))
        }
        WorkloadRole::IngressController => controller(registries, registry, object),
        WorkloadRole::LoadBalancer => {
            let hops = registry
                .addresses
                .iter()
                .flat_map(|(_, address)| &address.hops);
            let hop = hops
                .into_iter()
                .find(|hop| hop.via == HopKind::LoadBalancer)?;
            let words = "registry uses a load balancer";
            let label = label_in(set, hop.end.object, hop.end.node, words);
            Some(RegistryNeed::likely("the load balancer", Some(label)))
        }
        // Rook's toolbox has the image of its daemons.
        WorkloadRole::Storage if set.objects[object].name.ends_with("-tools") => None,
        WorkloadRole::Storage => storage::drives(registries, registry, object),
        WorkloadRole::CertManager => secrets::certificate(registries, registry),
        WorkloadRole::SecretOperator => secrets::waits(registries, registry),
        _ => None,
    }
}

/// Whether this is the cluster DNS, not an application's own server.
fn is_cluster_dns(registries: &Registries, object: usize) -> bool {
    let object = &registries.graph.set.objects[object];
    let label = object.root.text_at("/metadata/labels/k8s-app");
    object.namespace.as_deref() == Some("kube-system")
        || matches!(label.as_deref(), Some("kube-dns" | "coredns"))
}

/// Matches the controller of the registry's route, unless it serves another class.
fn controller<'t>(
    registries: &Registries<'_, 't>,
    registry: &Registry<'t>,
    object: usize,
) -> Option<RegistryNeed> {
    let graph = registries.graph;
    let mut hops = registry
        .addresses
        .iter()
        .filter_map(|(_, address)| address.hops.first());
    let hop = hops.find(|hop| hop.via == HopKind::Host)?;
    let route = &graph.set.objects[hop.end.object];
    let class = route.root.at("/spec/ingressClassName");
    let class = class.or_else(|| {
        route
            .root
            .get("metadata")?
            .get("annotations")?
            .get("kubernetes.io/ingress.class")
    });
    let told = configured_class(graph.workload(object)?);
    let confidence = match (&class, told) {
        (Some(class), Some(told)) if class.text() == told => Confidence::Certain,
        (Some(_), Some(_)) => return None,
        _ => Confidence::Likely,
    };
    let node = class.unwrap_or(hop.end.node);
    let words = format!("{} needs the controller", title(route));
    let because = label_in(graph.set, hop.end.object, node, words);
    Some(RegistryNeed {
        subject_text: "the ingress controller",
        because: Some(because),
        confidence,
    })
}

/// The class that an ingress controller is started with: `--ingress-class=nginx`.
fn configured_class(workload: Workload) -> Option<String> {
    let containers = workload.pod.containers();
    let mut words = containers.flat_map(|container| container.node.items_at("args"));
    words.find_map(|word| {
        let word = word.text();
        let (flag, value) = word.split_once('=')?;
        let flag = flag.to_ascii_lowercase();
        let names_class = flag.ends_with("ingress-class") || flag.ends_with("ingressclass");
        names_class.then(|| value.to_owned())
    })
}
