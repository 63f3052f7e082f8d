//! Operations on values that Flux and Argo CD have in common.

use seaworthy_base::span::OriginId;
use seaworthy_kustomize::{BuildOptions, Builder, MappingEntry, Value};
use seaworthy_yaml::Tree;

use super::job::Job;

/// Appends an item to the list under a key.
pub(super) fn append(value: &mut Value, key: &str, item: Value) {
    if let Some(list) = value.get_or_insert(key, Value::list(Vec::new(), item.origin)) {
        list.push(item);
    }
}

/// Sets a nested field, and creates the mappings above it.
pub(super) fn set_at(value: &mut Value, parents: &[&str], key: &str, field: Value) {
    let parent = parents.iter().try_fold(value, |value, key| {
        value.get_or_insert(key, Value::map(field.origin))
    });
    if let Some(parent) = parent {
        parent.set(key, field);
    }
}

/// The item with this `name` in the list under a key. It is added if there is none.
pub(super) fn named_item<'v>(
    value: &'v mut Value,
    key: &str,
    name: &Value,
) -> Option<&'v mut Value> {
    let is_named = |item: &Value| item.text_of("name") == name.text();
    if !value.items_of(key).iter().any(is_named) {
        let mut item = Value::map(name.origin);
        item.set("name", name.clone());
        append(value, key, item);
    }
    value
        .get_mut(key)?
        .items_mut()
        .iter_mut()
        .find(|item| is_named(item))
}

/// Applies a JSON merge patch (RFC 7386).
pub(super) fn merge(value: &mut Value, patch: &Value) {
    for entry in patch.entries() {
        match value.get_mut(&entry.key) {
            _ if entry.value.is_null() => drop(value.remove(&entry.key)),
            Some(old) if old.is_map() && entry.value.is_map() => merge(old, &entry.value),
            _ => value.insert(entry.clone()),
        }
    }
}

/// A label or annotation of an object; empty if it has none.
pub(super) fn metadata<'v>(object: &'v Value, field: &str, key: &str) -> &'v str {
    object.at(&["metadata", field, key]).map_or("", Value::text)
}

/// Parses computed text as YAML 1.1, and gives all of it one origin; `None` if it is invalid.
pub(super) fn parse(job: &Job<'_>, text: &str, origin: OriginId) -> Option<Value> {
    job.budget.spend(50 + text.len()).ok()?;
    let tree = Tree::from_yaml(text);
    if tree.documents().any(|document| document.error().is_some()) {
        return None;
    }
    let Some(root) = tree.documents().find_map(|document| document.root()) else {
        return Some(Value::plain("null", origin));
    };
    let mut value = Builder::new(job.files, BuildOptions::default())
        .within(job.budget)
        .import_node(root, "")
        .ok()?;
    set_origin(&mut value, origin);
    Some(value)
}

fn set_origin(value: &mut Value, origin: OriginId) {
    value.origin = origin;
    value
        .items_mut()
        .iter_mut()
        .for_each(|item| set_origin(item, origin));
    for entry in value.entries_mut() {
        entry.origin = origin;
        set_origin(&mut entry.value, origin);
    }
}

/// Calls `replace` for each key and string that contains `marker`.
pub(super) fn replace_strings<E>(
    value: &mut Value,
    marker: &str,
    replace: &mut impl FnMut(&Value) -> Result<Value, E>,
) -> Result<(), E> {
    if value.text().contains(marker) {
        *value = replace(value)?;
        return Ok(());
    }
    for MappingEntry { key, origin, value } in value.entries_mut() {
        if key.contains(marker) {
            *key = replace(&Value::string(key.clone(), *origin))?.text().into();
        }
        replace_strings(value, marker, replace)?;
    }
    value
        .items_mut()
        .iter_mut()
        .try_for_each(|item| replace_strings(item, marker, replace))
}

/// The parameter that a one-line template inserts, if it is the only one. That is what differs between the results.
pub(super) fn only_parameter<'v>(template: &str, parameters: &'v Value) -> Option<&'v Value> {
    let (name, rest) = template.split_once("{{")?.1.split_once("}}")?;
    let parameter = match name.trim().trim_start_matches('$').strip_prefix('.') {
        Some(path) => parameters.at(&path.split('.').collect::<Vec<_>>()),
        None => parameters.get(name.trim()),
    };
    parameter.filter(|_| !rest.contains("{{") && !template.contains('\n'))
}

/// Whether a label selector matches a flat mapping.
pub(super) fn selects(selector: &Value, labels: &Value) -> bool {
    let holds = |expression: &Value| {
        let label = labels.get(expression.text_of("key")).map(Value::text);
        let is_listed = expression
            .items_of("values")
            .iter()
            .any(|value| Some(value.text()) == label);
        match expression.text_of("operator") {
            "In" => is_listed,
            "NotIn" => !is_listed,
            "Exists" => label.is_some(),
            _ => label.is_none(),
        }
    };
    let mut wanted = selector.entries_of("matchLabels").iter();
    wanted.all(|entry| labels.get(&entry.key).map(Value::text) == Some(entry.value.text()))
        && selector.items_of("matchExpressions").iter().all(holds)
}
