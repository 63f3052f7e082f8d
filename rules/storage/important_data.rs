//! Finds the claims with important data, by StorageClass.

use std::collections::BTreeMap;

use seaworthy_base::finding::Label;
use seaworthy_engine::label_in;
use seaworthy_model::graph::{ClaimUse, StorageClass};
use seaworthy_model::{ObjectSet, WorkloadRole, defaults};

/// A use of a claim, and the class it has.
pub(super) type ClassUse<'s, 't> = (&'s ClaimUse<'t>, &'s StorageClass<'t>);

/// Workload roles whose data cannot be recreated.
pub(super) const DATA_STORE_ROLES: &[WorkloadRole] = &[
    WorkloadRole::Database,
    WorkloadRole::ObjectStore,
    WorkloadRole::Registry,
    WorkloadRole::Vcs,
];

/// Returns the claim uses of workloads with these roles, except those named as tests or caches.
pub(super) fn uses_by<'s, 't>(
    set: &'s ObjectSet<'t>,
    roles: &[WorkloadRole],
) -> impl Iterator<Item = &'s ClaimUse<'t>> {
    let graph = set.graph();
    graph
        .claim_uses()
        .iter()
        .filter(move |used| graph.has_role(used.user, roles) && !has_disposable_name(set, used))
}

fn has_disposable_name(set: &ObjectSet, used: &ClaimUse) -> bool {
    let name = set.objects[used.user].name.to_ascii_lowercase();
    let words = ["cache", "scratch", "test", "tmp"];
    words.iter().any(|word| name.contains(word))
}

/// Returns the number of members or pods, if known.
pub(super) fn members(set: &ObjectSet, used: &ClaimUse) -> Option<i64> {
    let replicas = match used.claim {
        Some(_) => set.objects[used.user].root.at("/spec/replicas"),
        None => used.members,
    };
    defaults::REPLICAS.or(replicas)
}

/// The uses by class of the set, in the order of the classes.
pub(super) fn by_class<'s, 't>(
    uses: impl Iterator<Item = &'s ClaimUse<'t>>,
) -> BTreeMap<usize, Vec<ClassUse<'s, 't>>>
where
    't: 's,
{
    let mut found: BTreeMap<usize, Vec<_>> = BTreeMap::new();
    for used in uses {
        let class = used.class.as_ref();
        if let Some((class, edge)) = class.and_then(|class| Some((class, class.edge?))) {
            found.entry(edge.to.object).or_default().push((used, class));
        }
    }
    found
}

/// Maximum number of labels per finding.
const MAX_LABELS: usize = 5;

/// Labels each reference to the class.
pub(super) fn labels<'t>(set: &ObjectSet<'t>, uses: &[ClassUse<'_, 't>]) -> Vec<Label> {
    let label = |(used, class): &ClassUse<'_, 't>| {
        let words = format!("used by `{}`", set.objects[used.user].name);
        label_in(set, class.from.object, class.from.node, words)
    };
    uses.iter().take(MAX_LABELS).map(label).collect()
}

/// Lists the users: "`orders`", or "`orders` and 2 more".
pub(super) fn subject_text(set: &ObjectSet, uses: &[ClassUse]) -> String {
    let mut users: Vec<usize> = uses.iter().map(|(used, _)| used.user).collect();
    users.dedup();
    match users.as_slice() {
        [] => String::new(),
        [one] => format!("`{}`", set.objects[*one].name),
        [first, rest @ ..] => format!("`{}` and {} more", set.objects[*first].name, rest.len()),
    }
}
