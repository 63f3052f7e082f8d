//! Platform pods without resource requests or priority.

use seaworthy_base::value::Quantity;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{ContainerKind, Object, Workload, WorkloadRole, role_of_image};
use seaworthy_yaml::Node;

use super::amount::amount;

/// Roles that every node or workload depends on.
const VITAL: &[WorkloadRole] = &[
    WorkloadRole::ClusterDns,
    WorkloadRole::KubeProxy,
    WorkloadRole::Network,
];

/// Roles that other workloads depend on.
const PLATFORM: &[WorkloadRole] = &[
    WorkloadRole::Alertmanager,
    WorkloadRole::CertManager,
    WorkloadRole::ClusterDns,
    WorkloadRole::IngressController,
    WorkloadRole::KubeProxy,
    WorkloadRole::LoadBalancer,
    WorkloadRole::Network,
    WorkloadRole::Prometheus,
    WorkloadRole::Registry,
    WorkloadRole::SecretOperator,
    WorkloadRole::Storage,
];

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let mut has_default = false;
    for (index, object) in context.indexed() {
        if object.is("scheduling.k8s.io", "PriorityClass") {
            has_default |= is_default(object);
            priority_class(context, index, object);
        }
    }
    let mut last = None;
    for &(index, _) in graph.roles() {
        let Some(workload) = context.workload(index).filter(|it| is_platform(*it)) else {
            continue;
        };
        // An object with several roles appears in consecutive entries.
        if last == Some(index) {
            continue;
        }
        last = Some(index);
        best_effort(context, workload);
        if !has_default {
            let is_vital = graph.has_role(index, VITAL)
                || workload.object.is("apps", "DaemonSet") && workload.pod.is_storage_driver();
            without_priority(context, workload, is_vital);
        }
    }
}

/// Whether the main container has a platform role. Sidecar proxies and toolbox shells do not count.
fn is_platform(workload: Workload) -> bool {
    let mut containers = workload.pod.containers();
    let Some(first) = containers.find(|it| it.kind == ContainerKind::Regular) else {
        return false;
    };
    let image = first.node.text_at("image");
    let role = image.as_deref().and_then(role_of_image);
    let command = first.node.text_at("/command/0");
    let is_shell = command.is_some_and(|command| command.ends_with("sh"));
    workload.is_long_running() && !is_shell && role.is_some_and(|role| PLATFORM.contains(&role))
}

/// Reports a workload without any requests.
fn best_effort<'t>(context: &SetContext<'_, 't>, workload: Workload<'_, 't>) -> Option<()> {
    let asks = |node: Node| {
        let lists = ["/resources/requests", "/resources/limits"];
        lists.iter().any(|list| node.is_filled(list))
    };
    let mut containers = workload.pod.containers();
    if asks(workload.pod.spec)
        || workload
            .pod
            .containers()
            .any(|container| asks(container.node))
        || context.gives_requests(workload.object.namespace.as_deref())
    {
        return None;
    }
    let container = containers.find(|container| container.kind == ContainerKind::Regular)?;
    let mark = Anchor::missing(container.node, "resources");
    let name = &workload.object.name;
    let has_priority = workload.pod.spec.get("priorityClassName").is_some();
    let effect = if has_priority {
        "starves on a busy node"
    } else {
        "is evicted first"
    };
    let message = format!("platform workload `{name}` has no resource requests and {effect}");
    context
        .report((workload.index, mark), message)
        .case("best-effort")
        .container(container)
        .likely();
    Some(())
}

fn without_priority(context: &SetContext, workload: Workload, is_vital: bool) {
    let spec = workload.pod.spec;
    if spec.get("priorityClassName").is_some() || spec.get("priority").is_some() {
        return;
    }
    let mark = Anchor::missing(spec, "priorityClassName");
    let name = &workload.object.name;
    let message = format!("platform workload `{name}` has no priority class and can be preempted");
    context
        .report((workload.index, mark), message)
        .case(if is_vital {
            "priority"
        } else {
            "other-priority"
        })
        .likely();
}

fn is_default(class: &Object) -> bool {
    class.root.is_true("globalDefault")
}

/// The highest user priority: `HighestUserDefinablePriority` in `k8s.io/kubernetes/pkg/apis/scheduling`.
const MAX_USER_PRIORITY: Quantity = Quantity::from_units(1_000_000_000);

/// Reports a reserved priority or a high global default.
fn priority_class(context: &SetContext, index: usize, class: &Object) -> Option<()> {
    let value = class.root.get("value").and_then(amount)?;
    let is_reserved = value.value > MAX_USER_PRIORITY && !class.name.starts_with("system-");
    let (case, message) = if is_reserved {
        let value = &value.text;
        let message = format!("{class} has the value `{value}`, above the maximum of 1000000000");
        ("reserved", message)
    } else if is_default(class) && value.value > Quantity::from_units(1_000_000) {
        let value = &value.text;
        let message = format!("{class} gives every pod the high priority `{value}` by default");
        ("high-default", message)
    } else {
        return None;
    };
    context.report((index, value.node), message).case(case);
    Some(())
}
