//! Bindings that make somebody cluster-admin.

use rustc_hash::FxHashSet;

use super::roles;
use crate::manifest::Object;
use crate::manifest::access::{self, Access};
use crate::rule::{ObjectContext, SetContext};
use crate::value::placeholder;
use crate::yaml::Node;

pub(crate) fn check(context: &SetContext) {
    let access = Access::of(context);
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
    let is_listed = |role: &str| context.params.strings("roles").any(|name| name == role);
    for context in context
        .each_object()
        .filter(|it| access::is_binding(it.object))
    {
        let (context, binding) = (&context, context.object);
        let Some(role) = access::bound_name(binding) else {
            continue;
        };
        // A ClusterRoleBinding binds no Role: the server refuses it, and its author means the ClusterRole.
        let is_meant = role.0 == "ClusterRole" || binding.kind == "ClusterRoleBinding";
        let is_named = is_meant && is_listed(&role.2);
        if !is_meant && is_listed(&role.2) && !declared.contains(&role) {
            by_name(context);
        }
        let is_managed = access::is_managed(binding);
        if !is_managed && (is_named || full.contains(&role)) {
            judge(context, binding);
        } else if !is_managed && binding.kind == "ClusterRoleBinding" {
            of_every_namespace(context, binding);
        }
    }
}

/// A binding to a Role that has the name of a ClusterRole and stands in none of the files.
fn by_name(context: &ObjectContext) -> Option<()> {
    let name = context.node.at("/roleRef/name")?;
    let message = format!(
        "this binds a Role `{}` of the namespace, not the ClusterRole: it is missing, or grants as much",
        name.text()
    );
    context.report(name, message).case("role-of-that-name");
    Some(())
}

/// A binding in the whole cluster to a role that Kubernetes has for the administrators or users of one namespace.
fn of_every_namespace<'t>(context: &ObjectContext<'_, 't>, binding: &Object<'t>) -> Option<()> {
    let role = binding.root.at("/roleRef/name")?;
    let first = access::subjects(binding).next()?;
    let name = role.text();
    if matches!(&*name, "admin" | "edit") {
        let who = access::described(first);
        let message = format!("{who} gets `{name}` in every namespace, `kube-system` included");
        context.report(role, message).case("every-namespace");
    }
    Some(())
}

fn judge(context: &ObjectContext, binding: &Object) -> Option<()> {
    let is_cluster_wide = binding.kind == "ClusterRoleBinding";
    let scope = if is_cluster_wide {
        "in the whole cluster"
    } else {
        "in the namespace"
    };
    let role = binding.root.at("/roleRef/name")?;
    let mut others = Vec::new();
    for bound in access::subjects(binding) {
        match everybody(bound).filter(|_| is_cluster_wide) {
            Some(who) => {
                let message = format!("{who} may do everything {scope}");
                context
                    .report(bound.get("name").unwrap_or(bound), message)
                    .case("broad-subject")
                    .label(role, "what they get");
            }
            None => others.push(bound),
        }
    }
    let first = others.first()?;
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
    context
        .report(role, message)
        .case(case)
        .label(name, "to whom it is given");
    Some(())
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
            let namespace = subject.text_at("namespace").unwrap_or_default();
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
