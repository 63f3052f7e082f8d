//! Checks ResourceQuotas, following `pkg/quota/v1/evaluator/core` of Kubernetes.

use std::borrow::Cow;

use seaworthy_api::{ApiResource, resources};
use seaworthy_base::value::Quantity;
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder};
use seaworthy_model::{Container, ContainerKind, Object, ObjectSet, Workload, defaults};
use seaworthy_yaml::Node;

use super::NamespaceContent;
use crate::resources::amount::{WrittenQuantity, amount, amounts};

pub(super) fn check(context: &SetContext, namespace: &NamespaceContent) {
    for &quota in &namespace.quotas {
        let spec = context.objects[quota].root.get("spec");
        // Scoped quotas are not evaluated.
        let is_scoped =
            |spec: &Node| spec.get("scopes").is_some() || spec.get("scopeSelector").is_some();
        let Some(spec) = spec.filter(|spec| !is_scoped(spec)) else {
            continue;
        };
        let hard: Vec<_> = amounts(spec.get("hard")).collect();
        let requirements: Vec<_> = hard.iter().filter_map(QuotaRequirement::of).collect();
        for workload in workloads(context, namespace) {
            for container in workload.pod.containers() {
                unset(context, quota, (workload, container), &requirements);
            }
        }
        for requirement in &requirements {
            sum(context, namespace, quota, requirement);
        }
        for row in &hard {
            count(context, namespace, quota, row);
        }
    }
}

fn workloads<'s, 't>(
    set: &'s ObjectSet<'t>,
    namespace: &'s NamespaceContent,
) -> impl Iterator<Item = Workload<'s, 't>> {
    let objects = namespace.objects.iter();
    objects.filter_map(|&index| set.workload(index))
}

/// A quota key that every container must set.
struct QuotaRequirement<'h, 't> {
    /// The key's spelling in the quota.
    key: &'h str,
    list: &'static str,
    resource: &'static str,
    most: &'h WrittenQuantity<'t>,
}

impl<'h, 't> QuotaRequirement<'h, 't> {
    fn of((key, most): &'h (Cow<'t, str>, WrittenQuantity<'t>)) -> Option<Self> {
        let (list, resource) = match &**key {
            "cpu" | "requests.cpu" => ("requests", "cpu"),
            "memory" | "requests.memory" => ("requests", "memory"),
            "limits.cpu" => ("limits", "cpu"),
            "limits.memory" => ("limits", "memory"),
            _ => return None,
        };
        Some(Self {
            key,
            list,
            resource,
            most,
        })
    }

    /// Returns the container's or pod's value. A request defaults to the limit.
    fn value<'n>(&self, node: Node<'n>) -> Option<Node<'n>> {
        let resources = node.get("resources")?;
        let of = |list| resources.get(list).and_then(|list| list.get(self.resource));
        match self.list {
            "requests" => of("requests").or_else(|| of("limits")),
            _ => of("limits"),
        }
    }

    /// Whether the namespace supplies a default value.
    fn is_given(&self, set: &ObjectSet, quota: usize) -> bool {
        let namespace = set.objects[quota].namespace.as_deref();
        let given = match self.list {
            "requests" => set.default_request(namespace, self.resource),
            _ => set.default_limit(namespace, self.resource),
        };
        given.is_some()
    }
}

/// Reports a container without a value that the quota requires.
fn unset(
    context: &SetContext,
    quota: usize,
    (workload, container): (Workload, Container),
    requirements: &[QuotaRequirement],
) -> Option<()> {
    if container.kind == ContainerKind::Ephemeral {
        return None;
    }
    let unset: Vec<_> = requirements
        .iter()
        .filter(|requirement| {
            requirement.value(container.node).is_none()
                && requirement.value(workload.pod.spec).is_none()
                && !requirement.is_given(context, quota)
        })
        .collect();
    let first = unset.first()?;
    let keys: Vec<_> = unset.iter().map(|requirement| requirement.key).collect();
    let resources = container.node.get("resources");
    let mark = Anchor::missing(
        resources.unwrap_or(container.node),
        if resources.is_some() {
            first.list
        } else {
            "resources"
        },
    );
    let (name, owner) = (container.name(), &context.objects[quota].name);
    let message = format!(
        "quota `{owner}` rejects `{}`: container `{name}` lacks {}",
        workload.object.name,
        keys.join(", ")
    );
    context
        .report((workload.index, mark), message)
        .case("quota-unset")
        .container(&name)
        .label((quota, Anchor::Key(first.most.node)), "required here");
    Some(())
}

