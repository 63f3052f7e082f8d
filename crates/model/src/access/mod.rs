//! RBAC roles, bindings and permissions, as the Kubernetes authorizer and the role aggregation controller evaluate them.

mod request;

use std::borrow::Cow;

use rustc_hash::{FxHashMap, FxHashSet};

pub use request::Request;

use super::{Object, ObjectSet, Selector};
use seaworthy_yaml::Node;

/// The API group of roles and bindings.
const GROUP: &str = "rbac.authorization.k8s.io";

/// Kind, namespace and name of a role; the namespace of a ClusterRole is empty.
pub type RoleName<'t> = (Cow<'t, str>, Cow<'t, str>, Cow<'t, str>);

/// The roles and bindings of a set.
#[derive(Debug)]
pub struct Access<'s, 't> {
    roles: FxHashMap<RoleName<'t>, &'s Object<'t>>,
    cluster_roles: Vec<&'s Object<'t>>,
    /// Bindings by subject.
    bindings: FxHashMap<BindingSubject<'t>, Vec<(&'s Object<'t>, Node<'t>)>>,
}

/// A subject of a binding.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum BindingSubject<'t> {
    User(Cow<'t, str>),
    Group(Cow<'t, str>),
    /// Namespace and name.
    Account(Cow<'t, str>, Cow<'t, str>),
}

impl<'s, 't> Access<'s, 't> {
    /// The roles and bindings of this set.
    #[must_use]
    pub fn of(set: &'s ObjectSet<'t>) -> Self {
        let roles = set.objects.iter().filter(|object| is_role(object));
        let mut bindings: FxHashMap<_, Vec<_>> = FxHashMap::default();
        for binding in set.objects.iter().filter(|object| is_binding(object)) {
            for subject in subjects(binding) {
                if let Some(holder) = BindingSubject::of(binding, subject) {
                    bindings.entry(holder).or_default().push((binding, subject));
                }
            }
        }
        Self {
            roles: roles.clone().map(|role| (name_of(role), role)).collect(),
            cluster_roles: roles.filter(|role| role.kind == "ClusterRole").collect(),
            bindings,
        }
    }

    /// Every role.
    pub fn roles(&self) -> impl Iterator<Item = &'s Object<'t>> {
        self.roles.values().copied()
    }

    /// The role that a binding binds, if the set has it.
    #[must_use]
    pub fn bound_by(&self, binding: &Object<'t>) -> Option<&'s Object<'t>> {
        self.roles.get(&bound_name(binding)?).copied()
    }

    /// Returns the effective rules of a role, each with the role that defines it. An aggregated ClusterRole has only the rules of
    /// the roles that it selects, because the controller overwrites its own.
    #[must_use]
    pub fn rules(&self, role: &'s Object<'t>) -> Vec<(&'s Object<'t>, Node<'t>)> {
        let mut found = Vec::new();
        let mut seen = FxHashSet::from_iter([&*role.name]);
        let mut pending = vec![role];
        while let Some(role) = pending.pop() {
            let Some(aggregation) = role.root.get("aggregationRule") else {
                found.extend(rules(role).map(|rule| (role, rule)));
                continue;
            };
            let selectors = aggregation.items_at("clusterRoleSelectors");
            let selectors: Vec<_> = selectors.filter_map(|it| Selector::new(Some(it))).collect();
            let parts = self.cluster_roles.iter().filter(|part| {
                let labels = part.root.at("/metadata/labels");
                let label = |key: &str| labels?.get(key).map(Node::text);
                selectors.iter().any(|selector| selector.matches(label))
            });
            pending.extend(parts.filter(|part| seen.insert(&*part.name)));
        }
        found
    }

    /// Returns the bindings that apply to a user with these groups, each with the matching subject. A ServiceAccount is the user
    /// `system:serviceaccount:NAMESPACE:NAME`.
    #[must_use]
    pub fn bindings(&self, user: &str, groups: &[&str]) -> Vec<(&'s Object<'t>, Node<'t>)> {
        let account = user.strip_prefix("system:serviceaccount:");
        let account = account.and_then(|account| account.split_once(':'));
        let account =
            account.map(|(space, name)| BindingSubject::Account(space.into(), name.into()));
        let groups = groups
            .iter()
            .map(|group| BindingSubject::Group((*group).into()));
        let holders = std::iter::once(BindingSubject::User(user.into())).chain(account);
        let found = holders
            .chain(groups)
            .filter_map(|holder| self.bindings.get(&holder));
        found.flatten().copied().collect()
    }

    /// Returns whether a user with these groups can make a request in a namespace, or cluster-wide if there is no namespace.
    #[must_use]
    pub fn allows(
        &self,
        user: &str,
        groups: &[&str],
        namespace: Option<&str>,
        request: Request<'_>,
    ) -> bool {
        let mut bindings = self.bindings(user, groups).into_iter();
        bindings.any(|(binding, _)| {
            let counts = binding.kind == "ClusterRoleBinding"
                || namespace.is_some() && namespace == binding.namespace.as_deref();
            let role = self.bound_by(binding).filter(|_| counts);
            let rules = role.map(|role| self.rules(role)).unwrap_or_default();
            rules.iter().any(|(_, rule)| request.is_granted_by(*rule))
        })
    }
}

impl<'t> BindingSubject<'t> {
    /// A subject of a binding.
    fn of(binding: &Object<'t>, subject: Node<'t>) -> Option<Self> {
        let (kind, name) = kind_and_name(subject);
        match &*kind {
            "User" => Some(Self::User(name)),
            "Group" => Some(Self::Group(name)),
            _ => account(binding, subject).map(|(space, name)| Self::Account(space, name)),
        }
    }
}

/// Whether the object is a role.
#[must_use]
pub fn is_role(object: &Object<'_>) -> bool {
    object.is(GROUP, "Role") || object.is(GROUP, "ClusterRole")
}

/// Whether the object binds a role.
#[must_use]
pub fn is_binding(object: &Object<'_>) -> bool {
    object.is(GROUP, "RoleBinding") || object.is(GROUP, "ClusterRoleBinding")
}

/// Returns the identity of a role.
#[must_use]
pub fn name_of<'t>(role: &Object<'t>) -> RoleName<'t> {
    let namespace = match &*role.kind {
        "Role" => role.namespace.clone().unwrap_or_default(),
        _ => Cow::Borrowed(""),
    };
    (role.kind.clone(), namespace, role.name.clone())
}

