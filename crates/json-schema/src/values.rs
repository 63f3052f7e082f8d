//! The `values.schema.json` of a Helm chart. Unlike in a manifest, `null` is a value here, and `$schema` selects the draft.

use jsonschema::error::ValidationErrorKind;
use seaworthy_base::budget::{Budget, OverBudget};
use seaworthy_base::value::pattern;
use serde_json::Value;

use super::cost::{self, Estimator, Spend};
use super::nodes::{JsonView, Nodes};

/// A compiled schema for values.
#[derive(Debug)]
pub struct ValuesSchema {
    estimator: Estimator,
    /// `None` if it has a pattern that only Go's engine accepts.
    validator: Option<jsonschema::Validator<Nodes>>,
}

impl ValuesSchema {
    /// Compiles a schema. A reference to another document accepts everything, because nothing is downloaded.
    ///
    /// # Errors
    /// If the text is not JSON or not a schema.
    pub fn parse(text: &str) -> Result<Self, String> {
        let schema = read(text)?;
        let options = jsonschema::options_for::<Nodes>()
            .offline()
            .with_pattern_options(jsonschema::PatternOptions::regex());
        let validator = match options.build(&with_encoded_references(&schema)) {
            Ok(validator) => Some(validator),
            Err(error) if matches!(error.kind(), ValidationErrorKind::Format { .. }) => None,
            Err(error) => return Err(error.masked().to_string()),
        };
        Ok(Self {
            estimator: Estimator::new(schema),
            validator,
        })
    }

    /// Charges the work of [`Self::parse`] in advance.
    ///
    /// # Errors
    /// If the budget runs out, or the work has no bound.
    pub fn charge_parsing(text: &str, budget: &Budget) -> Result<(), OverBudget> {
        budget.spend(text.len())?;
        let schema = read(text).unwrap_or_default();
        if !cost::is_compilable(&schema) {
            return Err(OverBudget);
        }
        pattern::charge_compiling(cost::patterns(&schema), budget)
    }

    /// The path of each value that does not match, with words that follow its name.
    ///
    /// References can make validation exponential. `spend` is called with the steps in advance; if it refuses, nothing is checked.
    pub fn violations(&self, values: &Value, spend: &Spend<'_>) -> Vec<(Vec<String>, String)> {
        let validator = self.validator.as_ref().filter(|validator| {
            self.estimator.is_affordable(JsonView::Json(values), spend)
                && !validator.is_valid(JsonView::Json(values))
        });
        let mut violations = Vec::new();
        for error in validator
            .into_iter()
            .flat_map(|validator| validator.iter_errors(JsonView::Json(values)))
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
                ValidationErrorKind::FalseSchema => {
                    violations.push((path, "is not allowed".to_owned()))
                }
                _ => violations.push((path, error.masked_with("").to_string().trim().to_owned())),
            }
        }
        violations
    }
}

fn read(text: &str) -> Result<Value, String> {
    let mut schema = serde_json::from_str(text.trim_start_matches('\u{feff}'))
        .map_err(|error| error.to_string())?;
    keep_local_references(&mut schema, true);
    Ok(schema)
}

/// Keeps only references that are plain pointers into this document.
fn keep_local_references(schema: &mut Value, is_root: bool) {
    match schema {
        Value::Object(object) => object.retain(|keyword, inner| {
            keep_local_references(inner, false);
            match (keyword.as_str(), inner.as_str()) {
                ("$ref", Some(reference)) => cost::is_pointer(reference),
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
