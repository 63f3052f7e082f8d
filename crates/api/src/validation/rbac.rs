//! Roles and their bindings: `pkg/apis/rbac/validation`.

use seaworthy_base::value::{Grammar, placeholder};
use seaworthy_yaml::Node;

use super::meta;
use super::read::{is_filled, list, text};
use super::validator::{Hook, Validator};

/// Returns the validation function for a definition of this group.
pub(super) fn hook(definition: &str) -> Option<Hook> {
    Some(match definition {
        "PolicyRule" => policy_rule,
        "AggregationRule" => aggregation_rule,
        "RoleBinding" | "ClusterRoleBinding" => binding,
        _ => return None,
    })
}

fn aggregation_rule<'t>(validator: &mut Validator<'t>, rule: Node<'t>) {
    for selector in list(rule, "clusterRoleSelectors") {
        meta::refuse_whole(validator, selector);
    }
}

const GROUP: &str = "rbac.authorization.k8s.io";

fn policy_rule<'t>(validator: &mut Validator<'t>, rule: Node<'t>) {
    if !is_filled(rule, "verbs") {
        validator.required(rule, "verbs", "verbs must contain at least one value");
    }
    if is_filled(rule, "nonResourceURLs") {
        if validator.kind == "Role" {
            validator.forbid(
                rule,
                "nonResourceURLs",
                "namespaced rules cannot apply to non-resource URLs",
            );
        }
        if ["apiGroups", "resources", "resourceNames"]
            .iter()
            .any(|field| is_filled(rule, field))
        {
            validator.forbid(
                rule,
                "nonResourceURLs",
                "rules cannot apply to both regular resources and non-resource URLs",
            );
        }
        return;
    }
    for (field, why) in [
        (
            "apiGroups",
            "resource rules must supply at least one api group",
        ),
        (
            "resources",
            "resource rules must supply at least one resource",
        ),
    ] {
        if !is_filled(rule, field) {
            validator.required(rule, field, why);
        }
    }
}

fn binding<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let kinds: &[&str] = if validator.kind == "RoleBinding" {
        &["Role", "ClusterRole"]
    } else {
        &["ClusterRole"]
    };
    if let Some(role) = root.get("roleRef") {
        if is_filled(role, "apiGroup") {
            validator.one_of(role, "apiGroup", &[GROUP]);
        }
        validator.one_of(role, "kind", kinds);
        if is_filled(role, "name") {
            validator.grammar(role, "name", Grammar::PathSegment);
        } else {
            validator.required(role, "name", "");
        }
    }
    for subject in list(root, "subjects") {
        self::subject(validator, subject);
    }
}

/// `ValidateRoleBindingSubject`. The group defaults to that of the kind.
fn subject<'t>(validator: &mut Validator<'t>, subject: Node<'t>) {
    if !is_filled(subject, "name") {
        validator.required(subject, "name", "");
    }
    let kind = text(subject, "kind");
    if placeholder::is_placeholder(&kind) {
        return;
    }
    match &*kind {
        "ServiceAccount" => {
            if is_filled(subject, "name") {
                validator.grammar(subject, "name", Grammar::Subdomain);
            }
            if is_filled(subject, "apiGroup") {
                validator.forbid(
                    subject,
                    "apiGroup",
                    "only the core group has service accounts: \"\"",
                );
            }
            if validator.kind == "ClusterRoleBinding" && !is_filled(subject, "namespace") {
                validator.required(subject, "namespace", "");
            }
        }
        "User" | "Group" => {
            if is_filled(subject, "apiGroup") {
                validator.one_of(subject, "apiGroup", &[GROUP]);
            }
        }
        _ => validator.one_of(subject, "kind", &["ServiceAccount", "User", "Group"]),
    }
}
