//! Checks that CRD schemas are structural and that their defaults are valid.

mod lists;

use rustc_hash::FxHashMap;
use seaworthy_base::value::pattern;
use seaworthy_yaml::{Kind, Node};

use super::read::{is_filled, is_zero, list, map, text};
use super::validator::Validator;
use crate::custom::fault_of_default;
use crate::plain::{ComplexSchema, SchemaLevel};

const TYPES: &[&str] = &["array", "boolean", "integer", "number", "object", "string"];

/// The schema of a version.
pub(super) fn root<'t>(validator: &mut Validator<'t>, schema: Node<'t>, has_status: bool) {
    if schema.is_true("nullable") {
        validator.forbid(schema, "nullable", "nullable cannot be true at the root");
    }
    if has_status {
        beside_status(validator, schema);
    }
    let metadata = schema.at("/properties/metadata");
    if let Some(metadata) = metadata {
        self::metadata(validator, metadata);
    }
    let mut patterns = Vec::new();
    for &ComplexSchema { schema, level, .. } in validator.others.of(schema).iter() {
        let is_metadata = metadata.is_some_and(|metadata| metadata.contains(schema.id()));
        // An empty schema has no type.
        let is_one = schema.kind() == Kind::Mapping || schema.is_null();
        if is_metadata || !is_one || level == SchemaLevel::Logic {
            continue;
        }
        let parts = Parts::of(schema);
        one(validator, schema, level, &parts);
        patterns.extend(parts.pattern);
        if parts.has_logic {
            logic(validator, schema);
        }
    }
    self::patterns(validator, patterns);
}

/// A summary of a schema's keywords, collected in one pass.
#[derive(Default)]
struct Parts<'t> {
    /// `type`.
    of: Option<Node<'t>>,
    default: Option<Node<'t>>,
    items: Option<Node<'t>>,
    /// `additionalProperties`.
    others: Option<Node<'t>>,
    pattern: Option<Node<'t>>,
    /// Whether there is `allOf`, `anyOf`, `oneOf` or `not`.
    has_logic: bool,
    /// Whether it has a keyword from [`UNSUPPORTED`].
    has_unsupported: bool,
    /// Whether it sets a list type or map type.
    has_list_type: bool,
    /// Whether it has a rarely used keyword.
    has_more: bool,
    /// Whether it has constraints in addition to the type.
    has_checks: bool,
}

impl<'t> Parts<'t> {
    fn of(schema: Node<'t>) -> Self {
        let mut parts = Self::default();
        for value in schema.entries() {
            match &*value.key_text().unwrap_or_default() {
                "type" => parts.of = Some(value),
                "default" => parts.default = Some(value),
                "items" => parts.items = Some(value),
                "additionalProperties" => parts.others = Some(value),
                "pattern" => parts.pattern = Some(value),
                "allOf" | "anyOf" | "oneOf" | "not" => parts.has_logic = true,
                "description" | "nullable" | "properties" => {}
                "enum" | "format" | "maxItems" | "maxLength" | "maximum" | "minItems"
                | "minLength" | "minimum" | "required" => parts.has_checks = true,
                name => {
                    parts.has_more = true;
                    parts.has_unsupported |= UNSUPPORTED.contains(&name);
                    parts.has_list_type |=
                        name.starts_with("x-kubernetes-list") || name == "x-kubernetes-map-type";
                }
            }
        }
        parts
    }

    /// Fast path for most defaults: a scalar of the right type without other constraints.
    fn is_trivially_valid(&self, default: Node<'_>) -> bool {
        let is_asked = self.has_checks || self.has_more || self.has_logic || self.pattern.is_some();
        !is_asked
            && match &*self.of.map(Node::text).unwrap_or_default() {
                "boolean" => default.as_bool().is_some(),
                "integer" => default.as_i64().is_some(),
                "string" => default.is_str(),
                _ => false,
            }
    }
}

/// Validates the branches of `allOf`, `anyOf`, `oneOf` and `not`.
fn logic<'t>(validator: &mut Validator<'t>, schema: Node<'t>) {
    for field in ["allOf", "anyOf", "oneOf"] {
        if !(field == "anyOf" && is_int_or_string(schema)) {
            for nested in list(schema, field) {
                self::nested(validator, nested, field == "allOf");
            }
        }
    }
    if let Some(nested) = schema.get("not") {
        self::nested(validator, nested, false);
    }
}

/// Reports invalid regular expressions. A CRD repeats the same few patterns hundreds of times.
fn patterns<'t>(validator: &mut Validator<'t>, patterns: Vec<Node<'t>>) {
    let mut known = FxHashMap::default();
    for node in patterns {
        let is_broken = known
            .entry(node.text())
            .or_insert_with_key(|text| pattern::is_broken(text));
        if *is_broken {
            validator.invalid(node, "must be a valid regular expression, but isn't");
        }
    }
}

