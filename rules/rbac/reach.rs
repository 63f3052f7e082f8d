//! Finds the ServiceAccounts that can take over the cluster, directly or through other accounts.

use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::Label;
use seaworthy_engine::label_of;
use seaworthy_model::access::{self, Access};
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;

use super::takeover::{ControlledAccounts, control, takeover};

/// Namespace and name of a ServiceAccount.
pub(super) type AccountName<'t> = (Cow<'t, str>, Cow<'t, str>);

/// The accounts that can take over the cluster.
pub(super) struct TakeoverReach<'t> {
    powers: Vec<Takeover<'t>>,
    by_account: FxHashMap<AccountName<'t>, usize>,
}

/// The permission that lets an account take over the cluster.
pub(super) struct Takeover<'t> {
    account: AccountName<'t>,
    /// The rule's case: `cluster-admin`, `takeover`, or `escalation` through another account.
    pub(super) case: &'static str,
    /// The method, for the message.
    pub(super) words: String,
    steps: Vec<Label>,
    /// The next account in an escalation.
    next: Option<usize>,
}

/// A permission to act as other accounts in a namespace.
struct Impersonation<'t> {
    account: AccountName<'t>,
    words: &'static str,
    labels: Vec<Label>,
}

/// The steps into a namespace: to any of its accounts, and to accounts with running pods.
#[derive(Default)]
struct Steps<'t> {
    to_accounts: Vec<Impersonation<'t>>,
    to_pods: Vec<Impersonation<'t>>,
}

/// Maximum number of labels in a finding.
const MAX_STEPS: usize = 12;

impl<'t> TakeoverReach<'t> {
    pub(super) fn of(set: &ObjectSet<'t>) -> Self {
        let access = Access::of(set);
        let mut reach = Self {
            powers: Vec::new(),
            by_account: FxHashMap::default(),
        };
        let mut steps: FxHashMap<Cow<'t, str>, Steps<'t>> = FxHashMap::default();
        for account in accounts(set) {
            reach.evaluate(&access, account, &mut steps);
        }
        reach.follow(&running(set), steps);
        reach
    }

    /// Looks up an account. If its namespace is unknown, its name must be unique.
    pub(super) fn power(&self, namespace: Option<&str>, name: &str) -> Option<&Takeover<'t>> {
        let found = match namespace {
            Some(namespace) => self
                .by_account
                .get(&(namespace.into(), name.into()))
                .copied(),
            None => {
                let mut same =
                    (0..self.powers.len()).filter(|at| self.powers[*at].account.1 == name);
                same.next().filter(|_| same.next().is_none())
            }
        };
        Some(&self.powers[found?])
    }

    /// Returns a label for each step from the account to the takeover.
    pub(super) fn path_labels(&self, power: &Takeover<'t>) -> Vec<Label> {
        let mut way = power.steps.clone();
        let mut next = power.next;
        while let Some(power) = next
            .map(|next| &self.powers[next])
            .filter(|_| way.len() < MAX_STEPS)
        {
            let mut steps = power.steps.clone();
            if let Some(first) = steps.first_mut() {
                first.message = format!("ServiceAccount `{}` bound here", power.account.1);
            }
            way.append(&mut steps);
            next = power.next;
        }
        way
    }

    /// Records an account's strongest direct permission, or else its possible steps.
    fn evaluate(
        &mut self,
        access: &Access<'_, 't>,
        account: AccountName<'t>,
        steps: &mut FxHashMap<Cow<'t, str>, Steps<'t>>,
    ) {
        let (namespace, name) = &account;
        let user = format!("system:serviceaccount:{namespace}:{name}");
        let own = format!("system:serviceaccounts:{namespace}");
        let groups = ["system:serviceaccounts", &own, "system:authenticated"];
        let mut worst: Option<(&str, &str, Vec<Label>)> = None;
        let mut taken: Vec<(Cow<'t, str>, ControlledAccounts, Vec<Label>)> = Vec::new();
        for (binding, _) in access.bindings(&user, &groups) {
            let is_everywhere = binding.kind == "ClusterRoleBinding";
            for (right, labels) in permissions(access, binding) {
                if is_everywhere {
                    let Some((case, words)) = right.takeover() else {
                        continue;
                    };
                    if worst.as_ref().is_none_or(|(other, ..)| case < *other) {
                        worst = Some((case, words, labels));
                    }
                } else if let (Some(control), Some(place)) = (right.control(), &binding.namespace) {
                    taken.push((place.clone(), control, labels));
                }
            }
        }
        if let Some((case, words, labels)) = worst {
            return self.add(Takeover {
                account,
                case,
                words: words.to_owned(),
                steps: labels,
                next: None,
            });
        }
        for (place, control, labels) in taken {
            let into = steps.entry(place).or_default();
            let (list, words) = match control {
                ControlledAccounts::Accounts(words) => (&mut into.to_accounts, words),
                ControlledAccounts::Pods(words) => (&mut into.to_pods, words),
            };
            list.push(Impersonation {
                account: account.clone(),
                words,
                labels,
            });
        }
    }

    fn add(&mut self, power: Takeover<'t>) {
        self.by_account
            .insert(power.account.clone(), self.powers.len());
        self.powers.push(power);
    }

    /// Searches backward from privileged accounts to those that can act as them, shortest path first.
    fn follow(
        &mut self,
        running: &FxHashSet<AccountName<'t>>,
        mut steps: FxHashMap<Cow<'t, str>, Steps<'t>>,
    ) {
        let mut pending: VecDeque<_> = (0..self.powers.len()).collect();
        while let Some(at) = pending.pop_front() {
            let account = self.powers[at].account.clone();
            let Some(into) = steps.get_mut(&account.0) else {
                continue;
            };
            let mut found = std::mem::take(&mut into.to_accounts);
            if running.contains(&account) {
                found.append(&mut into.to_pods);
            }
            for step in found {
                if self.by_account.contains_key(&step.account) {
                    continue;
                }
                let (namespace, name) = &account;
                pending.push_back(self.powers.len());
                self.add(Takeover {
                    account: step.account,
                    case: "escalation",
                    words: format!("{} as `{namespace}/{name}`", step.words),
                    steps: step.labels,
                    next: Some(at),
                });
            }
        }
    }
}

