//! Roles that are `cluster-admin` under another name.

use rustc_hash::FxHashSet;
use seaworthy_engine::SetContext;
use seaworthy_model::access;

use super::roles;

pub(crate) fn check(context: &SetContext) {
    let bindings = context
        .objects
        .iter()
        .filter(|object| access::is_binding(object));
    let bound: FxHashSet<_> = bindings.filter_map(access::bound_name).collect();
    let roles = context.each_object().filter(|it| {
        it.object.group() == "rbac.authorization.k8s.io"
            && matches!(&*it.object.kind, "Role" | "ClusterRole")
    });
    for context in roles {
        let role = context.object;
        if access::is_managed(role) || bound.contains(&access::name_of(role)) {
            continue;
        }
        for rule in access::rules(role).filter(|rule| roles::grants_everything(*rule)) {
            let is_cluster_wide = role.kind == "ClusterRole";
            let (case, what) = if is_cluster_wide {
                (None, "in the cluster, like `cluster-admin`")
            } else {
                (Some("namespace"), "in its namespace")
            };
            let groups = rule.get("apiGroups").unwrap_or(rule);
            let message = format!("{} `{}` grants everything {what}", role.kind, role.name);
            context.report(groups, message).case(case);
        }
    }
}
