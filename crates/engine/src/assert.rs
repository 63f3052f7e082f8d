//! Compiles the schemas and expressions of a declared rule, and turns their failures into violations.

use std::sync::Arc;

use seaworthy_base::budget::Budget;
use seaworthy_base::finding::Violation;
use seaworthy_base::value::pattern::Pattern;
use seaworthy_base::value::placeholder;
use seaworthy_json_schema::{FailureKind, Schema, SchemaFailure};
use seaworthy_yaml::{Kind, Node};
use serde_json::Value;

use super::condition::Condition;
use super::file::DeclaredFix;
use super::plan::Plan;
use super::scope::RuleScope;
use super::{Anchor, Case, RuleError, RuleFile, Subject, When, message};

/// The assertions of a declared rule and of its cases.
#[derive(Debug)]
pub(super) struct Assertions {
    pub(super) all: Vec<Assertion>,
    /// The index and scope of each case without an assertion. These cases classify failures of the rule's own.
    variants: Vec<(usize, RuleScope)>,
}

/// One schema or expression.
#[derive(Debug)]
pub(super) struct Assertion {
    /// The index of its case; `None` for the rule's own.
    case: Option<usize>,
    /// The conditions of the case.
    scope: Option<RuleScope>,
    /// The schema, with parameters substituted; `true` for an expression.
    pub(super) schema: Value,
    /// Set when a plan cannot express it.
    pub(super) beyond_plan: Option<BeyondPlan>,
}

/// An assertion that is evaluated separately for each target.
#[derive(Debug)]
pub(super) enum BeyondPlan {
    Schema(Box<Schema>),
    Condition(Box<Condition>),
}

impl BeyondPlan {
    /// Returns the places at which the target fails.
    pub(super) fn failures<'t>(
        &self,
        subject: &Subject<'_, 't>,
        budget: &Budget,
    ) -> Vec<SchemaFailure<'t>> {
        match self {
            Self::Schema(schema) if schema.charge(subject.node, budget).is_err() => Vec::new(),
            Self::Schema(schema) => schema.failures(subject.node),
            Self::Condition(condition) if condition.fails(subject, budget) => vec![SchemaFailure {
                node: subject.node,
                why: FailureKind::Value,
            }],
            Self::Condition(_) => Vec::new(),
        }
    }
}

impl Assertions {
    /// Compiles the assertions; `None` if the rule has none.
    pub(super) fn new(file: &RuleFile) -> Result<Option<Self>, RuleError> {
        validate_templates(file)?;
        file.fix.as_ref().map_or(Ok(()), DeclaredFix::validate)?;
        let mut assertions = Self {
            all: Vec::new(),
            variants: Vec::new(),
        };
        for (schema, beyond_plan) in compile_assertions(file, &file.assert, &file.cel)? {
            assertions.all.push(Assertion {
                case: None,
                scope: None,
                schema,
                beyond_plan,
            });
        }
        for (index, (name, case)) in file.cases.0.iter().enumerate() {
            let below = |fault: RuleError| fault.below(&case_pointer(name));
            case.fix
                .as_ref()
                .map_or(Ok(()), DeclaredFix::validate)
                .map_err(below)?;
            let scope = || RuleScope::from_case(case).map_err(below);
            let compile_assertions =
                compile_assertions(file, &case.assert, &case.cel).map_err(below)?;
            if compile_assertions.is_empty() {
                assertions.variants.push((index, scope()?));
            }
            for (schema, beyond_plan) in compile_assertions {
                assertions.all.push(Assertion {
                    case: Some(index),
                    scope: Some(scope()?),
                    schema,
                    beyond_plan,
                });
            }
        }
        Ok((!assertions.all.is_empty()).then_some(assertions))
    }

