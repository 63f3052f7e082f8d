//! The valid combinations of `x-kubernetes-list-type`, its keys, and `x-kubernetes-map-type`.

use seaworthy_yaml::{Kind, Node};

use crate::validation::read::{has, is_filled, list, text};
use crate::validation::validator::Validator;

/// Validates the list type and map type of a schema.
pub(super) fn validate<'t>(validator: &mut Validator<'t>, schema: Node<'t>) {
    let (of_list, of_map) = (
        schema.get("x-kubernetes-list-type"),
        schema.get("x-kubernetes-map-type"),
    );
    if let Some(of_map) = of_map {
        validator.one_of(schema, "x-kubernetes-map-type", &["atomic", "granular"]);
        if text(schema, "type") != "object" {
            validator.invalid(
                of_map,
                "type must be object if x-kubernetes-map-type is specified",
            );
        }
    }
    let keys: Vec<_> = list(schema, "x-kubernetes-list-map-keys").collect();
    let Some(of_list) = of_list else {
        if !keys.is_empty() {
            validator.required(
                schema,
                "x-kubernetes-list-type",
                "must be map if x-kubernetes-list-map-keys is non-empty",
            );
        }
        return;
    };
    validator.one_of(schema, "x-kubernetes-list-type", &["atomic", "set", "map"]);
    if text(schema, "type") != "array" {
        match schema.get("type") {
            Some(kind) => {
                validator.invalid(kind, "must be array if x-kubernetes-list-type is specified")
            }
            None => validator.required(
                schema,
                "type",
                "must be array if x-kubernetes-list-type is specified",
            ),
        }
    }
    let items = schema.get("items");
    match &*of_list.text() {
        "map" => list_map(validator, schema, items, &keys),
        "set" => {
            if let Some(items) = items {
                list_set(validator, items);
            }
        }
        _ => {}
    }
    if of_list.text() != "map" && !keys.is_empty() {
        validator.invalid(
            of_list,
            "must be map if x-kubernetes-list-map-keys is non-empty",
        );
    }
}

fn list_set<'t>(validator: &mut Validator<'t>, items: Node<'t>) {
    match &*text(items, "type") {
        "array"
            if is_filled(items, "x-kubernetes-list-type")
                && text(items, "x-kubernetes-list-type") != "atomic" =>
        {
            validator.forbid(
                items,
                "x-kubernetes-list-type",
                "must be atomic as item of a list with x-kubernetes-list-type=set",
            );
        }
        "object" if text(items, "x-kubernetes-map-type") != "atomic" => {
            validator.required(
                items,
                "x-kubernetes-map-type",
                "must be atomic as item of a list with x-kubernetes-list-type=set",
            );
        }
        _ => {}
    }
    if items.is_true("nullable") {
        validator.forbid(
            items,
            "nullable",
            "cannot be nullable when x-kubernetes-list-type is set",
        );
    }
}

fn list_map<'t>(
    validator: &mut Validator<'t>,
    schema: Node<'t>,
    items: Option<Node<'t>>,
    keys: &[Node<'t>],
) {
    if keys.is_empty() {
        validator.required(
            schema,
            "x-kubernetes-list-map-keys",
            "must not be empty if x-kubernetes-list-type is map",
        );
    }
    let Some(items) = items.filter(|items| items.kind() == Kind::Mapping) else {
        return;
    };
    if text(items, "type") != "object" {
        validator.invalid(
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
            validator.invalid(*key, "entries must all be names of item properties");
            continue;
        };
        if matches!(&*text(property, "type"), "array" | "object") {
            validator.forbid(
                property,
                "type",
                "must be a scalar type if parent array's x-kubernetes-list-type is map",
            );
        }
        if property.is_true("nullable") {
            validator.forbid(
                property,
                "nullable",
                "this property is in x-kubernetes-list-map-keys, so it cannot be nullable",
            );
        }
        let is_required = list(items, "required").any(|required| required.text() == name);
        if !is_required && !has(property, "default") {
            validator.required(property, "default", "this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property");
        }
        if !seen.insert(name) {
            validator.duplicate(*key);
        }
    }
}