/// The keywords allowed at the root if `status` is a subresource: `allowedFieldsAtRootSchema`.
const BESIDE_STATUS: &[&str] = &[
    "description",
    "example",
    "exclusiveMaximum",
    "exclusiveMinimum",
    "externalDocs",
    "format",
    "items",
    "maxItems",
    "maxLength",
    "maximum",
    "minItems",
    "minLength",
    "minimum",
    "multipleOf",
    "pattern",
    "properties",
    "required",
    "title",
    "type",
    "uniqueItems",
    "x-kubernetes-preserve-unknown-fields",
    "x-kubernetes-validations",
];

fn beside_status<'t>(validator: &mut Validator<'t>, schema: Node<'t>) {
    if let Some(kind) = schema
        .get("type")
        .filter(|kind| !matches!(&*kind.text(), "" | "object"))
    {
        validator.invalid(kind, "only \"object\" is allowed as the type at the root of the schema if the status subresource is enabled");
    }
    for value in schema.entries().filter(|value| !is_zero(*value)) {
        let is_allowed = |name: &str| BESIDE_STATUS.contains(&name);
        if value.key_text().is_some_and(|name| !is_allowed(&name)) {
            validator.forbidden(
                value,
                "is not allowed at the root of the schema if the status subresource is enabled",
            );
        }
    }
}

/// A schema can restrict only `name` and `generateName` in the metadata.
fn metadata<'t>(validator: &mut Validator<'t>, schema: Node<'t>) {
    if text(schema, "type") != "object" {
        match schema.get("type") {
            Some(kind) => validator.invalid(kind, "must be object"),
            None => validator.required(schema, "type", "must be object"),
        }
    }
    let is_name = |name: &str| matches!(name, "name" | "generateName");
    if map(schema, "properties").any(|(name, _)| !is_name(&name)) {
        validator.invalid(schema, "must not specify anything other than name and generateName, but metadata is implicitly specified");
    }
}

/// `anyOf: [{type: integer}, {type: string}]`.
fn is_int_or_string(schema: Node<'_>) -> bool {
    let types = list(schema, "anyOf").map(|nested| nested.only("type").map(Node::text));
    types.eq(["integer", "string"].map(|of| Some(of.into())))
}

/// Keywords that CRDs do not support.
const UNSUPPORTED: &[&str] = &[
    "id",
    "additionalItems",
    "patternProperties",
    "definitions",
    "dependencies",
    "$ref",
];

const UNIQUE: &str =
    "uniqueItems cannot be set to true since the runtime complexity becomes quadratic";

fn one<'t>(validator: &mut Validator<'t>, schema: Node<'t>, level: SchemaLevel, parts: &Parts<'t>) {
    kind(validator, schema, level, parts);
    if parts.has_more {
        more(validator, schema, parts);
    }
    if let Some(items) = parts.items.filter(|items| items.kind() == Kind::Sequence) {
        validator.invalid(items, "items must be a schema object and not an array");
    }
    if let Some(others) = parts.others {
        let is_open = others.as_bool() == Some(true);
        if level == SchemaLevel::Root {
            validator.forbidden(others, "must not be used at the root");
        } else if !is_open && map(schema, "properties").next().is_some() {
            validator.forbidden(
                others,
                "additionalProperties and properties are mutual exclusive",
            );
        } else if others.as_bool() == Some(false) {
            validator.forbidden(others, "must not be false");
        }
    }
    if let Some(default) = parts.default {
        if level == SchemaLevel::Root {
            validator.forbidden(default, "must not be set at the root");
        } else if !parts.is_trivially_valid(default)
            && let Some((place, why)) = fault_of_default(schema, default, validator.minor)
        {
            validator.invalid(place, format!("the default {why}"));
        }
    }
}

/// Validates rarely used keywords.
fn more<'t>(validator: &mut Validator<'t>, schema: Node<'t>, parts: &Parts<'t>) {
    for field in UNSUPPORTED.iter().filter(|_| parts.has_unsupported) {
        if is_filled(schema, field) {
            validator.forbid(schema, field, format!("{field} is not supported"));
        }
    }
    if schema.is_true("uniqueItems") {
        validator.forbid(schema, "uniqueItems", UNIQUE);
    }
    if let Some(preserve) = schema.get("x-kubernetes-preserve-unknown-fields")
        && (preserve.as_bool() == Some(false) || schema.is_true("x-kubernetes-int-or-string"))
    {
        validator.invalid(
            preserve,
            "must be true or undefined, and not with x-kubernetes-int-or-string",
        );
    }
    if schema.is_true("x-kubernetes-embedded-resource") {
        embedded(validator, schema);
    }
    if parts.has_list_type {
        lists::validate(validator, schema);
    }
    rules(validator, schema);
}

