//! Audit policies that omit key requests or log Secrets.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

/// Resources that must be logged, with the case and message.
const TRACED: &[(&[&str], &str, &str)] = &[
    (
        &["secrets"],
        "secrets",
        "audit `Policy` does not log access to Secrets",
    ),
    (
        &["pods", "deployments"],
        "workloads",
        "audit `Policy` does not log changes to workloads",
    ),
    (
        &["pods/exec", "pods/portforward", "pods/proxy"],
        "exec",
        "audit `Policy` does not log commands run in pods",
    ),
];

pub(crate) fn check(context: &ObjectContext) {
    let root = context.node;
    let rules = root.get("rules");
    let all: Vec<_> = rules.into_iter().flat_map(Node::items).collect();
    if all.is_empty() {
        let place = Anchor::missing(root, "rules");
        context
            .report(place, "audit `Policy` has no rules, so nothing is logged")
            .case("empty");
        return;
    }
    for (resources, case, message) in TRACED {
        let is_traced = resources.iter().any(|resource| {
            all.iter()
                .any(|rule| level(*rule) != "None" && names(*rule, resource))
        });
        if let Some(rules) = rules.filter(|_| !is_traced) {
            context.report(Anchor::Key(rules), *message).case(*case);
        }
    }
    for rule in &all {
        let is_body = matches!(level(*rule).as_str(), "Request" | "RequestResponse");
        if let Some(node) = rule
            .get("level")
            .filter(|_| is_body && lists(*rule, "secrets"))
        {
            context
                .report(node, "audit `Policy` logs the contents of Secrets")
                .case("secret-body")
                .severity(Severity::Info);
        }
    }
}

fn level(rule: Node) -> String {
    rule.text_or_empty("level").into_owned()
}

/// Whether a rule lists the resource or applies to all resources.
fn names(rule: Node, resource: &str) -> bool {
    let is_of_all = !rule.has_any(&[
        "resources",
        "nonResourceURLs",
        "users",
        "userGroups",
        "namespaces",
    ]);
    is_of_all || lists(rule, resource)
}

fn lists(rule: Node, resource: &str) -> bool {
    let groups = rule.items_at("resources");
    let mut groups = groups.filter(|group| {
        group
            .get("group")
            .is_none_or(|group| group.text().is_empty() || resource == "deployments")
    });
    groups.any(|group| {
        let Some(list) = group.get("resources") else {
            return true;
        };
        let whole = resource.split('/').next().unwrap_or(resource);
        list.items().any(|item| {
            let item = item.text();
            item == resource
                || item == "*"
                || item == "pods/*" && whole == "pods" && resource != "pods"
        })
    })
}
