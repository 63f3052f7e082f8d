//! Finds the quantities in pods, claims, LimitRanges, quotas and autoscalers.

use std::borrow::Cow;

use seaworthy_engine::ObjectContext;
use seaworthy_model::{Container, PodSpec};
use seaworthy_yaml::Node;

/// A field with a quantity.
pub(super) struct QuantityField<'t> {
    /// The scalar.
    pub(super) node: Node<'t>,
    pub(super) purpose: QuantityPurpose<'t>,
    /// The measured resource.
    pub(super) measure: Measure,
    /// The role of the amount.
    pub(super) bound: AmountRole,
    /// The container it belongs to.
    pub(super) container: Option<Container<'t>>,
}

/// The purpose of a quantity. It is formatted lazily, because most quantities are fine.
#[derive(Clone)]
pub(super) enum QuantityPurpose<'t> {
    Request(AmountOwner<'t>),
    Limit(AmountOwner<'t>),
    Quota,
    Field(&'static str),
    SizeLimit(Node<'t>),
}

/// The owner of a request or limit.
#[derive(Clone)]
pub(super) enum AmountOwner<'t> {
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
pub(super) enum AmountRole {
    /// An upper limit.
    Limit,
    /// A request.
    Request,
    /// A total for many pods, or a lower bound.
    Frame,
}

impl QuantityField<'_> {
    /// Describes the field: "memory limit of container `app`".
    pub(super) fn what(&self) -> String {
        let resource = self.node.key_text().unwrap_or_default();
        match &self.purpose {
            QuantityPurpose::Request(owner) => {
                format!("{resource} request of {}", owner.describe())
            }
            QuantityPurpose::Limit(owner) => format!("{resource} limit of {}", owner.describe()),
            QuantityPurpose::Quota => format!("{resource} quota"),
            QuantityPurpose::Field(field) => format!("`{field}` of {resource}"),
            QuantityPurpose::SizeLimit(volume) => {
                format!("size limit of volume `{}`", name(*volume))
            }
        }
    }
}

impl AmountOwner<'_> {
    fn describe(&self) -> String {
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
pub(super) fn places<'t>(context: &ObjectContext<'_, 't>) -> Vec<QuantityField<'t>> {
    let mut places = Vec::new();
    let object = context.object;
    if let Some(workload) = context.as_workload() {
        add_pod_quantities(workload.pod, &mut places);
    }
    let root = context.node;
    match (object.intended_group(), &*object.kind) {
        ("", "PersistentVolumeClaim") => {
            add_claim_quantities(root, AmountOwner::Claim(object.name.clone()), &mut places);
        }
        ("apps", "StatefulSet") => {
            for claim in root.items_at("/spec/volumeClaimTemplates") {
                let owner = claim.get("metadata").map(name).unwrap_or_default();
                add_claim_quantities(claim, AmountOwner::Claim(owner), &mut places);
            }
        }
        ("", "LimitRange") => add_limit_range_quantities(root, &mut places),
        ("", "ResourceQuota") => {
            push_list(
                root.at("/spec/hard"),
                AmountRole::Frame,
                &QuantityPurpose::Quota,
                &mut places,
            );
        }
        ("autoscaling.k8s.io", "VerticalPodAutoscaler") => {
            add_autoscaler_quantities(root, &mut places)
        }
        _ => {}
    }
    places
}

fn add_pod_quantities<'t>(pod: &PodSpec<'t>, places: &mut Vec<QuantityField<'t>>) {
    for container in pod.containers() {
        let first = places.len();
        let resources = container.node.get("resources");
        add_resources_quantities(resources, AmountOwner::Container(container), places);
        for place in &mut places[first..] {
            place.container = Some(container);
        }
    }
    add_resources_quantities(pod.spec.get("resources"), AmountOwner::Pod, places);
    for volume in pod.volumes() {
        let source = volume.get("emptyDir");
        if let Some(node) = source.and_then(|source| source.get("sizeLimit")) {
            places.push(QuantityField {
                node,
                purpose: QuantityPurpose::SizeLimit(volume),
                measure: Measure::Storage,
                bound: AmountRole::Limit,
                container: None,
            });
        }
        if let Some(claim) = volume.at("/ephemeral/volumeClaimTemplate") {
            add_claim_quantities(claim, AmountOwner::Volume(volume), places);
        }
    }
}

fn add_resources_quantities<'t>(
    resources: Option<Node<'t>>,
    owner: AmountOwner<'t>,
    places: &mut Vec<QuantityField<'t>>,
) {
    let Some(resources) = resources else {
        return;
    };
    let (requests, limits) = (resources.get("requests"), resources.get("limits"));
    push_list(
        requests,
        AmountRole::Request,
        &QuantityPurpose::Request(owner.clone()),
        places,
    );
    push_list(
        limits,
        AmountRole::Limit,
        &QuantityPurpose::Limit(owner),
        places,
    );
}

fn add_claim_quantities<'t>(
    claim: Node<'t>,
    owner: AmountOwner<'t>,
    places: &mut Vec<QuantityField<'t>>,
) {
    add_resources_quantities(claim.at("/spec/resources"), owner, places);
}

fn add_limit_range_quantities<'t>(root: Node<'t>, places: &mut Vec<QuantityField<'t>>) {
    let fields = [
        ("min", AmountRole::Frame),
        ("max", AmountRole::Frame),
        ("default", AmountRole::Limit),
        ("defaultRequest", AmountRole::Request),
    ];
    for limit in root.items_at("/spec/limits") {
        push_fields(limit, &fields, places);
    }
}

fn add_autoscaler_quantities<'t>(root: Node<'t>, places: &mut Vec<QuantityField<'t>>) {
    let fields = [
        ("minAllowed", AmountRole::Frame),
        ("maxAllowed", AmountRole::Limit),
    ];
    for policy in root.items_at("/spec/resourcePolicy/containerPolicies") {
        push_fields(policy, &fields, places);
    }
}

fn push_fields<'t>(
    mapping: Node<'t>,
    fields: &[(&'static str, AmountRole)],
    places: &mut Vec<QuantityField<'t>>,
) {
    for &(field, bound) in fields {
        push_list(
            mapping.get(field),
            bound,
            &QuantityPurpose::Field(field),
            places,
        );
    }
}

fn push_list<'t>(
    list: Option<Node<'t>>,
    bound: AmountRole,
    purpose: &QuantityPurpose<'t>,
    places: &mut Vec<QuantityField<'t>>,
) {
    for node in list.into_iter().flat_map(Node::entries) {
        let name = node.key_text().unwrap_or_default();
        places.push(QuantityField {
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
