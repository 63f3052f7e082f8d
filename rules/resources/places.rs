//! Finds the quantities in pods, claims, LimitRanges, quotas and autoscalers.

use std::borrow::Cow;

use seaworthy_engine::ObjectContext;
use seaworthy_model::{Container, PodSpec};
use seaworthy_yaml::Node;

/// A field with a quantity.
pub(super) struct Place<'t> {
    /// The scalar.
    pub(super) node: Node<'t>,
    pub(super) purpose: Purpose<'t>,
    /// The measured resource.
    pub(super) measure: Measure,
    /// The role of the amount.
    pub(super) bound: Bound,
    /// The container it belongs to.
    pub(super) container: Option<Container<'t>>,
}

/// The purpose of a quantity. It is formatted lazily, because most quantities are fine.
#[derive(Clone)]
pub(super) enum Purpose<'t> {
    Request(Owner<'t>),
    Limit(Owner<'t>),
    Quota,
    Field(&'static str),
    SizeLimit(Node<'t>),
}

/// The owner of a request or limit.
#[derive(Clone)]
pub(super) enum Owner<'t> {
    Container(Container<'t>),
    Pod,
    Claim(Cow<'t, str>),
    Volume(Node<'t>),
}

/// The measured resource.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Measure {
    /// Cores.
    Cpu,
    /// Bytes.
    Memory,
    /// Bytes, on a disk.
    Storage,
    /// Bytes of huge pages, which can be few.
    HugePages,
    /// A count, such as devices or pods.
    Other,
}

/// The role of the amount.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Bound {
    /// An upper limit.
    Limit,
    /// A request.
    Request,
    /// A total for many pods, or a lower bound.
    Frame,
}

impl Place<'_> {
    /// Describes the field: "memory limit of container `app`".
    pub(super) fn what(&self) -> String {
        let resource = self.node.key_text().unwrap_or_default();
        match &self.purpose {
            Purpose::Request(owner) => format!("{resource} request of {}", owner.words()),
            Purpose::Limit(owner) => format!("{resource} limit of {}", owner.words()),
            Purpose::Quota => format!("{resource} quota"),
            Purpose::Field(field) => format!("`{field}` of {resource}"),
            Purpose::SizeLimit(volume) => format!("size limit of volume `{}`", name(*volume)),
        }
    }
}

impl Owner<'_> {
    fn words(&self) -> String {
        match self {
            Self::Container(container) => format!("container `{}`", container.name()),
            Self::Pod => "the pod".to_owned(),
            Self::Claim(name) => format!("claim `{name}`"),
            Self::Volume(volume) => format!("volume `{}`", name(*volume)),
        }
    }
}

fn name(node: Node<'_>) -> Cow<'_, str> {
    node.text_or_empty("name")
}

/// Returns all quantity fields of the object.
pub(super) fn places<'t>(context: &ObjectContext<'_, 't>) -> Vec<Place<'t>> {
    let mut places = Vec::new();
    let object = context.object;
    if let Some(workload) = context.as_workload() {
        of_pod(workload.pod, &mut places);
    }
    let root = context.node;
    match (object.intended_group(), &*object.kind) {
        ("", "PersistentVolumeClaim") => {
            of_claim(root, Owner::Claim(object.name.clone()), &mut places);
        }
        ("apps", "StatefulSet") => {
            for claim in root.items_at("/spec/volumeClaimTemplates") {
                let owner = claim.get("metadata").map(name).unwrap_or_default();
                of_claim(claim, Owner::Claim(owner), &mut places);
            }
        }
        ("", "LimitRange") => of_limit_range(root, &mut places),
        ("", "ResourceQuota") => {
            push_list(
                root.at("/spec/hard"),
                Bound::Frame,
                &Purpose::Quota,
                &mut places,
            );
        }
        ("autoscaling.k8s.io", "VerticalPodAutoscaler") => of_autoscaler(root, &mut places),
        _ => {}
    }
    places
}

fn of_pod<'t>(pod: &PodSpec<'t>, places: &mut Vec<Place<'t>>) {
    for container in pod.containers() {
        let first = places.len();
        let resources = container.node.get("resources");
        of_resources(resources, Owner::Container(container), places);
        for place in &mut places[first..] {
            place.container = Some(container);
        }
    }
    of_resources(pod.spec.get("resources"), Owner::Pod, places);
    for volume in pod.volumes() {
        let source = volume.get("emptyDir");
        if let Some(node) = source.and_then(|source| source.get("sizeLimit")) {
            places.push(Place {
                node,
                purpose: Purpose::SizeLimit(volume),
                measure: Measure::Storage,
                bound: Bound::Limit,
                container: None,
            });
        }
        if let Some(claim) = volume.at("/ephemeral/volumeClaimTemplate") {
            of_claim(claim, Owner::Volume(volume), places);
        }
    }
}

fn of_resources<'t>(resources: Option<Node<'t>>, owner: Owner<'t>, places: &mut Vec<Place<'t>>) {
    let Some(resources) = resources else {
        return;
    };
    let (requests, limits) = (resources.get("requests"), resources.get("limits"));
    push_list(
        requests,
        Bound::Request,
        &Purpose::Request(owner.clone()),
        places,
    );
    push_list(limits, Bound::Limit, &Purpose::Limit(owner), places);
}

fn of_claim<'t>(claim: Node<'t>, owner: Owner<'t>, places: &mut Vec<Place<'t>>) {
    of_resources(claim.at("/spec/resources"), owner, places);
}

fn of_limit_range<'t>(root: Node<'t>, places: &mut Vec<Place<'t>>) {
    let fields = [
        ("min", Bound::Frame),
        ("max", Bound::Frame),
        ("default", Bound::Limit),
        ("defaultRequest", Bound::Request),
    ];
    for limit in root.items_at("/spec/limits") {
        push_fields(limit, &fields, places);
    }
}

fn of_autoscaler<'t>(root: Node<'t>, places: &mut Vec<Place<'t>>) {
    let fields = [("minAllowed", Bound::Frame), ("maxAllowed", Bound::Limit)];
    for policy in root.items_at("/spec/resourcePolicy/containerPolicies") {
        push_fields(policy, &fields, places);
    }
}

fn push_fields<'t>(
    mapping: Node<'t>,
    fields: &[(&'static str, Bound)],
    places: &mut Vec<Place<'t>>,
) {
    for &(field, bound) in fields {
        push_list(mapping.get(field), bound, &Purpose::Field(field), places);
    }
}

fn push_list<'t>(
    list: Option<Node<'t>>,
    bound: Bound,
    purpose: &Purpose<'t>,
    places: &mut Vec<Place<'t>>,
) {
    for node in list.into_iter().flat_map(Node::entries) {
        let name = node.key_text().unwrap_or_default();
        places.push(Place {
            node,
            purpose: purpose.clone(),
            measure: measure(&name),
            bound,
            container: None,
        });
    }
}

/// Classifies a resource name, including quota keys such as `gold.storageclass.storage.k8s.io/requests.storage`.
fn measure(resource: &str) -> Measure {
    let name = resource.rsplit('/').next().unwrap_or(resource);
    let name = name
        .strip_prefix("requests.")
        .or_else(|| name.strip_prefix("limits."))
        .unwrap_or(name);
    match name {
        "cpu" => Measure::Cpu,
        "memory" => Measure::Memory,
        "storage" | "ephemeral-storage" => Measure::Storage,
        _ if name.starts_with("hugepages-") => Measure::HugePages,
        _ => Measure::Other,
    }
}