/// Reports pods whose total exceeds the quota.
fn sum(
    context: &SetContext,
    namespace: &NamespaceContent,
    quota: usize,
    requirement: &QuotaRequirement,
) -> Option<()> {
    let mut total = Quantity::from_units(0);
    let mut largest: Option<(Quantity, usize)> = None;
    for workload in workloads(context, namespace) {
        let Some(count) = pods(workload) else {
            continue;
        };
        let regular = workload.pod.containers();
        let regular =
            regular.filter(|it| matches!(it.kind, ContainerKind::Regular | ContainerKind::Sidecar));
        let mut own = Quantity::from_units(0);
        for container in regular {
            let value = requirement.value(container.node).and_then(amount);
            own = own + value.map_or(Quantity::from_units(0), |value| value.value.times(count));
        }
        total = total + own;
        if largest.is_none_or(|(most, _)| own > most) {
            largest = Some((own, workload.index));
        }
    }
    let (_, largest) = largest.filter(|_| total > requirement.most.value)?;
    let message = format!(
        "total {} exceeds the `{}` of quota `{}`, so pods are rejected",
        requirement.key, requirement.most.text, context.objects[quota].name
    );
    let name = context.name_of(largest);
    context
        .report((quota, requirement.most.node), message)
        .case("quota-sum")
        .label((largest, name.node), "largest consumer");
    Some(())
}

/// Returns a workload's pod count; `None` if it is unknown or depends on the nodes.
fn pods(workload: Workload) -> Option<i64> {
    let object = workload.object;
    match (object.group(), &*object.kind) {
        ("", "Pod") if workload.is_long_running() => Some(1),
        ("apps", "Deployment" | "StatefulSet" | "ReplicaSet") => {
            defaults::REPLICAS.or(object.root.at("/spec/replicas"))
        }
        _ => None,
    }
}

/// Reports more objects than the quota allows.
fn count<'c, 't>(
    context: &'c SetContext<'_, 't>,
    namespace: &NamespaceContent,
    quota: usize,
    (key, most): &(Cow<'t, str>, WrittenQuantity<'t>),
) -> Option<ViolationBuilder<'c>> {
    let counted = CountedResource::of(key)?;
    let objects = namespace
        .objects
        .iter()
        .map(|&index| &context.objects[index]);
    let count = objects.map(|object| counted.count(object)).sum::<usize>();
    let count = i64::try_from(count).ok()?;
    if Quantity::from_units(count) <= most.value {
        return None;
    }
    let message = format!(
        "quota `{}` allows {} of `{key}`, but the files define {count}",
        context.objects[quota].name, most.text
    );
    Some(
        context
            .report((quota, most.node), message)
            .case("quota-count"),
    )
}

/// The objects that a quota key counts.
enum CountedResource {
    Objects(&'static ApiResource),
    LoadBalancers,
    NodePorts,
}

impl CountedResource {
    /// Returns `None` for other keys and for custom resources.
    fn of(key: &str) -> Option<Self> {
        let name = match key {
            "services.loadbalancers" => return Some(Self::LoadBalancers),
            "services.nodeports" => return Some(Self::NodePorts),
            "configmaps"
            | "persistentvolumeclaims"
            | "replicationcontrollers"
            | "resourcequotas"
            | "secrets"
            | "services" => key,
            _ => key.strip_prefix("count/")?,
        };
        let (name, group) = name.split_once('.').unwrap_or((name, ""));
        let mut all = resources().iter();
        let resource = all.find(|other| other.group == group && other.name == name);
        resource.map(Self::Objects)
    }

    /// Returns the object's usage.
    fn count(&self, object: &Object) -> usize {
        match self {
            Self::Objects(resource) => usize::from(object.is(resource.group, resource.kind)),
            Self::LoadBalancers => usize::from(service_type(object) == "LoadBalancer"),
            Self::NodePorts => node_ports(object),
        }
    }
}

fn service_type<'t>(object: &Object<'t>) -> Cow<'t, str> {
    let kind = object.root.at("/spec/type");
    kind.filter(|_| object.is("", "Service"))
        .map(Node::text)
        .unwrap_or_default()
}

/// Counts a Service's node ports: one per port, unless a load balancer disables them.
fn node_ports(object: &Object) -> usize {
    let ports = object.root.items_at("/spec/ports");
    let is_off = |pointer| object.root.is_false(pointer);
    match &*service_type(object) {
        "LoadBalancer" if is_off("/spec/allocateLoadBalancerNodePorts") => {
            let is_written = |port: &Node| {
                let own = port.int_at("nodePort");
                own.is_some_and(|own| own != 0)
            };
            ports.filter(is_written).count()
        }
        "LoadBalancer" | "NodePort" => ports.count(),
        _ => 0,
    }
}
