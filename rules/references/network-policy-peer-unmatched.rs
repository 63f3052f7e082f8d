//! NetworkPolicy peers that match nothing.

use seaworthy_base::finding::Confidence;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::{Object, Selector};
use seaworthy_yaml::Node;

use super::MAX_TARGETS;
use super::unmatched::is_open;

/// Namespaces that every cluster has.
const GIVEN: &[&str] = &["default", "kube-node-lease", "kube-public", "kube-system"];

/// The label that the API server gives every namespace: its name.
const NAME: &str = "kubernetes.io/metadata.name";

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let lists = [("ingress", "from"), ("egress", "to")];
    let peers = lists.iter().flat_map(|(rules, peers)| {
        let rules = spec.get(rules).into_iter().flat_map(Node::items);
        rules
            .filter_map(|rule| rule.get(peers))
            .flat_map(Node::items)
    });
    for peer in peers.take(MAX_TARGETS) {
        match peer.get("namespaceSelector") {
            Some(node) => namespace(context, node),
            None => peer
                .get("podSelector")
                .and_then(|node| pod(context, context.object, node)),
        };
    }
    Some(())
}

fn pod<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    policy: &Object,
    node: Node<'t>,
) -> Option<ViolationBuilder<'c>> {
    let graph = context.graph();
    let namespace = policy.namespace.as_deref();
    let selector = known(node)?;
    let is_patched = graph.is_patched_at(context.index);
    let is_possible =
        graph.makes_pods() || is_patched || graph.first_workload_in(namespace).is_none();
    let object = context.object;
    graph.selects_none(&selector, namespace).then(|| {
        let message = format!("a peer of {object} matches no pod in the checked files");
        context
            .report(node, message)
            .case("pod")
            .confidence(if is_possible {
                Confidence::Possible
            } else {
                Confidence::Likely
            })
    })
}

fn namespace<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    node: Node<'t>,
) -> Option<ViolationBuilder<'c>> {
    let selector = known(node)?;
    let graph = context.graph();
    let mut namespaces = graph
        .of_kind(("", "Namespace"), None)
        .take(MAX_TARGETS)
        .peekable();
    namespaces.peek()?;
    let is_given = selector.values().any(|value| GIVEN.contains(&value));
    let is_chosen = namespaces.any(|(_, object)| {
        let labels = object.root.at("/metadata/labels");
        selector.matches(|key| match key {
            NAME => Some(object.name.clone()),
            _ => labels?.get(key).map(Node::text),
        })
    });
    (!is_given && !is_chosen).then(|| {
        let object = context.object;
        let message = format!("a peer of {object} matches no Namespace in the checked files");
        context.report(node, message).case("namespace").confidence(
            if context.graph().is_complete() {
                Confidence::Certain
            } else {
                Confidence::Likely
            },
        )
    })
}

/// Returns the selector if it is not empty and has no placeholders.
fn known<'t>(node: Node<'t>) -> Option<Selector<'t>> {
    let selector = Selector::new(Some(node))?;
    let asks = selector.keys().next().is_some();
    (asks && !is_open(&selector)).then_some(selector)
}
