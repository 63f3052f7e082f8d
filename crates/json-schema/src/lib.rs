//! Validates YAML nodes against a JSON Schema without converting them to JSON, and limits the work that a hostile schema can cause.
//!
//! [`Schema`] is for rules and custom kinds, and [`ValuesSchema`] for the `values.schema.json` of a chart.
//!
//! This is the only package that uses `jsonschema`, which builds slowly. It must not know Kubernetes, rules or the disk.
#![forbid(unsafe_code)]

mod bundle;
mod cost;
mod nodes;
mod values;

use jsonschema::error::ValidationErrorKind;
use jsonschema::paths::LocationSegment;
use seaworthy_base::budget::{Budget, OverBudget};
use seaworthy_base::value::pattern;
use seaworthy_yaml::Node;
use serde_json::{Map, Value, json};

pub use bundle::{ContainedSchema, bundle};
use cost::Estimator;
pub use cost::patterns;
use nodes::{JsonView, Nodes};
pub use values::ValuesSchema;

/// A compiled schema.
///
/// As in Kubernetes, a null field is absent and every key is a string.
#[derive(Debug)]
pub struct Schema {
    validator: jsonschema::Validator<Nodes>,
    estimator: Estimator,
}

/// A node that violates a schema.
#[derive(Clone, Debug)]
pub struct SchemaFailure<'t> {
    /// The node that fails; for a missing property, the mapping that lacks it.
    pub node: Node<'t>,
    /// The kind of violation.
    pub why: FailureKind,
}

/// The kind of a schema violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// A required property is missing.
    Missing(String),
    /// The property is not allowed.
    Forbidden,
    /// The value is invalid.
    Value,
}

impl Schema {
    /// Compiles a schema.
    ///
    /// # Errors
    /// The message of `jsonschema`, if the schema is invalid or has an external reference. Also if its work cannot be bounded.
    pub fn new(schema: &Value) -> Result<Self, String> {
        check_references(schema)?;
        check_patterns(schema)?;
        let validator = jsonschema::options_for::<Nodes>()
            .with_draft(jsonschema::Draft::Draft202012)
            .offline()
            .with_pattern_options(jsonschema::PatternOptions::regex())
            .build(schema)
            .map_err(|error| error.to_string())?;
        Ok(Self {
            validator,
            estimator: Estimator::new(schema.clone()),
        })
    }

    /// Compiles a schema that was written for another validator. Accepts older drafts and ignores unsupported patterns.
    ///
    /// # Errors
    /// See [`Schema::new`].
    pub fn from_user(schema: &Value) -> Result<Self, String> {
        let mut schema = schema.clone();
        check_patterns(&schema)?;
        modernise(&mut schema);
        Self::new(&schema)
    }

    /// Charges the work of validating a node in advance. Call it first if a stranger can have written the schema.
    ///
    /// # Errors
    /// If the budget runs out.
    pub fn charge(&self, node: Node<'_>, budget: &Budget) -> Result<(), OverBudget> {
        let spend = |steps| budget.spend(steps).is_ok();
        self.estimator
            .is_affordable(JsonView::Node(node), &spend)
            .then_some(())
            .ok_or(OverBudget)
    }

    /// Returns all failures, each with an optional message that follows the field name.
    #[must_use]
    pub fn failures_with_messages<'t>(
        &self,
        node: Node<'t>,
    ) -> Vec<(SchemaFailure<'t>, Option<String>)> {
        if self.matches(node) {
            return Vec::new();
        }
        let errors = self.validator.iter_errors(JsonView::Node(node));
        let said = errors.flat_map(|error| {
            let words = describe(error.kind());
            let failures = failures_of(node, &error).into_iter();
            failures.map(move |failure| (failure, words.clone()))
        });
        said.collect()
    }

    /// Returns whether the node is valid.
    #[must_use]
    pub fn matches(&self, node: Node<'_>) -> bool {
        self.validator.is_valid(JsonView::Node(node))
    }

    /// Returns all failures.
    #[must_use]
    pub fn failures<'t>(&self, node: Node<'t>) -> Vec<SchemaFailure<'t>> {
        if self.matches(node) {
            return Vec::new();
        }
        let errors = self.validator.iter_errors(JsonView::Node(node));
        errors.flat_map(|error| failures_of(node, &error)).collect()
    }
}

