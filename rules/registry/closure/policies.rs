//! Kyverno policies that send the registry's own images to the registry: <https://kyverno.io/docs/policy-types/cluster-policy/match-exclude/>.

use seaworthy_base::finding::Confidence;
use seaworthy_base::value::glob;
use seaworthy_engine::{Anchor, label_in};
use seaworthy_yaml::Node;

use super::{Pull, Registries, Registry, RegistryNeed};

/// The namespaces that Kyverno's default configuration skips.
const SKIPPED: &[&str] = &["kube-system", "kyverno"];

/// Finds the rule that writes the image of `pull` into the pods of the registry.
pub(super) fn rewrites(
    registries: &Registries,
    registry: &Registry,
    pull: &Pull,
) -> Option<RegistryNeed> {
    let set = registries.graph.set;
    let policy = &set.objects[pull.image.object];
    let member = &set.objects[*registry.members.first()?];
    let target = member
        .root
        .each_of(["/spec/targetNamespace", "/spec/destination/namespace"])
        .next();
    let namespace = target.map(Node::text).or(member.namespace.clone())?;
    let is_in_scope = policy.is("kyverno.io", "ClusterPolicy")
        || policy.is("kyverno.io", "Policy") && policy.namespace.as_ref() == Some(&namespace);
    if !is_in_scope || SKIPPED.contains(&&*namespace) {
        return None;
    }
    let has_image = |mutate: Node| mutate.span().contains(pull.image.node.span());
    let rule = policy
        .root
        .items_at("/spec/rules")
        .find(|rule| rule.get("mutate").is_some_and(has_image))?;
    let matched = rule.get("match")?;
    let mut excluded = rule.get("exclude").into_iter().flat_map(filters);
    let verdicts: Vec<_> = filters(matched)
        .map(|filter| selects(filter, &namespace))
        .collect();
    let is_matched = verdicts.contains(&Some(true))
        && (matched.get("all").is_none() || verdicts.iter().all(|it| *it == Some(true)));
    if !is_matched || excluded.any(|filter| selects(filter, &namespace) != Some(false)) {
        return None;
    }
    // A condition can spare the registry's images.
    let mut steps = rule.items_at("/mutate/foreach").chain([rule]);
    let has_conditions = steps.any(|step| step.get("preconditions").is_some());
    let words = format!("includes namespace `{namespace}`");
    Some(RegistryNeed {
        subject_text: "the registry",
        because: Some(label_in(
            set,
            pull.image.object,
            Anchor::Key(matched),
            words,
        )),
        confidence: if has_conditions {
            Confidence::Possible
        } else {
            Confidence::Likely
        },
    })
}

/// The filters of a `match` or `exclude`.
fn filters(block: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let listed = block.items_at("any").chain(block.items_at("all"));
    listed.chain((!block.has_any(&["any", "all"])).then_some(block))
}

/// Whether a filter selects the pods of a namespace; `None` if that depends on labels, names or users.
fn selects(filter: Node, namespace: &str) -> Option<bool> {
    let resources = filter.get("resources")?;
    let has = |key, value| {
        !resources.is_filled(key)
            || resources
                .items_at(key)
                .any(|it| glob::matches(&it.text(), value))
    };
    let is_selected = has("namespaces", namespace)
        && (has("kinds", "Pod") || has("kinds", "v1/Pod"))
        && has("operations", "CREATE");
    let is_known = |field: Node| {
        field
            .key_text()
            .is_some_and(|key| matches!(&*key, "kinds" | "namespaces" | "operations"))
    };
    (!is_selected || filter.len() == 1 && resources.entries().all(is_known)).then_some(is_selected)
}
