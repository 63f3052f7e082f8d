//! Bound ServiceAccounts that several workloads share.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_engine::SetContext;
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use super::account::{self, AccountIndex};

/// Namespace and name of an account.
type AccountKey<'t> = (Option<Cow<'t, str>>, Cow<'t, str>);

pub(crate) fn check(context: &SetContext) {
    let accounts = AccountIndex::of(context);
    let mut first: FxHashMap<AccountKey<'_>, (Workload<'_, '_>, Node<'_>)> = FxHashMap::default();
    for context in context.each_pod() {
        let account = account::of(context.pod);
        let Some(node) = account.node.filter(|_| account.name != "default") else {
            continue;
        };
        let object = context.object;
        if !accounts.is_bound(&account.name, object.namespace.as_deref())
            || context.workload.is_hook()
        {
            continue;
        }
        let name = (object.namespace.clone(), account.name.clone());
        let Some((other, place)) = first.get(&name) else {
            first.insert(name, (context.workload, node));
            continue;
        };
        let message = format!(
            "{object} shares ServiceAccount `{}` with {}",
            account.name, other.object
        );
        context
            .report(node, message)
            .label((other.index, *place), "also used here");
    }
}