/// Refuses a schema that is too short to pay for its patterns.
///
/// # Errors
/// A message that says so.
pub fn check_patterns(schema: &Value) -> Result<(), String> {
    if patterns(schema).next().is_none()
        || pattern::are_affordable(patterns(schema), schema.to_string().len())
    {
        return Ok(());
    }
    Err("its patterns take too much memory; use smaller counts in `{}`, or `maxLength`".to_owned())
}

/// Refuses the references that [`Estimator`] cannot follow.
fn check_references(schema: &Value) -> Result<(), String> {
    let mut references = cost::descendants(schema)
        .filter_map(|part| part["$ref"].as_str())
        .peekable();
    let has_references = references.peek().is_some();
    if let Some(reference) = references.find(|reference| !cost::is_pointer(reference)) {
        return Err(format!(
            "`$ref` must be a pointer such as `#/$defs/name`, not `{reference}`"
        ));
    }
    // A nested `$id` changes what the pointers below it mean.
    let is_indirect = |(index, part): (usize, &Value)| {
        part["$dynamicRef"].is_string()
            || part["$recursiveRef"].is_string()
            || has_references
                && index > 0
                && (part["$id"].is_string() || part["$schema"].is_string())
    };
    if cost::descendants(schema).enumerate().any(is_indirect) {
        return Err(
            "dynamic references and nested `$id` are not supported; use `$ref` with a pointer"
                .to_owned(),
        );
    }
    if !cost::is_compilable(schema) {
        return Err("its references are nested too deeply".to_owned());
    }
    Ok(())
}

/// Converts the boolean bounds of older drafts, and removes keywords that cannot be compiled.
fn modernise(schema: &mut Value) {
    let mut pending = vec![schema];
    while let Some(value) = pending.pop() {
        if let Value::Object(object) = value {
            if object.get("$schema").is_some_and(Value::is_string) {
                object.remove("$schema");
            }
            for (switch, bound) in [
                ("exclusiveMinimum", "minimum"),
                ("exclusiveMaximum", "maximum"),
            ] {
                match object.get(switch).and_then(Value::as_bool) {
                    Some(true) => {
                        let value = object.remove(bound).unwrap_or_default();
                        object.insert(switch.to_owned(), value);
                    }
                    Some(false) => {
                        object.remove(switch);
                    }
                    None => {}
                }
            }
            // Converters repeat it in each definition, where it would change what pointers mean.
            if object.get("$id").is_some_and(Value::is_string) {
                object.remove("$id");
            }
            read_as_server(object);
            let pattern = object.get("pattern").and_then(Value::as_str);
            if pattern.is_some_and(|pattern| Schema::new(&json!({ "pattern": pattern })).is_err()) {
                object.remove("pattern");
            }
        }
        match value {
            Value::Object(object) => pending.extend(object.values_mut()),
            Value::Array(items) => pending.extend(items),
            _ => {}
        }
    }
}

/// Relaxes a schema that was converted from a CRD to match the API server. The server applies defaults before it checks
/// `required`. It also honors `x-kubernetes-preserve-unknown-fields`, which converters combine with `additionalProperties: false`.
fn read_as_server(schema: &mut Map<String, Value>) {
    let is = |name: &str| schema.get(name).and_then(Value::as_bool);
    if is("x-kubernetes-preserve-unknown-fields") == Some(true)
        && is("additionalProperties") == Some(false)
    {
        schema.remove("additionalProperties");
    }
    let properties = schema.get("properties").and_then(Value::as_object);
    let properties = properties.into_iter().flatten();
    let filled_in = properties.filter(|(_, property)| property.get("default").is_some());
    let filled_in: Vec<_> = filled_in.map(|(name, _)| name.clone()).collect();
    if let Some(Value::Array(required)) = schema.get_mut("required") {
        let is_filled_in = |name: &Value| filled_in.iter().any(|filled| name == filled);
        required.retain(|name| !is_filled_in(name));
    }
}

