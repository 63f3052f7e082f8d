//! What the rules of roles grant, at a glance.

use crate::yaml::Node;

/// Whether a list of a rule holds the word, or `*`.
pub(super) fn covers(rule: Node<'_>, list: &str, word: &str) -> bool {
    let items = rule.items_at(list);
    items
        .map(Node::text)
        .any(|item| item == word || item == "*")
}

/// Every verb there is for an object.
const VERBS: &[&str] = &[
    "get", "list", "watch", "create", "update", "patch", "delete",
];

/// Whether a rule grants everything on everything.
pub(super) fn grants_everything(rule: Node<'_>) -> bool {
    covers(rule, "apiGroups", "*")
        && covers(rule, "resources", "*")
        && VERBS.iter().all(|verb| covers(rule, "verbs", verb))
        && !is_narrow(rule)
}

/// The first of the names of a rule that is a pattern to its author, and to the API server the name of no object.
pub(super) fn pattern_among_names(rule: Node<'_>) -> Option<Node<'_>> {
    let mut names = rule.get("resourceNames")?.items();
    names.find(|name| name.text().contains('*'))
}

/// Whether a rule names the objects it is about.
pub(super) fn is_narrow(rule: Node<'_>) -> bool {
    rule.get("resourceNames")
        .is_some_and(|names| !names.is_empty())
}