/// Validates the schema of an embedded resource.
fn embedded<'t>(validator: &mut Validator<'t>, schema: Node<'t>) {
    validator.forbid(
        schema,
        "additionalProperties",
        "must not be used if x-kubernetes-embedded-resource is set",
    );
    if map(schema, "properties").next().is_none()
        && !schema.is_true("x-kubernetes-preserve-unknown-fields")
    {
        validator.required(
            schema,
            "properties",
            "must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields",
        );
    }
}

fn kind<'t>(
    validator: &mut Validator<'t>,
    schema: Node<'t>,
    level: SchemaLevel,
    parts: &Parts<'t>,
) {
    let is_open = || {
        schema.is_true("x-kubernetes-int-or-string")
            || schema.is_true("x-kubernetes-preserve-unknown-fields")
    };
    let kind = parts.of.and_then(Node::as_str).unwrap_or_default();
    let place = parts.of.unwrap_or(schema);
    match &*kind {
        "" if is_open() => {}
        "" => {
            let why = match level {
                SchemaLevel::Root => "must not be empty at the root",
                SchemaLevel::Item => "must not be empty for specified array items",
                SchemaLevel::Field | SchemaLevel::Logic => {
                    "must not be empty for specified object fields"
                }
            };
            validator.required(schema, "type", why);
        }
        "null" => validator.forbidden(
            place,
            "type cannot be set to null, use nullable as an alternative",
        ),
        "array"
            if parts
                .items
                .is_none_or(|items| items.kind() != Kind::Mapping) =>
        {
            validator.required(schema, "items", "must be specified")
        }
        kind if !TYPES.contains(&kind) => validator.unsupported(place, TYPES),
        kind if kind != "object" && level == SchemaLevel::Root => {
            validator.invalid(place, "must be object at the root")
        }
        kind if kind != "object" && schema.is_true("x-kubernetes-embedded-resource") => {
            validator.invalid(
                place,
                "must be object if x-kubernetes-embedded-resource is true",
            );
        }
        _ => {}
    }
}

/// Validates CEL rules, without compiling them.
fn rules<'t>(validator: &mut Validator<'t>, schema: Node<'t>) {
    for rule in list(schema, "x-kubernetes-validations") {
        if text(rule, "rule").trim().is_empty() {
            validator.required(rule, "rule", "rule is not specified");
        }
        for field in ["message", "messageExpression", "fieldPath"] {
            if let Some(value) = rule
                .get(field)
                .filter(|value| !value.text().is_empty() && value.text().trim().is_empty())
            {
                validator.invalid(value, "must be non-empty if specified");
            }
        }
        if let Some(message) = rule
            .get("message")
            .filter(|message| message.text().trim().contains(['\n', '\r']))
        {
            validator.invalid(message, "must not contain line breaks");
        }
        if let Some(path) = rule
            .get("fieldPath")
            .filter(|path| !path.text().trim().is_empty() && !path.text().starts_with(['.', '[']))
        {
            validator.invalid(path, "must be a valid path");
        }
    }
}

/// Reports keywords that are forbidden inside `allOf`, `anyOf`, `oneOf` and `not`.
fn nested<'t>(validator: &mut Validator<'t>, schema: Node<'t>, is_all: bool) {
    const FORBIDDEN: &[&str] = &[
        "type",
        "additionalProperties",
        "default",
        "title",
        "description",
        "nullable",
        "x-kubernetes-preserve-unknown-fields",
        "x-kubernetes-embedded-resource",
        "x-kubernetes-int-or-string",
        "x-kubernetes-list-map-keys",
        "x-kubernetes-list-type",
        "x-kubernetes-map-type",
        "x-kubernetes-validations",
    ];
    for value in FORBIDDEN.iter().filter_map(|field| schema.get(field)) {
        if !super::read::is_zero(value) {
            validator.forbidden(value, "must be empty to be structural");
        }
    }
    if schema.is_true("uniqueItems") {
        validator.forbid(schema, "uniqueItems", UNIQUE);
    }
    let all = |field: &'static str| list(schema, field);
    let is_pattern = is_all && is_int_or_string(schema);
    for nested in all("allOf").chain(all("oneOf")) {
        self::nested(validator, nested, false);
    }
    for nested in all("anyOf").filter(|_| !is_pattern) {
        self::nested(validator, nested, false);
    }
    for nested in [schema.get("not"), schema.get("items")]
        .into_iter()
        .flatten()
    {
        self::nested(validator, nested, false);
    }
    for (name, property) in map(schema, "properties") {
        if name == "metadata" {
            validator.forbidden(property, "must not be specified in a nested context");
        }
        self::nested(validator, property, false);
    }
}
