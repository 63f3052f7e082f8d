//! Builds with cluster administrator permissions.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::finding::Severity;
use seaworthy_engine::SetContext;
use seaworthy_model::access::{self, Access};
use seaworthy_model::{ChartRelease, ObjectSet, Workload};
use seaworthy_yaml::Node;

use super::ci;
use crate::rbac::takeover::takeover;
use crate::registry::labels::title;

pub(crate) fn check(context: &SetContext) {
    let accounts = accounts(context);
    if !accounts.is_empty() {
        check_bindings(context, &accounts);
    }
    for (index, object) in context.indexed() {
        let release = ChartRelease::of(object).filter(|release| release.chart == "gitlab-runner");
        let access = release.and_then(|release| release.value("/rbac/clusterWideAccess"));
        if let Some(access) = access.filter(|access| access.as_bool() == Some(true)) {
            let object = &context.objects[index];
            let words =
                format!("builds of {object} can create pods and read Secrets in all namespaces");
            context.report((index, access), words).case("cluster-wide");
        }
    }
}

/// The ServiceAccounts of builds, by namespace and name, each with one of its workloads.
type BuildAccounts<'s, 't> = FxHashMap<(Cow<'t, str>, Cow<'t, str>), Workload<'s, 't>>;

fn accounts<'s, 't>(set: &'s ObjectSet<'t>) -> BuildAccounts<'s, 't> {
    let mut found = BuildAccounts::default();
    for workload in set.workloads() {
        let has_token = workload.pod.spec.bool_at("automountServiceAccountToken") != Some(false);
        if let (true, Some(namespace)) = (has_token, &workload.object.namespace)
            && ci::part(workload.object, Some(workload)).is_some()
        {
            let name = workload
                .pod
                .account()
                .map_or(Cow::Borrowed("default"), Node::text);
            found.entry((namespace.clone(), name)).or_insert(workload);
        }
    }
    found
}

fn check_bindings<'t>(context: &SetContext<'_, 't>, accounts: &BuildAccounts<'_, 't>) {
    let access = Access::of(context);
    for (index, binding) in context.indexed() {
        if !access::is_binding(binding) || binding.kind != "ClusterRoleBinding" {
            continue;
        }
        let Some(name) = binding.root.at("/roleRef/name") else {
            continue;
        };
        let case = match &*name.text() {
            "cluster-admin" => Some("cluster-admin"),
            "admin" => Some("takeover"),
            _ => access.bound_by(binding).and_then(|role| {
                let rules = access.rules(role).into_iter();
                rules
                    .filter_map(|(_, rule)| takeover(rule))
                    .map(|(case, _)| case)
                    .min()
            }),
        };
        let Some(case) = case else { continue };
        let bound = access::subjects(binding)
            .find_map(|subject| accounts.get(&access::account(binding, subject)?));
        let Some(workload) = bound else { continue };
        let what = match case {
            "cluster-admin" => "have full control of the cluster",
            _ => "can take over the cluster",
        };
        let message = format!("builds of {} {what}", title(workload.object));
        let end = workload
            .pod
            .account()
            .unwrap_or_else(|| context.name_of(workload.index).node);
        context
            .report((index, name), message)
            .case(case)
            .label((workload.index, end), "ServiceAccount used here")
            .severity((case == "takeover").then_some(Severity::Warning));
    }
}
