//! Dependencies on admission webhooks that block pod creation.

use rustc_hash::FxHashSet;
use seaworthy_base::finding::Confidence;

use super::{Bootstrap, Dependency, Need, Step, StepKind};
use crate::graph::{End, Webhook, webhooks};

/// Upper limit for webhooks per set.
const MAX_COUNT: usize = 32;

/// Checks only pods that have dependents, because others cannot be in a cycle.
pub(super) fn find(bootstrap: &mut Bootstrap<'_, '_>) {
    let graph = bootstrap.graph;
    let closing: Vec<(Webhook<'_>, Vec<usize>)> = webhooks(graph.set)
        .filter(|webhook| {
            // Match conditions can depend on more than labels.
            let is_conditional = webhook.node.get("matchConditions").is_some();
            webhook.fails_closed() && webhook.intercepts_pods() && !is_conditional
        })
        .take(MAX_COUNT)
        .filter_map(|webhook| {
            let (namespace, name) = webhook.service()?;
            let (service, _) = graph
                .named(("", "Service"), namespace.as_deref(), &name)
                .next()?;
            let servers = graph.workloads_of(service).map(|edge| edge.to.object);
            Some((webhook, servers.collect()))
        })
        .collect();
    if closing.is_empty() {
        return;
    }
    let awaited = bootstrap.found.iter().map(|dependency| dependency.to);
    let servers = closing
        .iter()
        .flat_map(|(_, servers)| servers.iter().copied());
    let awaited: FxHashSet<_> = awaited.chain(servers).collect();
    let mut awaited: Vec<_> = awaited.into_iter().collect();
    awaited.sort_unstable();
    for workload in awaited
        .into_iter()
        .filter_map(|index| graph.workload(index))
    {
        for (webhook, servers) in &closing {
            if !webhook.intercepts_pods_of(graph, workload) {
                continue;
            }
            let end = End {
                object: webhook.configuration,
                node: webhook.name(),
            };
            // A separate rule reports webhooks that block their own pods.
            for &server in servers.iter().filter(|server| **server != workload.index) {
                bootstrap.add(Dependency {
                    from: workload.index,
                    to: server,
                    need: Need::Admission,
                    steps: vec![Step {
                        end,
                        says: StepKind::Need,
                    }],
                    confidence: Confidence::Likely,
                });
            }
        }
    }
}
