//! Predicates on RBAC rules.

use seaworthy_yaml::Node;

/// Whether a rule's list contains the value or `*`.
pub(super) fn covers(rule: Node, list: &str, word: &str) -> bool {
    let items = rule.items_at(list);
    items
        .map(Node::text)
        .any(|item| item == word || item == "*")
}

/// All verbs for objects.
const VERBS: &[&str] = &[
    "get", "list", "watch", "create", "update", "patch", "delete",
];

/// Whether a rule grants everything on everything.
pub(super) fn grants_everything(rule: Node) -> bool {
    covers(rule, "apiGroups", "*")
        && covers(rule, "resources", "*")
        && VERBS.iter().all(|verb| covers(rule, "verbs", verb))
        && !is_narrow(rule)
}

/// Returns the first resource name that looks like a pattern. The API server treats it literally.
pub(super) fn pattern_among_names(rule: Node<'_>) -> Option<Node<'_>> {
    let mut names = rule.get("resourceNames")?.items();
    names.find(|name| name.text().contains('*'))
}

/// Whether a rule is limited by `resourceNames`.
pub(super) fn is_narrow(rule: Node) -> bool {
    rule.is_filled("resourceNames")
}
