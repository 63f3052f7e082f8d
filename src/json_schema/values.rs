//! The `values.schema.json` of a Helm chart. Unlike in a manifest, `null` is a value here, and `$schema` selects the draft.

use jsonschema::error::ValidationErrorKind;
use serde_json::Value;

use super::nodes::{Nodes, View};

/// Upper limit for schemas nested in each other while one value is checked.
const MAX_DEPTH: usize = 300;

/// A compiled schema for values.
#[derive(Debug)]
pub struct ValuesSchema {
    schema: Value,
    /// `None` if it has a pattern that only Go's engine accepts.
    validator: Option<jsonschema::Validator<Nodes>>,
}

impl ValuesSchema {
    /// Compiles a schema. A reference to another document accepts everything, because nothing is downloaded.
    ///
    /// # Errors
    /// If the text is not JSON or not a schema.
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut schema: Value = serde_json::from_str(text.trim_start_matches('\u{feff}'))
            .map_err(|error| error.to_string())?;
        keep_local_references(&mut schema, true);
        let options = jsonschema::options_for::<Nodes>()
            .offline()
            .with_pattern_options(jsonschema::PatternOptions::regex());
        let validator = match options.build(&with_encoded_references(&schema)) {
            Ok(validator) => Some(validator),
            Err(error) if matches!(error.kind(), ValidationErrorKind::Format { .. }) => None,
            Err(error) => return Err(error.masked().to_string()),
        };
        Ok(Self { schema, validator })
    }

    /// The path of each value that does not match, with words that follow its name.
    ///
    /// References can make validation exponential. `spend` is called once per step in advance; if it refuses, nothing is checked.
    pub fn violations(
        &self,
        values: &Value,
        spend: &dyn Fn() -> bool,
    ) -> Vec<(Vec<String>, String)> {
        let validator = self.validator.as_ref().filter(|validator| {
            self.is_affordable(&self.schema, values, 0, spend)
                && !validator.is_valid(View::Json(values))
        });
        let mut violations = Vec::new();
        for error in validator
            .into_iter()
            .flat_map(|validator| validator.iter_errors(View::Json(values)))
        {
            let path: Vec<_> = error
                .instance_path()
                .iter()
                .map(|segment| segment.to_string())
                .collect();
            let below = |key: &str, problem: &str| {
                ([&path[..], &[key.to_owned()]].concat(), problem.to_owned())
            };
            match error.kind() {
                ValidationErrorKind::Required { property } => {
                    violations.push(below(property.as_str().unwrap_or_default(), "is required"))
                }
                ValidationErrorKind::AdditionalProperties { unexpected } => {
                    violations.extend(unexpected.iter().map(|key| below(key, "is not allowed")))
                }
                _ => violations.push((path, error.masked_with("").to_string().trim().to_owned())),
            }
        }
        violations
    }

    fn is_affordable(
        &self,
        schema: &Value,
        value: &Value,
        depth: usize,
        spend: &dyn Fn() -> bool,
    ) -> bool {
        let visit =
            |schema: &Value, value: &Value| self.is_affordable(schema, value, depth + 1, spend);
        if depth > MAX_DEPTH || !spend() {
            return false;
        }
        let Some(keywords) = schema.as_object() else {
            return children(schema).all(|schema| visit(schema, value));
        };
        keywords
            .iter()
            .all(|(keyword, inner)| match keyword.as_str() {
                "$ref" => inner
                    .as_str()
                    .and_then(|reference| self.schema.pointer(reference.get(1..)?))
                    .is_none_or(|target| visit(target, value)),
                "allOf" | "anyOf" | "oneOf" | "not" | "if" | "then" | "else" | "propertyNames" => {
                    visit(inner, value)
                }
                "dependencies" | "dependentSchemas" => {
                    children(inner).all(|schema| visit(schema, value))
                }
                "properties" => value
                    .as_object()
                    .into_iter()
                    .flatten()
                    .all(|(key, value)| visit(&inner[key], value)),
                "patternProperties" => {
                    children(inner).all(|schema| children(value).all(|value| visit(schema, value)))
                }
                "items"
                | "prefixItems"
                | "additionalItems"
                | "contains"
                | "additionalProperties"
                | "unevaluatedItems"
                | "unevaluatedProperties" => children(value).all(|value| visit(inner, value)),
                _ => true,
            })
    }
}

fn children(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten().chain(
        value
            .as_object()
            .into_iter()
            .flat_map(|object| object.values()),
    )
}

/// Keeps only references that are plain pointers into this document.
fn keep_local_references(schema: &mut Value, is_root: bool) {
    match schema {
        Value::Object(object) => object.retain(|keyword, inner| {
            keep_local_references(inner, false);
            match (keyword.as_str(), inner.as_str()) {
                ("$ref", Some(reference)) => {
                    reference == "#" || reference.starts_with("#/") && !reference.contains('%')
                }
                ("$schema", Some(draft)) => is_root && draft.contains("json-schema.org/draft"),
                ("$id" | "$dynamicRef" | "$recursiveRef", Some(_)) => false,
                _ => true,
            }
        }),
        Value::Array(items) => items
            .iter_mut()
            .for_each(|item| keep_local_references(item, false)),
        _ => {}
    }
}

/// Helm accepts `#/$defs/zones[0]`, although RFC 3986 allows no brackets in a fragment.
fn with_encoded_references(schema: &Value) -> Value {
    let field = |(key, inner): (&String, &Value)| {
        let encoded = match inner.as_str().filter(|_| key == "$ref") {
            Some(reference) => reference.replace('[', "%5B").replace(']', "%5D").into(),
            None => with_encoded_references(inner),
        };
        (key.clone(), encoded)
    };
    match schema {
        Value::Object(object) => object.iter().map(field).collect(),
        Value::Array(items) => items.iter().map(with_encoded_references).collect(),
        other => other.clone(),
    }
}
