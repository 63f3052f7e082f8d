//! The valid combinations of `x-kubernetes-list-type`, its keys, and `x-kubernetes-map-type`.

use crate::schema::validation::judge::Judge;
use crate::schema::validation::read::{flag, has, is_filled, list, text};
use crate::yaml::{Kind, Node};

/// Validates the list type and map type of a schema.
pub(super) fn judge<'t>(judge: &mut Judge<'t>, schema: Node<'t>) {
    let (of_list, of_map) = (
        schema.get("x-kubernetes-list-type"),
        schema.get("x-kubernetes-map-type"),
    );
    if let Some(of_map) = of_map {
        judge.one_of(schema, "x-kubernetes-map-type", &["atomic", "granular"]);
        if text(schema, "type") != "object" {
            judge.invalid(
                of_map,
                "type must be object if x-kubernetes-map-type is specified",
            );
        }
    }
    let keys: Vec<_> = list(schema, "x-kubernetes-list-map-keys").collect();
    let Some(of_list) = of_list else {
        if !keys.is_empty() {
            judge.required(
                schema,
                "x-kubernetes-list-type",
                "must be map if x-kubernetes-list-map-keys is non-empty",
            );
        }
        return;
    };
    judge.one_of(schema, "x-kubernetes-list-type", &["atomic", "set", "map"]);
    if text(schema, "type") != "array" {
        match schema.get("type") {
            Some(kind) => {
                judge.invalid(kind, "must be array if x-kubernetes-list-type is specified")
            }
            None => judge.required(
                schema,
                "type",
                "must be array if x-kubernetes-list-type is specified",
            ),
        }
    }
    let items = schema.get("items");
    match &*of_list.text() {
        "map" => list_map(judge, schema, items, &keys),
        "set" => {
            if let Some(items) = items {
                list_set(judge, items);
            }
        }
        _ => {}
    }
    if of_list.text() != "map" && !keys.is_empty() {
        judge.invalid(
            of_list,
            "must be map if x-kubernetes-list-map-keys is non-empty",
        );
    }
}

fn list_set<'t>(judge: &mut Judge<'t>, items: Node<'t>) {
    match &*text(items, "type") {
        "array"
            if is_filled(items, "x-kubernetes-list-type")
                && text(items, "x-kubernetes-list-type") != "atomic" =>
        {
            judge.forbid(
                items,
                "x-kubernetes-list-type",
                "must be atomic as item of a list with x-kubernetes-list-type=set",
            );
        }
        "object" if text(items, "x-kubernetes-map-type") != "atomic" => {
            judge.required(
                items,
                "x-kubernetes-map-type",
                "must be atomic as item of a list with x-kubernetes-list-type=set",
            );
        }
        _ => {}
    }
    if flag(items, "nullable") {
        judge.forbid(
            items,
            "nullable",
            "cannot be nullable when x-kubernetes-list-type is set",
        );
    }
}

fn list_map<'t>(
    judge: &mut Judge<'t>,
    schema: Node<'t>,
    items: Option<Node<'t>>,
    keys: &[Node<'t>],
) {
    if keys.is_empty() {
        judge.required(
            schema,
            "x-kubernetes-list-map-keys",
            "must not be empty if x-kubernetes-list-type is map",
        );
    }
    let Some(items) = items.filter(|items| items.kind() == Kind::Mapping) else {
        return;
    };
    if text(items, "type") != "object" {
        judge.invalid(
            items.get("type").unwrap_or(items),
            "must be object if parent array's x-kubernetes-list-type is map",
        );
        return;
    }
    let mut seen = rustc_hash::FxHashSet::default();
    for key in keys {
        let name = key.text();
        let Some(property) = items
            .get("properties")
            .and_then(|properties| properties.get(&name))
        else {
            judge.invalid(*key, "entries must all be names of item properties");
            continue;
        };
        if matches!(&*text(property, "type"), "array" | "object") {
            judge.forbid(
                property,
                "type",
                "must be a scalar type if parent array's x-kubernetes-list-type is map",
            );
        }
        if flag(property, "nullable") {
            judge.forbid(
                property,
                "nullable",
                "this property is in x-kubernetes-list-map-keys, so it cannot be nullable",
            );
        }
        let is_required = list(items, "required").any(|required| required.text() == name);
        if !is_required && !has(property, "default") {
            judge.required(property, "default", "this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property");
        }
        if !seen.insert(name) {
            judge.duplicate(*key);
        }
    }
}
