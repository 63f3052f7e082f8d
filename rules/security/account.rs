//! Indexes ServiceAccounts with their pods and bindings.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_model::{Object, ObjectSet, PodSpec};
use seaworthy_yaml::Node;

/// The account a pod runs under.
pub(super) struct PodAccount<'t> {
    /// Its name; `default` if the pod sets none.
    pub(super) name: Cow<'t, str>,
    /// The pod's reference to it.
    pub(super) node: Option<Node<'t>>,
}

/// The account that the pod runs under.
pub(super) fn of<'t>(pod: &PodSpec<'t>) -> PodAccount<'t> {
    let node = pod.account();
    PodAccount {
        name: node.map_or(Cow::Borrowed("default"), Node::text),
        node,
    }
}

/// The pods that run under accounts of one name, each with its namespace.
type Pods<'s, 't> = Vec<(Option<Cow<'t, str>>, &'s PodSpec<'t>)>;

/// The ServiceAccounts of a set, by name. An unset namespace matches any.
#[derive(Default)]
pub(crate) struct AccountIndex<'s, 't> {
    bound: FxHashMap<Cow<'t, str>, Vec<Option<Cow<'t, str>>>>,
    declared: FxHashMap<Cow<'t, str>, Vec<&'s Object<'t>>>,
    pods: FxHashMap<Cow<'t, str>, Pods<'s, 't>>,
}

impl<'s, 't> AccountIndex<'s, 't> {
    /// The accounts of a set.
    pub(crate) fn of(set: &'s ObjectSet<'t>) -> Self {
        let mut accounts = Self::default();
        for object in &set.objects {
            if object.is("", "ServiceAccount") {
                accounts
                    .declared
                    .entry(object.name.clone())
                    .or_default()
                    .push(object);
            } else if object.is("rbac.authorization.k8s.io", "RoleBinding")
                || object.is("rbac.authorization.k8s.io", "ClusterRoleBinding")
            {
                accounts.add_binding(object);
            }
        }
        for workload in set.workloads() {
            let namespace = workload.object.namespace.clone();
            let pods = accounts.pods.entry(of(workload.pod).name).or_default();
            pods.push((namespace, workload.pod));
        }
        accounts
    }

    fn add_binding(&mut self, binding: &Object<'t>) {
        for subject in binding.root.items_at("subjects") {
            let is_account = subject.has_text("kind", "ServiceAccount");
            if let Some(name) = subject.get("name").filter(|_| is_account) {
                let namespace = subject
                    .text_at("namespace")
                    .or_else(|| binding.namespace.clone());
                self.bound.entry(name.text()).or_default().push(namespace);
            }
        }
    }

    /// Whether a role of any kind is bound to the account.
    pub(super) fn is_bound(&self, name: &str, namespace: Option<&str>) -> bool {
        let bound = self.bound.get(name).into_iter().flatten();
        bound
            .into_iter()
            .any(|other| may_be_same(other.as_deref(), namespace))
    }

    /// Whether the account has pods in the set and they all disable the token mount.
    pub(super) fn is_disabled_by_all_pods(&self, name: &str, namespace: Option<&str>) -> bool {
        let pods = self.pods.get(name).into_iter().flatten();
        let mut same = pods
            .filter(|(other, _)| may_be_same(other.as_deref(), namespace))
            .peekable();
        same.peek().is_some() && same.all(|(_, pod)| disables_token(pod.spec))
    }

    /// Whether a pod mounts its token. The pod's setting overrides the account's.
    pub(crate) fn gives_token(&self, pod: &PodSpec, namespace: Option<&str>) -> bool {
        wants_token(pod.spec).unwrap_or_else(|| !self.disables_automount(&of(pod).name, namespace))
    }

    /// Whether the account disables the token mount.
    fn disables_automount(&self, name: &str, namespace: Option<&str>) -> bool {
        let declared = self.declared.get(name).into_iter().flatten();
        let mut same =
            declared.filter(|object| may_be_same(object.namespace.as_deref(), namespace));
        same.any(|object| disables_token(object.root))
    }
}

/// Whether a pod or account sets `automountServiceAccountToken: false`.
pub(super) fn disables_token(node: Node) -> bool {
    wants_token(node) == Some(false)
}

/// Whether it explicitly sets the field to true.
pub(super) fn enables_token(node: Node) -> bool {
    wants_token(node) == Some(true)
}

fn wants_token(node: Node) -> Option<bool> {
    node.bool_at("automountServiceAccountToken")
}

fn may_be_same(one: Option<&str>, other: Option<&str>) -> bool {
    one.zip(other).is_none_or(|(one, other)| one == other)
}