/// Returns the message that follows the field name.
fn describe(kind: &ValidationErrorKind) -> Option<String> {
    let number = |word: &str, limit: &Value| Some(format!("must be {word} {limit}"));
    match kind {
        ValidationErrorKind::Enum { options } => {
            let options = options
                .as_array()?
                .iter()
                .map(|option| format!("`{}`", text_of(option)));
            Some(format!(
                "must be one of {}",
                options.collect::<Vec<_>>().join(", ")
            ))
        }
        ValidationErrorKind::Constant { expected_value } => {
            Some(format!("must be `{}`", text_of(expected_value)))
        }
        ValidationErrorKind::Pattern { pattern } => Some(format!("must match `{pattern}`")),
        ValidationErrorKind::Minimum { limit } => number("at least", limit),
        ValidationErrorKind::Maximum { limit } => number("at most", limit),
        ValidationErrorKind::ExclusiveMinimum { limit } => number("more than", limit),
        ValidationErrorKind::ExclusiveMaximum { limit } => number("less than", limit),
        ValidationErrorKind::MinItems { limit } => {
            Some(format!("must have at least {limit} items"))
        }
        ValidationErrorKind::MaxItems { limit } => Some(format!("must have at most {limit} items")),
        ValidationErrorKind::MinLength { limit } => {
            Some(format!("must have at least {limit} characters"))
        }
        ValidationErrorKind::MaxLength { limit } => {
            Some(format!("must have at most {limit} characters"))
        }
        ValidationErrorKind::Type { kind } => Some(format!("must be of type {}", types(kind))),
        _ => None,
    }
}

fn types(kind: &jsonschema::error::TypeKind) -> String {
    match kind {
        jsonschema::error::TypeKind::Single(one) => one.to_string(),
        jsonschema::error::TypeKind::Multiple(many) => {
            let names: Vec<_> = many.iter().map(|one| one.to_string()).collect();
            names.join(" or ")
        }
    }
}

fn text_of(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}

/// One failure, or one for each unwanted property.
fn failures_of<'t>(
    root: Node<'t>,
    error: &jsonschema::ValidationError<'_>,
) -> Vec<SchemaFailure<'t>> {
    let mut node = root;
    for segment in error.instance_path().iter() {
        let child = match segment {
            LocationSegment::Property(name) => node.get(&name),
            LocationSegment::Index(index) => node.items().nth(index),
        };
        let Some(child) = child else { break };
        node = child;
    }
    let unwanted = |name: &str| {
        node.get(name).map(|node| SchemaFailure {
            node,
            why: FailureKind::Forbidden,
        })
    };
    match error.kind() {
        ValidationErrorKind::Required { property } => {
            let property = property.as_str().unwrap_or_default().to_owned();
            vec![SchemaFailure {
                node,
                why: FailureKind::Missing(property),
            }]
        }
        ValidationErrorKind::AdditionalProperties { unexpected } => unexpected
            .iter()
            .filter_map(|name| unwanted(name))
            .collect(),
        ValidationErrorKind::PropertyNames { error } => {
            let name = error.instance().as_str().unwrap_or_default();
            unwanted(name).into_iter().collect()
        }
        // If no property is allowed, the error points at the mapping.
        ValidationErrorKind::FalseSchema
            if error
                .schema_path()
                .as_str()
                .ends_with("/additionalProperties") =>
        {
            node.entries()
                .map(|node| SchemaFailure {
                    node,
                    why: FailureKind::Forbidden,
                })
                .collect()
        }
        ValidationErrorKind::FalseSchema => vec![SchemaFailure {
            node,
            why: FailureKind::Forbidden,
        }],
        _ => vec![SchemaFailure {
            node,
            why: FailureKind::Value,
        }],
    }
}
