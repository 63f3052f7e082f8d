//! Bindings that make somebody cluster-admin.

use rustc_hash::FxHashSet;

use super::roles;
use crate::finding::Violation;
use crate::manifest::access::{self, Access};
use crate::manifest::{Object, ObjectSet};
use crate::rule::{Anchor, Params, Subject, Target, for_each_subject, of_case};
use crate::value::placeholder;
use crate::yaml::Node;

pub(super) fn check(set: &ObjectSet<'_>, params: Params<'_>, out: &mut Vec<Violation>) {
    let access = Access::of(set);
    let is_full = |role: &&Object<'_>| {
        let mut rules = access.rules(role).into_iter();
        rules.any(|(_, rule)| roles::grants_everything(rule))
    };
    let full: FxHashSet<_> = access
        .roles()
        .filter(is_full)
        .map(access::name_of)
        .collect();
    let declared: FxHashSet<_> = access.roles().map(access::name_of).collect();
    let is_listed = |role: &str| params.strings("roles").any(|name| name == role);
    for_each_subject(set, |subject| {
        let Some((_, binding)) = subject
            .object
            .filter(|(_, object)| subject.target() == Target::Object && access::is_binding(object))
        else {
            return;
        };
        let Some(role) = access::bound_name(binding) else {
            return;
        };
        // A ClusterRoleBinding binds no Role: the server refuses it, and its author means the ClusterRole.
        let is_meant = role.0 == "ClusterRole" || binding.kind == "ClusterRoleBinding";
        let is_named = is_meant && is_listed(&role.2);
        if !is_meant && is_listed(&role.2) && !declared.contains(&role) {
            out.extend(by_name(subject));
        }
        let is_managed = access::is_managed(binding);
        if !is_managed && (is_named || full.contains(&role)) {
            out.extend(judge(subject, binding));
        } else if !is_managed && binding.kind == "ClusterRoleBinding" {
            out.extend(of_every_namespace(subject, binding));
        }
    });
}

/// A binding to a Role that has the name of a ClusterRole and stands in none of the files.
fn by_name(subject: &Subject<'_, '_>) -> Option<Violation> {
    let name = subject.node.at("/roleRef/name")?;
    let message = format!(
        "this binds a Role `{}` of the namespace, not the ClusterRole: it is missing, or grants as much",
        name.text()
    );
    Some(of_case(
        "role-of-that-name",
        subject.violation(Anchor::Value(name), message),
    ))
}

/// A binding in the whole cluster to a role that Kubernetes has for the administrators or users of one namespace.
fn of_every_namespace<'t>(subject: &Subject<'_, 't>, binding: &Object<'t>) -> Option<Violation> {
    let role = binding.root.at("/roleRef/name")?;
    let first = access::subjects(binding).next()?;
    let name = role.text();
    matches!(&*name, "admin" | "edit").then(|| {
        let who = access::described(first);
        let message = format!("{who} gets `{name}` in every namespace, `kube-system` included");
        of_case(
            "every-namespace",
            subject.violation(Anchor::Value(role), message),
        )
    })
}

fn judge<'t>(subject: &Subject<'_, 't>, binding: &Object<'t>) -> Vec<Violation> {
    let is_cluster_wide = binding.kind == "ClusterRoleBinding";
    let scope = if is_cluster_wide {
        "in the whole cluster"
    } else {
        "in the namespace"
    };
    let Some(role) = binding.root.at("/roleRef/name") else {
        return Vec::new();
    };
    let mut found = Vec::new();
    let mut others = Vec::new();
    for bound in access::subjects(binding) {
        match everybody(bound).filter(|_| is_cluster_wide) {
            Some(who) => found.push(Violation {
                case: Some("broad-subject".into()),
                labels: vec![subject.label(Anchor::Value(role), "what they get")],
                ..subject.violation(
                    Anchor::Value(bound.get("name").unwrap_or(bound)),
                    format!("{who} may do everything {scope}"),
                )
            }),
            None => others.push(bound),
        }
    }
    let Some(first) = others.first() else {
        return found;
    };
    let more = match others.len() {
        1 => String::new(),
        count => format!(" and {} more", count - 1),
    };
    let message = format!(
        "{}{more} may do everything {scope}",
        access::described(*first)
    );
    let case = match is_cluster_wide {
        true if others.iter().all(|subject| is_operator(*subject)) => "operator",
        true => "cluster",
        false => "namespace",
    };
    let name = first.get("name").unwrap_or(*first);
    found.push(Violation {
        case: Some(case.into()),
        labels: vec![subject.label(Anchor::Value(name), "to whom it is given")],
        ..subject.violation(Anchor::Value(role), message)
    });
    found
}

/// Controllers that apply what stands in git, whatever it is.
const DEPLOYERS: [&str; 5] = [
    "argocd-application-controller",
    "fleet-agent",
    "flux-operator",
    "helm-controller",
    "kustomize-controller",
];

/// Whether it is somebody who runs the cluster: a person, or a controller that exists to apply anything.
fn is_operator(subject: Node<'_>) -> bool {
    let (kind, name) = access::who(subject);
    kind != "ServiceAccount" || DEPLOYERS.iter().any(|deployer| name.ends_with(deployer))
}

/// Words for a subject that is nobody in particular.
fn everybody(subject: Node<'_>) -> Option<String> {
    let (kind, name) = access::who(subject);
    match (&*kind, &*name) {
        ("ServiceAccount", "default") => {
            let namespace = subject.get("namespace").map(Node::text).unwrap_or_default();
            let place = match &*namespace {
                "" => "the namespace".to_owned(),
                unknown if placeholder::is_unknown(unknown) => "the namespace".to_owned(),
                namespace => format!("`{namespace}`"),
            };
            Some(format!("every pod of {place} that names no ServiceAccount"))
        }
        ("Group", "system:authenticated" | "system:unauthenticated" | "system:serviceaccounts")
        | ("User", "system:anonymous") => Some(format!("everybody of `{name}`")),
        ("Group", group) if group.starts_with("system:serviceaccounts:") => {
            Some(format!("everybody of `{name}`"))
        }
        _ => None,
    }
}