    /// Turns a failure into a violation, unless the failing value is unknown.
    pub(super) fn violation<'t>(
        &self,
        file: &RuleFile,
        assertion: &Assertion,
        subject: &Subject<'_, 't>,
        failure: &SchemaFailure<'t>,
        budget: &Budget,
    ) -> Option<Violation> {
        if !assertion.matches(subject, budget) || fails_at_placeholder(failure) {
            return None;
        }
        let variant = || {
            let fits = |(_, scope): &&(usize, RuleScope)| scope.matches(subject, budget);
            self.variants.iter().find(fits).map(|(index, _)| *index)
        };
        let case = assertion.case.or_else(variant);
        let case = case.and_then(|index| file.cases.0.get(index));
        Some(build_violation(file, case, subject, failure))
    }
}

impl Assertion {
    /// Whether it can apply to an object of this kind.
    pub(super) fn matches_kind(&self, subject: &Subject<'_, '_>) -> bool {
        let object = subject.object.map(|(_, object)| object);
        self.scope
            .as_ref()
            .is_none_or(|scope| scope.matches_kind(object))
    }

    /// Why the expression cannot be evaluated on the target.
    pub(super) fn evaluation_error(&self, subject: &Subject<'_, '_>) -> Option<String> {
        match &self.beyond_plan {
            Some(BeyondPlan::Condition(condition))
                if self.matches(subject, &Budget::unlimited()) =>
            {
                condition.evaluation_error(subject)
            }
            _ => None,
        }
    }

    fn matches(&self, subject: &Subject<'_, '_>, budget: &Budget) -> bool {
        self.scope
            .as_ref()
            .is_none_or(|scope| scope.matches(subject, budget))
    }
}

/// Compiles the `assert` and the `cel` of a rule or case.
fn compile_assertions(
    file: &RuleFile,
    assert: &Option<Value>,
    cel: &Option<String>,
) -> Result<Vec<(Value, Option<BeyondPlan>)>, RuleError> {
    let mut compile_assertions = Vec::new();
    if let Some(schema) = assert {
        let fault = |why| RuleError::at("/assert", why);
        let schema = with_params(schema, file).map_err(fault)?;
        let beyond_plan = if Plan::expresses(&schema) {
            None
        } else {
            let why = |why| fault(format!("invalid JSON Schema: {why}"));
            let compiled = Schema::new(&schema).map_err(why)?;
            Some(BeyondPlan::Schema(Box::new(compiled)))
        };
        compile_assertions.push((schema, beyond_plan));
    }
    if let Some(text) = cel {
        let condition = Condition::new(text, file).map_err(|why| RuleError::at("/cel", why))?;
        let beyond_plan = BeyondPlan::Condition(Box::new(condition));
        compile_assertions.push((Value::Bool(true), Some(beyond_plan)));
    }
    Ok(compile_assertions)
}

/// Rejects unknown placeholders.
fn validate_templates(file: &RuleFile) -> Result<(), RuleError> {
    validate_templates_at("", &file.message, &file.help)?;
    let mut cases = file.cases.0.iter();
    let check = |(name, case): &(String, Case)| {
        validate_templates_at(&case_pointer(name), &case.message, &case.help)
    };
    cases.try_for_each(check)
}

fn validate_templates_at(
    place: &str,
    message: &Option<String>,
    help: &Option<String>,
) -> Result<(), RuleError> {
    let words = [("/message", message), ("/help", help)];
    let mut words = words
        .iter()
        .filter_map(|(name, words)| Some((name, words.as_ref()?)));
    words.try_for_each(|(name, words)| {
        message::check(words).map_err(|why| RuleError::at(*name, why).below(place))
    })
}

/// The JSON pointer to a case.
fn case_pointer(name: &str) -> String {
    format!("/cases/{}", name.replace('~', "~0").replace('/', "~1"))
}

/// Rejects invalid and oversized regular expressions in any schema of the file.
pub(super) fn check_patterns(file: &RuleFile, assertions: &[Assertion]) -> Result<(), RuleError> {
    let place_of = |index: usize| case_pointer(&file.cases.0[index].0);
    for assertion in assertions {
        let place = assertion.case.map(place_of).unwrap_or_default();
        let checked = validate_patterns(&assertion.schema);
        checked.map_err(|why| RuleError::at("/assert", why).below(&place))?;
    }
    check_patterns_of("", file.when.as_ref())?;
    let mut cases = file.cases.0.iter();
    cases.try_for_each(|(name, case)| check_patterns_of(&case_pointer(name), case.when.as_ref()))
}