/// The name prefixes of roles and bindings that Kubernetes, installers and clouds manage
/// (<https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings>,
/// <https://docs.aws.amazon.com/eks/latest/userguide/default-roles-users.html>).
const MANAGED: [&str; 4] = ["system:", "kubeadm:", "eks:", "gce:"];

/// Returns whether a role or binding name has a reserved prefix.
#[must_use]
pub fn is_reserved(name: &str) -> bool {
    MANAGED.iter().any(|beginning| name.starts_with(beginning))
}

/// Returns whether Kubernetes, an installer or a cloud manages the role or binding, and reverts changes to it.
#[must_use]
pub fn is_managed(object: &Object<'_>) -> bool {
    let labels = object.root.at("/metadata/labels");
    let is_own = matches!(
        (&*object.kind, &*object.name),
        ("ClusterRole", "cluster-admin" | "admin" | "edit" | "view")
            | ("ClusterRoleBinding", "cluster-admin")
    );
    is_own
        || is_reserved(&object.name)
        || labels.is_some_and(|labels| labels.get("kubernetes.io/bootstrapping").is_some())
}

/// Returns the identity of the role that a binding refers to.
#[must_use]
pub fn bound_name<'t>(binding: &Object<'t>) -> Option<RoleName<'t>> {
    let role = binding.root.get("roleRef")?;
    let kind = role.get("kind")?.text();
    let namespace = match &*kind {
        "Role" => binding.namespace.clone().unwrap_or_default(),
        _ => Cow::Borrowed(""),
    };
    Some((kind, namespace, role.get("name")?.text()))
}

/// Returns the subjects of a binding.
pub fn subjects<'t>(binding: &Object<'t>) -> impl Iterator<Item = Node<'t>> {
    binding.root.items_at("subjects")
}

/// Returns the kind and name of a subject.
#[must_use]
pub fn kind_and_name<'t>(subject: Node<'t>) -> (Cow<'t, str>, Cow<'t, str>) {
    let text = |key| subject.get(key).map(Node::text).unwrap_or_default();
    (text("kind"), text("name"))
}

/// Describes the subjects of a binding: ``ServiceAccount `ci/runner` and 2 more``.
#[must_use]
pub fn holders(binding: &Object<'_>) -> String {
    let mut all = subjects(binding);
    let first = all.next().map_or("no subject".to_owned(), described);
    match all.count() {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}

/// ``ServiceAccount `ci/runner` ``, ``Group `ops` ``.
#[must_use]
pub fn described(subject: Node<'_>) -> String {
    let (kind, name) = kind_and_name(subject);
    match subject.text_at("namespace") {
        Some(namespace) if !namespace.is_empty() => format!("{kind} `{namespace}/{name}`"),
        _ => format!("{kind} `{name}`"),
    }
}

/// Returns the namespace and name of a ServiceAccount subject. In a RoleBinding, the namespace defaults to that of the binding.
#[must_use]
pub fn account<'t>(
    binding: &Object<'t>,
    subject: Node<'t>,
) -> Option<(Cow<'t, str>, Cow<'t, str>)> {
    let (kind, name) = kind_and_name(subject);
    let own = || {
        binding
            .namespace
            .clone()
            .filter(|_| binding.kind == "RoleBinding")
    };
    let namespace = subject.text_at("namespace").or_else(own);
    Some((namespace.filter(|_| kind == "ServiceAccount")?, name))
}

/// Returns the rules of a role, without aggregation.
pub fn rules<'t>(role: &Object<'t>) -> impl Iterator<Item = Node<'t>> {
    role.root.items_at("rules")
}
