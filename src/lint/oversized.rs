//! Sets apart the objects whose lists are so long that comparing their items with each other is over the budget.
//!
//! Many rules compare mounts with volumes, or ports with ports. Only the rules that look at each item once check such an object, and
//! its file is a gap.

use std::cell::RefCell;

use rustc_hash::FxHashMap;
use seaworthy_engine::{Engine, Rule, RuleViolation, Target};
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;

use super::Linter;
use super::file_policy::SetPolicies;

/// Upper limit for the items of an object that are in long lists and mappings.
const MAX_ITEMS: usize = 1500;
/// A shorter list or mapping does not count.
const LONG: usize = 64;
/// Upper limit for the violations of each rule in the oversized objects of a set.
const MAX_VIOLATIONS: usize = 100;

/// The kinds that start no pods, and whose items rules compare.
const KINDS: [&str; 6] = [
    "ClusterRole",
    "ClusterRoleBinding",
    "Ingress",
    "Role",
    "RoleBinding",
    "Service",
];

/// Returns the set without its oversized objects, and a set of those; `None` if it has none.
pub(super) fn split<'t>(set: &ObjectSet<'t>) -> Option<(ObjectSet<'t>, ObjectSet<'t>)> {
    let is_oversized = |(index, object): &(usize, &Object<'_>)| {
        let is_compared = KINDS.contains(&&*object.kind) || set.workload(*index).is_some();
        // An item takes at least two bytes.
        is_compared && object.root.span().len() > 2 * MAX_ITEMS && items(object.root) > MAX_ITEMS
    };
    let indexes: Vec<_> = set
        .indexed()
        .filter(is_oversized)
        .map(|(index, _)| index)
        .collect();
    if indexes.is_empty() {
        return None;
    }
    let mut rest = set.subset(|index| indexes.binary_search(&index).is_err());
    let oversized = set.subset(|index| indexes.binary_search(&index).is_ok());
    rest.has_gap = true;
    rest.component_views = set.component_views;
    for object in &oversized.objects {
        rest.add_over_budget(object.source, object.to_string());
    }
    Some((rest, oversized))
}

/// Runs the rules that look at each item once: those about access to the node, and those that are written as schemas.
pub(super) fn violations(
    linter: &Linter<'_>,
    oversized: &ObjectSet<'_>,
    policies: &SetPolicies<'_>,
) -> Vec<RuleViolation> {
    let is_linear = |rule: &Rule| {
        let is_about_node =
            rule.file.topic.as_deref() == Some("node-access") && *rule.group != *"bootstrap";
        // The rules about RBAC repeat each violation at the bindings.
        let is_per_item = !matches!(
            rule.file.target,
            None | Some(Target::Document | Target::RbacRule)
        );
        is_about_node || rule.file.is_declared() && is_per_item
    };
    let rules =
        (0..linter.rules.len()).filter(|&rule| linter.runs(rule) && is_linear(&linter.rules[rule]));
    let counts = RefCell::new(FxHashMap::<_, usize>::default());
    let wants = |rule, found: &_| {
        let mut counts = counts.borrow_mut();
        let count = counts.entry(rule).or_default();
        let is_wanted = *count < MAX_VIOLATIONS && linter.enables(policies, oversized, rule, found);
        *count += usize::from(is_wanted);
        is_wanted
    };
    Engine::new(linter.rules, rules.collect()).check(oversized, &wants)
}

fn items(root: Node<'_>) -> usize {
    let (mut count, mut pending) = (0, vec![root]);
    while let Some(node) = pending.pop().filter(|_| count <= MAX_ITEMS) {
        let before = pending.len();
        pending.extend(node.entries().chain(node.items()));
        count += Some(pending.len() - before)
            .filter(|length| *length >= LONG)
            .unwrap_or(0);
    }
    count
}
