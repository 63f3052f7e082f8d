//! Workloads whose token can take over the cluster.

use seaworthy_engine::{Anchor, ObjectContext, SetContext};
use seaworthy_model::{Workload, access};
use seaworthy_yaml::Node;

use super::reach::TakeoverReach;
use crate::security::account::AccountIndex;

pub(crate) fn check(context: &SetContext) {
    if !context.objects.iter().any(access::is_binding) {
        return;
    }
    let reach = TakeoverReach::of(context);
    let accounts = AccountIndex::of(context);
    for pod in context.each_pod() {
        evaluate(&pod, pod.workload, &reach, &accounts);
    }
}

fn evaluate<'t>(
    context: &ObjectContext<'_, 't>,
    workload: Workload<'_, 't>,
    reach: &TakeoverReach<'t>,
    accounts: &AccountIndex<'_, 't>,
) -> Option<()> {
    let account = workload.pod.account();
    let name = account.map_or("default".into(), Node::text);
    let object = workload.object;
    let namespace = object.namespace.as_deref();
    let power = reach.power(namespace, &name)?;
    if !accounts.gives_token(workload.pod, namespace) {
        return None;
    }
    let message = format!("{object} can take over the cluster by {}", power.words);
    let mark = account.map_or(
        Anchor::missing(workload.pod.spec, "serviceAccountName"),
        Anchor::Value,
    );
    let labels = reach.path_labels(power);
    context.report(mark, message).case(power.case).path(labels);
    Some(())
}