fn check_patterns_of(place: &str, when: Option<&When>) -> Result<(), RuleError> {
    let Some(when) = when else { return Ok(()) };
    let schemas = [
        ("self", &when.this),
        ("pod", &when.pod),
        ("object", &when.object),
    ];
    for (name, schema) in schemas {
        let checked = schema.as_ref().map_or(Ok(()), validate_patterns);
        checked.map_err(|why| RuleError::at(format!("/when/{name}"), why).below(place))?;
    }
    Ok(())
}

fn validate_patterns(schema: &Value) -> Result<(), String> {
    seaworthy_json_schema::check_patterns(schema)?;
    seaworthy_json_schema::patterns(schema).try_for_each(Pattern::check)
}

/// Whether the failing value is substituted before Kubernetes sees it.
fn fails_at_placeholder(failure: &SchemaFailure<'_>) -> bool {
    let names_unknown =
        |entry: Node<'_>| placeholder::is_placeholder(&entry.key_text().unwrap_or_default());
    match failure.node.kind() {
        Kind::Scalar => placeholder::is_placeholder(&failure.node.text()),
        // A substitution might add the field.
        Kind::Mapping => {
            matches!(failure.why, FailureKind::Missing(_))
                && failure.node.entries().any(names_unknown)
        }
        Kind::Sequence => false,
    }
}

/// Builds the violation with the message and help of the case or rule.
fn build_violation<'t>(
    file: &RuleFile,
    case: Option<&(String, Case)>,
    subject: &Subject<'_, 't>,
    failure: &SchemaFailure<'t>,
) -> Violation {
    let (name, case) = case.map(|(name, case)| (name, case)).unzip();
    let pick = |own: fn(&Case) -> Option<&String>, rule: Option<&String>| {
        case.and_then(own).or(rule).cloned()
    };
    let path = pick(|case| case.mark.as_ref(), file.mark.as_ref());
    let node = path.map_or(failure.node, |path| longest(failure.node, &path));
    let mark = match &failure.why {
        FailureKind::Missing(field) => Anchor::Missing {
            parent: node,
            field,
        },
        FailureKind::Forbidden => Anchor::Key(node),
        FailureKind::Value => Anchor::Value(node),
    };
    let words = pick(|case| case.message.as_ref(), file.message.as_ref()).unwrap_or_default();
    let help = pick(|case| case.help.as_ref(), file.help.as_ref());
    let mut violation = subject.violation(mark, message::fill(&words, subject, node));
    violation.help = help.map(|help| message::fill(&help, subject, node));
    let fix = case
        .and_then(|case| case.fix.as_ref())
        .or(file.fix.as_ref());
    violation.fix = fix.and_then(|fix| fix.of(subject));
    violation.case = name.map(|name| Arc::from(name.as_str()));
    violation
}

/// The longest existing prefix of a path of property names.
fn longest<'t>(node: Node<'t>, path: &str) -> Node<'t> {
    let mut at = node;
    for name in path.split('.') {
        let Some(child) = at.get(name) else { break };
        at = child;
    }
    at
}

/// The schema with every `{param: name}` replaced by the parameter's value.
fn with_params(schema: &Value, file: &RuleFile) -> Result<Value, String> {
    Ok(match schema {
        Value::Object(fields) => match fields.get("param") {
            Some(Value::String(name)) if fields.len() == 1 => {
                let value = file.params.get(name);
                value
                    .cloned()
                    .ok_or_else(|| format!("unknown parameter `{name}`"))?
            }
            _ => {
                let fields = fields
                    .iter()
                    .map(|(key, value)| Ok((key.clone(), with_params(value, file)?)));
                Value::Object(fields.collect::<Result<_, String>>()?)
            }
        },
        Value::Array(items) => Value::Array(
            items
                .iter()
                .map(|item| with_params(item, file))
                .collect::<Result<_, _>>()?,
        ),
        other => other.clone(),
    })
}
