//! Policies that allow all traffic in one direction.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::Selector;
use seaworthy_yaml::Node;

use super::policy::{self, Direction};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let is_filler = !spec.has_any(&["podSelector", "ingress", "egress"]);
    let object = context.object;
    if is_filler && !spec.is_empty() {
        let place = Anchor::missing(spec, "podSelector");
        let message =
            format!("{object} has no `podSelector` and isolates every pod in its namespace");
        context.report(place, message).case("unsaid");
    }
    for direction in [Direction::Ingress, Direction::Egress] {
        if !policy::restricts(spec, direction) {
            continue;
        }
        let open = policy::rules(spec, direction).find_map(|rule| opening(rule, direction));
        let Some(node) = open else {
            continue;
        };
        let way = match direction {
            Direction::Ingress => format!("{} allows all ingress", context.object),
            Direction::Egress => format!("{} allows all egress", context.object),
        };
        let is_default =
            Selector::new(spec.get("podSelector")).is_none_or(|one| one.keys().next().is_none());
        let whose = if is_default {
            " for every pod in its namespace"
        } else {
            ""
        };
        context
            .report(node, format!("{way}{whose}"))
            .case(direction.fields().0);
    }
    Some(())
}

/// Returns the node at which a rule allows all peers on all ports.
fn opening<'t>(rule: Node<'t>, direction: Direction) -> Option<Node<'t>> {
    if rule.is_filled("ports") {
        return None;
    }
    let mut peers = policy::peers(rule, direction).peekable();
    if peers.peek().is_none() {
        let (_, field) = direction.fields();
        return Some(rule.get(field).unwrap_or(rule));
    }
    peers.find_map(|peer| {
        let block = peer.get("ipBlock");
        let is_whole = |block: &Node<'t>| {
            let cidr = block.text_at("cidr");
            let except = block.is_filled("except");
            matches!(cidr.as_deref(), Some("0.0.0.0/0" | "::/0")) && !except
        };
        let broad_subject_name = peer.get("namespaceSelector").filter(|namespaces| {
            let all =
                Selector::new(Some(*namespaces)).is_some_and(|one| one.keys().next().is_none());
            let pods = Selector::new(peer.get("podSelector"));
            all && pods.is_none_or(|pods| pods.keys().next().is_none())
        });
        block
            .filter(is_whole)
            .and_then(|block| block.get("cidr"))
            .or(broad_subject_name)
    })
}