/// A rule, or the permissions of a built-in role.
enum Permission<'t> {
    Rule(Node<'t>),
    Everything,
    Editing,
}

impl Permission<'_> {
    fn takeover(&self) -> Option<(&'static str, &'static str)> {
        match self {
            Self::Rule(rule) => takeover(*rule),
            Self::Everything => Some(("cluster-admin", "using its `cluster-admin` token")),
            Self::Editing => Some(("takeover", "creating pods in any namespace")),
        }
    }

    fn control(&self) -> Option<ControlledAccounts> {
        match self {
            Self::Rule(rule) => control(*rule),
            Self::Everything | Self::Editing => Some(ControlledAccounts::Accounts("creating pods")),
        }
    }
}

/// Returns a binding's permissions, with labels for the binding and the rule.
fn permissions<'t>(
    access: &Access<'_, 't>,
    binding: &Object<'t>,
) -> Vec<(Permission<'t>, Vec<Label>)> {
    let Some(name) = binding.root.at("/roleRef/name") else {
        return Vec::new();
    };
    let bound = label_of(binding, name, "bound here");
    let is_cluster_role =
        access::bound_name(binding).is_some_and(|(kind, ..)| kind == "ClusterRole");
    // <https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles>
    let built_in = match &*name.text() {
        "cluster-admin" => Some(Permission::Everything),
        "admin" | "edit" => Some(Permission::Editing),
        _ => None,
    };
    if let Some(right) = built_in.filter(|_| is_cluster_role) {
        return vec![(right, vec![bound])];
    }
    let rules = access.bound_by(binding).map(|role| access.rules(role));
    let rules = rules.into_iter().flatten().map(|(role, rule)| {
        let resources = rule.get("resources").unwrap_or(rule);
        let granted = label_of(role, resources, "granted here");
        (Permission::Rule(rule), vec![bound.clone(), granted])
    });
    rules.collect()
}

/// Returns every account that the set refers to, in sorted order.
fn accounts<'t>(set: &ObjectSet<'t>) -> BTreeSet<AccountName<'t>> {
    let declared = set
        .objects
        .iter()
        .filter(|object| object.is("", "ServiceAccount"));
    let declared = declared.filter_map(|it| Some((it.namespace.clone()?, it.name.clone())));
    let bindings = set
        .objects
        .iter()
        .filter(|object| access::is_binding(object));
    let bound = bindings.flat_map(|binding| {
        let subjects = access::subjects(binding);
        subjects.filter_map(|subject| access::account(binding, subject))
    });
    declared.chain(bound).chain(running(set)).collect()
}

/// The accounts that pods of the set run under.
fn running<'t>(set: &ObjectSet<'t>) -> FxHashSet<AccountName<'t>> {
    let accounts = set.workloads().filter_map(|workload| {
        let name = workload.pod.account().map_or("default".into(), Node::text);
        Some((workload.object.namespace.clone()?, name))
    });
    accounts.collect()
}
