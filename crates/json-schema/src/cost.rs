//! Counts the work of `jsonschema` in advance, because nothing can stop it once it runs. References can make that work exponential.

use jsonschema::json::{Array, Node, Object};
use rustc_hash::FxHashMap;
use seaworthy_base::value::pattern::Size;
use serde_json::Value;

use super::nodes::JsonView;

/// Upper limit for schemas nested in each other while one value is checked.
const MAX_DEPTH: usize = 300;

/// Upper limit for the schemas and properties that all `unevaluated*` keywords depend on.
const MAX_EXPANDED: usize = 20_000;

/// Counts steps, and returns whether the work can go on.
pub(super) type Spend<'s> = dyn Fn(usize) -> bool + 's;

/// A schema whose references are all [pointers](is_pointer).
#[derive(Debug)]
pub(super) struct Estimator {
    schema: Value,
    patterns: FxHashMap<String, Size>,
}

impl Estimator {
    pub(super) fn new(schema: Value) -> Self {
        let mut sizes = FxHashMap::default();
        for text in patterns(&schema) {
            sizes
                .entry(text.to_owned())
                .or_insert_with(|| Size::of(text));
        }
        Self {
            schema,
            patterns: sizes,
        }
    }

    /// Spends the most steps that validating a value can take. Returns whether they were granted.
    pub(super) fn is_affordable(&self, value: JsonView<'_>, spend: &Spend<'_>) -> bool {
        self.visit(&self.schema, value, 0, spend)
    }

    fn visit(&self, schema: &Value, value: JsonView<'_>, depth: usize, spend: &Spend<'_>) -> bool {
        // Endless recursion exhausts any budget.
        if !spend(if depth > MAX_DEPTH { usize::MAX } else { 4 }) {
            return false;
        }
        let visit =
            |schema: &Value, value: JsonView<'_>| self.visit(schema, value, depth + 1, spend);
        let Some(keywords) = schema.as_object() else {
            return children(schema).all(|schema| visit(schema, value));
        };
        let length = |value: JsonView<'_>| value.as_string().map_or(0, |text| text.len());
        let search = |pattern: &str, length| {
            spend(
                self.patterns
                    .get(pattern)
                    .map_or(0, |size| size.searching(length)),
            )
        };
        let inside = || {
            value
                .members()
                .map(|(_, value)| value)
                .chain(value.elements())
        };
        // To know what is left over, the validator evaluates the other keywords again.
        let passes = 1 + UNEVALUATED
            .iter()
            .filter(|name| keywords.contains_key(**name))
            .count();
        let mut all = std::iter::repeat_n(keywords, passes).flatten();
        all.all(|(keyword, inner)| match keyword.as_str() {
            "$ref" => target(&self.schema, inner).is_none_or(|target| visit(target, value)),
            "allOf" | "anyOf" | "oneOf" | "not" | "if" | "then" | "else" => visit(inner, value),
            "dependencies" | "dependentSchemas" => {
                children(inner).all(|schema| visit(schema, value))
            }
            "properties" => value
                .members()
                .all(|(key, value)| visit(&inner[&*key], value)),
            "propertyNames" => value
                .members()
                .all(|(key, _)| visit(inner, JsonView::Text(&key))),
            "patternProperties" => {
                inner
                    .as_object()
                    .into_iter()
                    .flatten()
                    .all(|(pattern, schema)| {
                        value
                            .members()
                            .all(|(key, value)| search(pattern, key.len()) && visit(schema, value))
                    })
            }
            "items"
            | "prefixItems"
            | "additionalItems"
            | "contains"
            | "additionalProperties"
            | "unevaluatedItems"
            | "unevaluatedProperties" => inside().all(|value| visit(inner, value)),
            "pattern" => search(inner.as_str().unwrap_or_default(), length(value)),
            "enum" | "required" | "dependentRequired" => spend(children(inner).count()),
            "uniqueItems" => spend(4 * value.elements().count()),
            "format" | "minLength" | "maxLength" => spend(length(value) / 16),
            _ => true,
        })
    }
}

const UNEVALUATED: [&str; 2] = ["unevaluatedItems", "unevaluatedProperties"];

/// Whether compiling a schema takes bounded time and stack. The compiler follows references recursively, and for `unevaluated*`
/// it follows each one again wherever it occurs.
pub(super) fn is_compilable(schema: &Value) -> bool {
    let mut room = MAX_EXPANDED;
    let has_unevaluated = |part: &&Value| UNEVALUATED.iter().any(|name| part.get(name).is_some());
    height(schema, schema, 0, &mut FxHashMap::default()) <= MAX_DEPTH
        && descendants(schema)
            .filter(has_unevaluated)
            .all(|part| expand(schema, part, 0, &mut room))
}

/// How deeply values and the targets of their references are nested. `known` has the result for each reference.
fn height<'s>(
    root: &'s Value,
    part: &'s Value,
    depth: usize,
    known: &mut FxHashMap<&'s str, usize>,
) -> usize {
    if depth > MAX_DEPTH {
        return depth;
    }
    let mut below = 0;
    if let Some(reference) = part["$ref"].as_str() {
        if !known.contains_key(reference) {
            // A cycle ends here.
            known.insert(reference, 0);
            let own = target(root, &part["$ref"])
                .map_or(0, |target| height(root, target, depth + 1, known));
            known.insert(reference, own);
        }
        below = known[reference];
    }
    let heights = children(part).map(|child| height(root, child, depth + 1, known));
    1 + heights.fold(below, usize::max)
}

/// Counts the schemas that apply to the same value as `part`. Returns whether there is room for them.
fn expand(root: &Value, part: &Value, depth: usize, room: &mut usize) -> bool {
    let lists = ["allOf", "anyOf", "oneOf", "dependentSchemas"]
        .into_iter()
        .flat_map(|name| children(&part[name]));
    let single = ["if", "then", "else"]
        .into_iter()
        .filter_map(|name| part.get(name));
    *room = room.saturating_sub(1 + children(&part["properties"]).count());
    let mut parts = lists.chain(single).chain(target(root, &part["$ref"]));
    *room > 0 && depth <= MAX_DEPTH && parts.all(|part| expand(root, part, depth + 1, room))
}

/// Whether a reference is a plain JSON pointer into its own document.
pub(super) fn is_pointer(reference: &str) -> bool {
    reference == "#" || reference.starts_with("#/") && !reference.contains('%')
}

fn target<'s>(root: &'s Value, reference: &Value) -> Option<&'s Value> {
    root.pointer(reference.as_str()?.get(1..)?)
}

/// The regular expressions anywhere in a schema.
pub fn patterns(schema: &Value) -> impl Iterator<Item = &str> {
    descendants(schema).flat_map(|value| {
        let keys = value["patternProperties"].as_object().into_iter().flatten();
        keys.map(|(key, _)| key.as_str())
            .chain(value["pattern"].as_str())
    })
}

/// A value and all values in it.
pub(super) fn descendants(value: &Value) -> impl Iterator<Item = &Value> {
    let mut pending = vec![value];
    std::iter::from_fn(move || {
        pending
            .pop()
            .inspect(|value| pending.extend(children(value)))
    })
}

fn children(value: &Value) -> impl Iterator<Item = &Value> {
    let values = value
        .as_object()
        .into_iter()
        .flat_map(|object| object.values());
    value.as_array().into_iter().flatten().chain(values)
}
