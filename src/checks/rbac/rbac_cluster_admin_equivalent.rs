//! Roles that are `cluster-admin` under another name.

use rustc_hash::FxHashSet;

use super::roles;
use crate::finding::Violation;
use crate::manifest::{ObjectSet, access};
use crate::rule::{Anchor, Params, Target, for_each_subject};

pub(super) fn check(set: &ObjectSet<'_>, _: Params<'_>, out: &mut Vec<Violation>) {
    let bindings = set
        .objects
        .iter()
        .filter(|object| access::is_binding(object));
    let bound: FxHashSet<_> = bindings.filter_map(access::bound_name).collect();
    for_each_subject(set, |subject| {
        let Some((_, role)) = subject
            .object
            .filter(|_| subject.target() == Target::RbacRule)
        else {
            return;
        };
        let is_told_elsewhere = access::is_managed(role) || bound.contains(&access::name_of(role));
        if is_told_elsewhere || !roles::grants_everything(subject.node) {
            return;
        }
        let is_cluster_wide = role.kind == "ClusterRole";
        let (case, what) = if is_cluster_wide {
            (None, "in the whole cluster, as `cluster-admin` does")
        } else {
            (Some("namespace"), "in its namespace")
        };
        let groups = subject.node.get("apiGroups").unwrap_or(subject.node);
        let message = format!("{} `{}` grants everything {what}", role.kind, role.name);
        out.push(Violation {
            case: case.map(Into::into),
            ..subject.violation(Anchor::Value(groups), message)
        });
    });
}
