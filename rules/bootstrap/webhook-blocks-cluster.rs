//! Admission webhooks whose outage blocks their own recovery.

use seaworthy_base::finding::{Confidence, Label, Severity};
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder, label_at_name};
use seaworthy_model::graph::{Graph, Webhook, webhooks};
use seaworthy_model::{ObjectSet, Workload};

use crate::registry::labels::title;
use crate::reliability::scale::scale;

pub(crate) fn check(context: &SetContext) {
    for webhook in webhooks(context) {
        // A patch might add the missing selector.
        let is_patched = context.graph().is_patched_at(webhook.configuration);
        if webhook.node.get("namespaceSelector").is_none() && is_patched {
            continue;
        }
        // Match conditions can depend on data that is not in the files.
        let is_conditional = webhook.node.get("matchConditions").is_some();
        if webhook.fails_closed() && webhook.intercepts_pods() && !is_conditional {
            evaluate(context, &webhook);
        }
    }
}

fn evaluate<'t>(context: &SetContext<'_, 't>, webhook: &Webhook<'t>) -> Option<()> {
    let graph = context.graph();
    let (namespace, service) = webhook.service()?;
    let namespace = namespace
        .filter(|namespace| !namespace.is_empty() && !placeholder::is_placeholder(namespace))?;
    let servers = servers(graph, &namespace, &service);
    let takes_itself = webhook.selects_namespace(graph, &namespace) == Some(true)
        && selects_pods_of(webhook, &servers);
    if takes_itself {
        let name = &context.objects[webhook.configuration].name;
        let message =
            format!("webhook `{name}` blocks its own pods in `{namespace}` when it is down");
        violation(context, webhook, &servers, "own-pods", message);
        return Some(());
    }
    // A selector that requires labels makes the webhook opt-in for each pod.
    let takes_all = webhook.node.get("objectSelector").is_none();
    if webhook.selects_namespace(graph, "kube-system") != Some(true) || !takes_all {
        return None;
    }
    let single = servers.iter().find(|server| is_single(context, **server));
    let (case, message) = match single {
        Some(server) => (
            "single-replica",
            format!(
                "new `kube-system` pods depend on the only webhook pod of {}",
                title(server.object)
            ),
        ),
        None if servers.iter().any(|server| is_on_node_network(*server)) => return None,
        None => (
            "kube-system",
            format!(
                "webhook `{}` blocks new pods in `kube-system` when it is down",
                context.objects[webhook.configuration].name
            ),
        ),
    };
    violation(context, webhook, &servers, case, message).severity(Severity::Warning);
    Some(())
}

fn servers<'s, 't>(graph: Graph<'s, 't>, namespace: &str, service: &str) -> Vec<Workload<'s, 't>> {
    let found = graph
        .named(("", "Service"), Some(namespace), service)
        .next();
    let Some((service, _)) = found else {
        return Vec::new();
    };
    let edges = graph.workloads_of(service);
    edges
        .filter_map(|edge| graph.workload(edge.to.object))
        .filter(|server| server.is_long_running())
        .collect()
}

/// Whether the webhook intercepts its own pods. For servers outside the set, this is known only without a label
/// selector.
fn selects_pods_of(webhook: &Webhook, servers: &[Workload]) -> bool {
    webhook.node.get("objectSelector").is_none()
        || servers.iter().any(|server| webhook.selects_labels(*server))
}

fn is_on_node_network(server: Workload) -> bool {
    server.pod.spec.is_true("hostNetwork")
}

fn is_single<'t>(set: &ObjectSet<'t>, server: Workload<'_, 't>) -> bool {
    let least = scale(set, server).map(|scale| scale.least);
    least.is_some_and(|least| least < 2)
}

fn violation<'c>(
    context: &'c SetContext,
    webhook: &Webhook,
    servers: &[Workload],
    case: &str,
    message: String,
) -> ViolationBuilder<'c> {
    let mark = match webhook.node.get("namespaceSelector") {
        Some(selector) => Anchor::Value(selector),
        None => Anchor::missing(webhook.node, "namespaceSelector"),
    };
    let label = |server: &Workload| label_at_name(context, server.index, "webhook served here");
    let labels: Vec<Label> = servers.iter().take(1).map(label).collect();
    context
        .report((webhook.configuration, mark), message)
        .case(case)
        .confidence(match labels.is_empty() {
            true => Confidence::Likely,
            false => Confidence::Certain,
        })
        .labels(labels)
}
