//! Bindings that grant `cluster-admin`.

use rustc_hash::FxHashSet;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ObjectContext, SetContext};
use seaworthy_model::Object;
use seaworthy_model::access::{self, Access};
use seaworthy_yaml::Node;

use super::roles;

pub(crate) fn check(context: &SetContext) {
    let access = Access::of(context);
    let is_full = |role: &&Object| {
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
        // A ClusterRoleBinding cannot refer to a Role, so its author meant the ClusterRole.
        let is_meant = role.0 == "ClusterRole" || binding.kind == "ClusterRoleBinding";
        let is_named = is_meant && is_listed(&role.2);
        if !is_meant && is_listed(&role.2) && !declared.contains(&role) {
            by_name(context);
        }
        let is_managed = access::is_managed(binding);
        if !is_managed && (is_named || full.contains(&role)) {
            evaluate(context, binding);
        } else if !is_managed && binding.kind == "ClusterRoleBinding" {
            check_every_namespace(context, binding);
        }
    }
}

/// Reports a binding to an undefined Role with the name of such a ClusterRole.
fn by_name(context: &ObjectContext) -> Option<()> {
    let name = context.node.at("/roleRef/name")?;
    let message = format!(
        "{} binds an undefined Role `{}`, not the ClusterRole",
        context.object,
        name.text()
    );
    context.report(name, message).case("role-of-that-name");
    Some(())
}

/// Reports a cluster-wide binding of `admin` or `edit`.
fn check_every_namespace(context: &ObjectContext, binding: &Object) -> Option<()> {
    let role = binding.root.at("/roleRef/name")?;
    let first = access::subjects(binding).next()?;
    let name = role.text();
    if matches!(&*name, "admin" | "edit") {
        let who = access::described(first);
        let message = format!("{who} gets `{name}` in every namespace, including `kube-system`");
        context.report(role, message).case("every-namespace");
    }
    Some(())
}

fn evaluate(context: &ObjectContext, binding: &Object) -> Option<()> {
    let is_cluster_wide = binding.kind == "ClusterRoleBinding";
    let scope = if is_cluster_wide {
        "the cluster"
    } else {
        "the namespace"
    };
    let role = binding.root.at("/roleRef/name")?;
    let mut others = Vec::new();
    for bound in access::subjects(binding) {
        match broad_subject_name(bound).filter(|_| is_cluster_wide) {
            Some(who) => {
                let message = format!("{who} can do anything in {scope}");
                context
                    .report(bound.get("name").unwrap_or(bound), message)
                    .case("broad-subject")
                    .label(role, "role granted here");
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
        "{}{more} can do anything in {scope}",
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
        .label(name, "granted to this subject");
    Some(())
}

/// GitOps controllers, which must be able to apply anything.
const DEPLOYERS: [&str; 5] = [
    "argocd-application-controller",
    "fleet-agent",
    "flux-operator",
    "helm-controller",
    "kustomize-controller",
];

/// Whether the subject is a person or a GitOps controller.
fn is_operator(subject: Node) -> bool {
    let (kind, name) = access::kind_and_name(subject);
    kind != "ServiceAccount" || DEPLOYERS.iter().any(|deployer| name.ends_with(deployer))
}

/// Describes a subject that covers many users or pods.
fn broad_subject_name(subject: Node) -> Option<String> {
    let (kind, name) = access::kind_and_name(subject);
    match (&*kind, &*name) {
        ("ServiceAccount", "default") => {
            let namespace = subject.text_or_empty("namespace");
            let place = match &*namespace {
                "" => "the namespace".to_owned(),
                unknown if placeholder::is_placeholder(unknown) => "the namespace".to_owned(),
                namespace => format!("`{namespace}`"),
            };
            Some(format!("the `default` ServiceAccount of {place}"))
        }
        ("Group", "system:authenticated" | "system:unauthenticated" | "system:serviceaccounts")
        | ("User", "system:anonymous") => Some(format!("everyone in `{name}`")),
        ("Group", group) if group.starts_with("system:serviceaccounts:") => {
            Some(format!("everyone in `{name}`"))
        }
        _ => None,
    }
}
