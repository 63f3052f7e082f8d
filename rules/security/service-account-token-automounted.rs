//! ServiceAccount tokens in pods that might not need them.

use seaworthy_engine::{Anchor, ObjectContext, SetContext};
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use super::account::{self, AccountIndex};

pub(crate) fn check(context: &SetContext) {
    let accounts = AccountIndex::of(context);
    for context in context.each_pod() {
        pod(&context, context.workload, &accounts);
    }
    for context in context.each_object() {
        declared(&context, &accounts);
    }
}

fn pod<'t>(
    context: &ObjectContext<'_, 't>,
    workload: Workload<'_, 't>,
    accounts: &AccountIndex<'_, 't>,
) {
    let spec = workload.pod.spec;
    let account = account::of(workload.pod);
    let namespace = workload.object.namespace.as_deref();
    if !accounts.gives_token(workload.pod, namespace) || mounts_a_token(workload) {
        return;
    }
    let (case, rights) = match accounts.is_bound(&account.name, namespace) {
        true => ("bound", "is bound to a role"),
        false => ("pod", "has no known role"),
    };
    let message = format!(
        "{} mounts the token of `{}`, which {rights}",
        workload.object, account.name
    );
    let mark = match account.node {
        Some(node) => Anchor::Value(node),
        None => Anchor::missing(spec, "automountServiceAccountToken"),
    };
    context.report(mark, message).case(case).likely();
}

/// Whether the pod explicitly mounts a token, and therefore needs it.
fn mounts_a_token(workload: Workload) -> bool {
    let sources = workload
        .pod
        .volumes()
        .filter_map(|volume| volume.at("/projected/sources"));
    let mut sources = sources.flat_map(Node::items);
    sources.any(|source| source.get("serviceAccountToken").is_some())
}

fn declared(context: &ObjectContext, accounts: &AccountIndex) -> Option<()> {
    let object = Some(context.object).filter(|object| object.is("", "ServiceAccount"))?;
    // A custom account is meant to be used, but pods get `default` implicitly.
    let is_meant = object.name != "default" && !account::enables_token(object.root);
    let is_off = is_meant
        || account::disables_token(object.root)
        || accounts.is_disabled_by_all_pods(&object.name, object.namespace.as_deref());
    let name = object.root.at("/metadata/name").filter(|_| !is_off)?;
    let message = format!(
        "ServiceAccount `{}` mounts its token in pods by default",
        object.name
    );
    context.report(name, message).case("service-account");
    Some(())
}
