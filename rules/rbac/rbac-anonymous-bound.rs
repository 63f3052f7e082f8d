//! Bindings to unauthenticated users or to all users.

use seaworthy_engine::{ObjectContext, SetContext};
use seaworthy_model::Object;
use seaworthy_model::access::{self, Access};
use seaworthy_yaml::Node;

use super::roles;

/// Roles that Kubernetes grants to everyone.
const PUBLIC: &[&str] = &[
    "system:basic-user",
    "system:discovery",
    "system:public-info-viewer",
    "system:service-account-issuer-discovery",
];

pub(crate) fn check(context: &SetContext) {
    let access = Access::of(context);
    for context in context
        .each_object()
        .filter(|it| access::is_binding(it.object))
    {
        let (context, binding) = (&context, context.object);
        let broad_subject_name =
            access::subjects(binding).filter_map(|bound| Some((bound, BroadSubject::of(bound)?)));
        if is_public_by_design(binding) {
            let mut anonymous = broad_subject_name
                .filter(|(_, broad_subject)| *broad_subject == BroadSubject::Anonymous);
            let first = anonymous.next();
            if let Some((bound, _)) = first {
                check_kubernetes(context, binding, bound);
            }
        } else {
            for (bound, broad_subject) in broad_subject_name {
                evaluate(context, binding, bound, broad_subject, &access);
            }
        }
    }
}

/// Whether the binding is built in or meant for nodes and clients without credentials.
fn is_public_by_design(binding: &Object) -> bool {
    access::is_reserved(&binding.name)
        || binding.namespace.as_deref() == Some("kube-public")
        || PUBLIC.contains(&&*binding.root.text_or_empty("/roleRef/name"))
}

/// Reports a built-in public binding for review.
fn check_kubernetes(context: &ObjectContext, binding: &Object, bound: Node) {
    let name = bound.get("name").unwrap_or(bound);
    let message = format!("{} `{}` allows anonymous reads", binding.kind, binding.name);
    context.report(name, message).case("built-in");
}

/// A subject that covers many users.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BroadSubject {
    Anonymous,
    Users,
    Pods,
}

impl BroadSubject {
    fn of(subject: Node) -> Option<Self> {
        let (kind, name) = access::kind_and_name(subject);
        match (&*kind, &*name) {
            ("User", "system:anonymous") | ("Group", "system:unauthenticated") => {
                Some(Self::Anonymous)
            }
            ("Group", "system:authenticated") => Some(Self::Users),
            ("Group", "system:serviceaccounts") => Some(Self::Pods),
            _ => None,
        }
    }

    fn describe(self) -> &'static str {
        match self {
            Self::Anonymous => "unauthenticated users",
            Self::Users => "every user and pod",
            Self::Pods => "every pod",
        }
    }
}

fn evaluate(
    context: &ObjectContext,
    binding: &Object,
    bound: Node,
    broad_subject: BroadSubject,
    access: &Access,
) {
    let rules = access.bound_by(binding).map(|role| access.rules(role));
    let rules: Option<Vec<_>> =
        rules.map(|rules| rules.into_iter().map(|(_, rule)| rule).collect());
    if rules
        .as_deref()
        .is_some_and(|rules| rules.iter().all(|rule| is_public(*rule)))
    {
        return;
    }
    let (case, powerful) = match rules.as_deref() {
        _ if broad_subject == BroadSubject::Anonymous => ("anonymous", ""),
        Some(rules) if rules.iter().any(|rule| is_powerful(*rule)) => {
            ("authenticated-powerful", " powerful")
        }
        Some(rules) if rules.iter().all(|rule| only_reads(*rule)) => {
            ("authenticated-read-only", "")
        }
        _ => ("authenticated", ""),
    };
    let name = bound.get("name").unwrap_or(bound);
    let message = format!(
        "{} `{}` grants a{powerful} role to {}",
        binding.kind,
        binding.name,
        broad_subject.describe()
    );
    let role = binding.root.at("/roleRef/name");
    context
        .report(name, message)
        .case(case)
        .label_each(role, "role granted here");
}

/// Whether a rule covers only named objects or non-resource URLs.
fn is_public(rule: Node) -> bool {
    let mut pages = rule.items_at("nonResourceURLs").map(Node::text).peekable();
    roles::is_narrow(rule)
        || pages.peek().is_some() && pages.all(|page| page != "*" && page != "/*")
}

/// Resources whose writers can run code or gain another identity.
const WORKLOADS: &[&str] = &[
    "cronjobs",
    "daemonsets",
    "deployments",
    "jobs",
    "pods",
    "pods/exec",
    "replicasets",
    "serviceaccounts/token",
    "statefulsets",
];

fn is_powerful(rule: Node) -> bool {
    let grants = |resource| roles::covers(rule, "resources", resource);
    let writes = ["create", "update", "patch"]
        .iter()
        .any(|verb| roles::covers(rule, "verbs", verb));
    let reads = ["get", "list", "watch"]
        .iter()
        .any(|verb| roles::covers(rule, "verbs", verb));
    let in_core = roles::covers(rule, "apiGroups", "");
    !roles::is_narrow(rule)
        && (in_core
            && (grants("secrets") && reads || grants("nodes/proxy") || grants("nodes") && writes)
            || writes && WORKLOADS.iter().any(|resource| grants(resource)))
}

fn only_reads(rule: Node) -> bool {
    let mut verbs = rule.items_at("verbs").map(Node::text);
    verbs.all(|verb| matches!(&*verb, "get" | "list" | "watch"))
}
