//! Skips the trivial schemas of a CRD. Most of its thousands of schemas have only a type and a description, and are always valid.

use std::rc::Rc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_yaml::{Kind, Node};

use super::Definition;

/// A schema that has more keywords or is malformed.
#[derive(Clone, Copy)]
pub(super) struct ComplexSchema<'t> {
    pub(super) schema: Node<'t>,
    pub(super) level: SchemaLevel,
    /// Whether it is inside `items` or `additionalProperties`, where the API server ignores unknown keywords.
    pub(super) is_overlooked: bool,
}

/// The position of a schema in its parent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SchemaLevel {
    Root,
    /// Under `items`.
    Item,
    /// Under `properties` or `additionalProperties`.
    Field,
    /// Anywhere inside `allOf`, `anyOf`, `oneOf` or `not`.
    Logic,
}

/// Returns whether the definition is `JSONSchemaProps`.
pub(super) fn is_schema(definition: &Definition) -> bool {
    definition.name == "JSONSchemaProps"
}

/// Returns whether the value of this keyword contains schemas, which [`ComplexSchemas`] finds.
#[inline]
pub(super) fn holds_schemas(word: &str, value: Kind) -> bool {
    match word {
        "properties" | "items" | "additionalProperties" | "not" => value == Kind::Mapping,
        "allOf" | "anyOf" | "oneOf" => value == Kind::Sequence,
        _ => false,
    }
}

/// A cache of non-trivial schemas, which decoding and validation share.
#[derive(Default)]
pub(super) struct ComplexSchemas<'t>(FxHashMap<u32, Rc<Vec<ComplexSchema<'t>>>>);

impl<'t> ComplexSchemas<'t> {
    /// Returns the schema and its non-trivial descendants. An alias target occurs once.
    pub(super) fn of(&mut self, schema: Node<'t>) -> Rc<Vec<ComplexSchema<'t>>> {
        let found = self.0.entry(schema.id());
        found.or_insert_with(|| Rc::new(others(schema))).clone()
    }
}

fn others(root: Node<'_>) -> Vec<ComplexSchema<'_>> {
    let root = ComplexSchema {
        schema: root,
        level: SchemaLevel::Root,
        is_overlooked: false,
    };
    let (mut others, mut pending) = (Vec::new(), vec![root]);
    let mut shared = FxHashSet::default();
    while let Some(other) = pending.pop() {
        let start = pending.len();
        let is_known = other.schema.alias().is_some() && !shared.insert(other.schema.id());
        if !is_known && (!is_plain(other, &mut pending) || other.level == SchemaLevel::Root) {
            others.push(other);
        }
        // In the order of the text.
        pending.get_mut(start..).unwrap_or_default().reverse();
    }
    others
}

/// Returns whether the schema itself is trivial, and adds its children to `pending`.
fn is_plain<'t>(of: ComplexSchema<'t>, pending: &mut Vec<ComplexSchema<'t>>) -> bool {
    let (mut is_plain, mut has_items, mut kind) = (true, false, None);
    for value in of.schema.entries_and_nulls() {
        let word = value.key_text().unwrap_or_default();
        match (&*word, value.kind()) {
            ("type", Kind::Scalar) => kind = json_type(value),
            ("properties", Kind::Mapping) => {
                let schemas = value.entries_and_nulls();
                let schemas = schemas.filter(|schema| !has_only_type(*schema));
                pending.extend(schemas.map(|schema| of.below(schema, SchemaLevel::Field, false)));
            }
            ("description" | "format", Kind::Scalar) => is_plain &= value.is_str(),
            ("items", Kind::Mapping) => {
                has_items = true;
                pending.push(of.below(value, SchemaLevel::Item, true));
            }
            ("required", Kind::Sequence) => is_plain &= value.items().all(Node::is_str),
            ("additionalProperties", Kind::Mapping) => {
                is_plain = false;
                pending.push(of.below(value, SchemaLevel::Field, true));
            }
            (word, kind) => {
                is_plain = false;
                if holds_schemas(word, kind) {
                    let schemas = value
                        .items()
                        .chain((kind == Kind::Mapping).then_some(value));
                    let schemas = schemas.filter(|schema| !schema.is_null());
                    pending
                        .extend(schemas.map(|schema| of.below(schema, SchemaLevel::Logic, false)));
                }
            }
        }
    }
    is_plain && kind.is_some_and(|kind| has_items == (kind == JsonType::Array))
}

impl<'t> ComplexSchema<'t> {
    fn below(self, schema: Node<'t>, level: SchemaLevel, is_overlooked: bool) -> Self {
        Self {
            schema,
            level: if self.level == SchemaLevel::Logic {
                SchemaLevel::Logic
            } else {
                level
            },
            is_overlooked: self.is_overlooked || is_overlooked,
        }
    }
}

/// Returns whether the schema has only a simple type, as three out of four do.
#[inline]
fn has_only_type(schema: Node<'_>) -> bool {
    let of = schema.only("type").and_then(json_type);
    of == Some(JsonType::Other)
}

/// A type of JSON.
#[derive(Clone, Copy, PartialEq, Eq)]
enum JsonType {
    /// Its schema has `items`.
    Array,
    Other,
}

/// Parses the value of `type`.
#[inline]
fn json_type(word: Node<'_>) -> Option<JsonType> {
    match &*word.text() {
        _ if word.tag().is_some() => None,
        "array" => Some(JsonType::Array),
        "boolean" | "integer" | "number" | "object" | "string" => Some(JsonType::Other),
        _ => None,
    }
}
