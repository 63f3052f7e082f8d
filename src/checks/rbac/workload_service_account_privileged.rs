//! Workloads whose token leads to the whole cluster.

use super::reach::Reach;
use crate::checks::security::account::Accounts;
use crate::finding::Violation;
use crate::manifest::access;
use crate::manifest::{ObjectSet, Workload};
use crate::rule::{Anchor, Params, Subject, Target, for_each_subject};
use crate::yaml::Node;

pub(super) fn check(set: &ObjectSet<'_>, _: Params<'_>, out: &mut Vec<Violation>) {
    if !set.objects.iter().any(access::is_binding) {
        return;
    }
    let reach = Reach::of(set);
    let accounts = Accounts::of(set);
    for_each_subject(set, |subject| {
        if let Some(workload) = subject.workload.filter(|_| subject.target() == Target::Pod) {
            out.extend(judge(subject, workload, &reach, &accounts));
        }
    });
}

fn judge<'t>(
    subject: &Subject<'_, 't>,
    workload: Workload<'_, 't>,
    reach: &Reach<'t>,
    accounts: &Accounts<'_, 't>,
) -> Option<Violation> {
    let account = workload.pod.account();
    let name = account.map_or("default".into(), Node::text);
    let object = workload.object;
    let namespace = object.namespace.as_deref();
    let power = reach.power(namespace, &name)?;
    if !accounts.gives_token(workload.pod, namespace) {
        return None;
    }
    let message = format!("{} `{}` carries {}", object.kind, object.name, power.words);
    let mark = account.map_or(
        Anchor::Missing {
            parent: workload.pod.spec,
            field: "serviceAccountName",
        },
        Anchor::Value,
    );
    let labels = reach.way(power);
    Some(Violation {
        case: Some(power.case.into()),
        hops: labels.len(),
        labels,
        ..subject.violation(mark, message)
    })
}
