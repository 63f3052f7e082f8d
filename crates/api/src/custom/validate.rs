//! Decodes, prunes, defaults and validates a custom resource as `k8s.io/apiextensions-apiserver` does.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::budget::Budget;
use seaworthy_base::value::placeholder;
use seaworthy_yaml::{Kind, Node, Scalar, Syntax, Tree};

use super::hint::{FieldOwner, hint};
use super::lower::{
    Additional, Checks, EnumValue, ListType, SchemaId, SchemaType, Schemas, ValueSchema, word,
};
use super::rules;
use super::value::{
    describe_choice, nameless, near_match, one_of, steps, word_key, wrong_count, wrong_number,
    wrong_text, wrong_type,
};
use crate::Correction;
use crate::scalar::unquoted;
use crate::walk::{Fault, FaultKind, budget_for, metadata_faults};

/// The nesting limit for `anyOf`, `oneOf` and `not`.
const MAX_DEPTH: u8 = 8;

/// Every fault of the object, in the order of the walk.
pub(super) fn faults<'t>(root: Node<'t>, schemas: &Schemas, minor: u8) -> Vec<Fault<'t>> {
    let budget = budget_for(root);
    let mut validator = CustomValidator::new(schemas, &budget, minor, 0);
    validator.all(ValidatedValue::new(root, schemas.root, Mode::Root));
    if budget.is_exhausted() {
        // An alternative of `anyOf` that was cut short would look valid.
        return vec![Fault::over_budget(root)];
    }
    let is_as_wanted = |fault: &Fault<'_>| {
        matches!(fault.problem, FaultKind::Unknown(_)) || !fault.problem.is_refused()
    };
    // The API server evaluates CEL rules only if the schema accepts the object.
    if let Some(rules) = &schemas.rules
        && validator.faults.iter().all(is_as_wanted)
    {
        validator.faults.extend(rules::faults(root, schemas, rules));
    }
    validator.faults.extend(nameless(root));
    validator.faults
}

/// Returns the first invalid node of a default, with the message.
pub(crate) fn fault_of_default<'t>(
    schema: Node<'t>,
    default: Node<'t>,
    minor: u8,
) -> Option<(Node<'t>, Cow<'static, str>)> {
    let schemas = Schemas::lowered(schema, false)?;
    let budget = budget_for(schema);
    let mut validator = CustomValidator {
        fills_in: false,
        ..CustomValidator::new(&schemas, &budget, minor, 0)
    };
    validator.all(ValidatedValue::new(default, 0, Mode::Structure));
    let fault = validator
        .faults
        .into_iter()
        .next()
        .filter(|_| !budget.is_exhausted())?;
    let words = match fault.problem {
        FaultKind::Unreadable(words)
        | FaultKind::Dropped(words)
        | FaultKind::NotInEnum { message: words, .. } => words,
        FaultKind::Unquoted(what) => format!("must be a string, not {what}").into(),
        FaultKind::Missing(field) => format!("needs the field `{field}`").into(),
        FaultKind::Unknown(_)
        | FaultKind::Blank(_)
        | FaultKind::NotEvaluated
        | FaultKind::OverBudget => "must not have unknown fields".into(),
    };
    Some((fault.node, words))
}

/// A value to validate.
#[derive(Clone, Copy)]
struct ValidatedValue<'t> {
    node: Node<'t>,
    schema: SchemaId,
    part: Mode,
    /// The next mapping above it, and its schema.
    above: Option<(Node<'t>, SchemaId)>,
}

impl<'t> ValidatedValue<'t> {
    const fn new(node: Node<'t>, schema: SchemaId, part: Mode) -> Self {
        Self {
            node,
            schema,
            part,
            above: None,
        }
    }
}

/// The validation mode for a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    /// Full validation of the object's root.
    Root,
    /// Full validation.
    Structure,
    /// Full validation that allows unknown fields, for items of a list that preserves them.
    Kept,
    /// Value constraints only, as in `allOf`: no field is unknown. Holds the structural schema of the value, which has the defaults.
    Values(Option<SchemaId>),
}

struct CustomValidator<'s, 't> {
    schemas: &'s Schemas,
    budget: &'s Budget,
    minor: u8,
    depth: u8,
    /// Whether absent fields get their defaults first. They do not when a default itself is validated.
    fills_in: bool,
    pending: Vec<ValidatedValue<'t>>,
    /// Alias targets with their schema, so that each is checked once.
    shared: FxHashSet<(u32, SchemaId)>,
    faults: Vec<Fault<'t>>,
}

impl<'s, 't> CustomValidator<'s, 't> {
    fn new(schemas: &'s Schemas, budget: &'s Budget, minor: u8, depth: u8) -> Self {
        Self {
            schemas,
            budget,
            minor,
            depth,
            fills_in: true,
            pending: Vec::new(),
            shared: FxHashSet::default(),
            faults: Vec::new(),
        }
    }

    fn all(&mut self, place: ValidatedValue<'t>) {
        self.pending.push(place);
        while let Some(place) = self.pending.pop() {
            self.place(place);
        }
    }

    fn place(&mut self, place: ValidatedValue<'t>) {
        let Some(schema) = self.schemas.get(place.schema) else {
            return;
        };
        let node = place.node;
        if self
            .budget
            .spend(steps(self.schemas, node, schema))
            .is_err()
        {
            return;
        }
        if node.kind() == Kind::Scalar && placeholder::is_placeholder(&node.text()) {
            return;
        }
        if node.alias().is_some() && !self.shared.insert((node.id(), place.schema)) {
            return;
        }
        if let Some(words) = schema.of.and_then(|of| wrong_type(node, of, schema)) {
            let what = unquoted(node).filter(|_| schema.of == Some(SchemaType::String));
            let problem = what.map_or(FaultKind::Unreadable(words), FaultKind::Unquoted);
            let correction = match schema.of {
                Some(SchemaType::Integer | SchemaType::Number) => Correction::integer(node),
                Some(SchemaType::Boolean) => Correction::boolean(node),
                _ => None,
            };
            return self.faults.push(Fault {
                node,
                problem,
                correction,
            });
        }
        match node.kind() {
            Kind::Mapping => self.object(place, schema),
            Kind::Sequence => self.list(place, schema),
            Kind::Scalar => self.scalar(node, &schema.checks),
        }
        let allowed = &schema.checks.words;
        if node.kind() != Kind::Scalar
            && !allowed.is_empty()
            && !allowed.contains(&EnumValue::Other)
        {
            self.refuse(node, one_of(allowed));
        }
        self.junctors(place, &schema.checks);
    }

    fn object(&mut self, place: ValidatedValue<'t>, schema: &'s ValueSchema) {
        let node = place.node;
        let is_whole = place.part == Mode::Root
            || schema.is_embedded && !matches!(place.part, Mode::Values(_));
        let mut count = 0;
        for value in node.entries_and_nulls() {
            let Some(name) = value.key_text() else {
                continue;
            };
            if is_whole && matches!(&*name, "apiVersion" | "kind" | "metadata") {
                self.check_common_field(&name, value, schema);
                count += 1;
            } else if self.entry(&name, value, place, schema) {
                count += 1;
            }
        }
        if is_whole && place.part != Mode::Root {
            self.missing(node, ["apiVersion", "kind"].into_iter());
        }
        let structure = self.structure(place.part);
        if let Some(structure) = structure.filter(|_| self.fills_in) {
            self.check_defaults(node, schema, structure);
        }
        let structure = structure.unwrap_or(schema);
        let required = schema.checks.required.iter().map(|name| &**name);
        let absent: Vec<_> = required
            .filter(|name| !self.is_filled_in(structure, node, name))
            .collect();
        self.missing(node, absent.into_iter());
        if schema.checks.fields.0.is_some() {
            let names = structure.properties.iter().map(|(name, _)| name);
            let absent = names.filter(|name| node.get_written(name).is_none());
            count += absent
                .filter(|name| self.is_filled_in(structure, node, name))
                .count();
        }
        if let Some(words) = wrong_count(count, schema.checks.fields, "fields") {
            self.refuse(node, words);
        }
    }

    /// Validates `apiVersion`, `kind` or `metadata`. Metadata must match both `ObjectMeta` and the schema.
    fn check_common_field(&mut self, name: &str, value: Node<'t>, schema: &ValueSchema) {
        if name != "metadata" {
            if !value.is_null() && value.as_str().is_none_or(|text| text.is_empty()) {
                self.refuse(value, "must be a non-empty string".into());
            }
        } else {
            self.faults.extend(metadata_faults(value, self.minor));
            if let Some(schema) = schema.property(name) {
                self.pending
                    .push(ValidatedValue::new(value, schema, Mode::Values(None)));
            }
        }
    }

    /// Validates an entry and returns whether it is kept. A null in a non-nullable field is dropped.
    fn entry(
        &mut self,
        name: &str,
        value: Node<'t>,
        parent: ValidatedValue<'t>,
        schema: &'s ValueSchema,
    ) -> bool {
        let part = parent.part;
        let below = match (schema.property(name), schema.additional) {
            (Some(id), _) | (None, Additional::Each(id)) => id,
            (None, Additional::Anything) => return true,
            (None, Additional::Unknown) => {
                let is_known = schema.preserves
                    || matches!(part, Mode::Kept | Mode::Values(_))
                    || placeholder::is_placeholder(name);
                if !is_known {
                    let names = schema.properties.iter().map(|(name, _)| &**name);
                    let owner = FieldOwner {
                        node: parent.node,
                        schema,
                        is_root: part == Mode::Root,
                        above: parent.above,
                    };
                    self.faults.push(Fault {
                        node: value,
                        correction: Correction::key(name, names),
                        problem: FaultKind::Unknown(hint(self.schemas, &owner, value)),
                    });
                }
                return true;
            }
        };
        // The API server drops `status` if it is a subresource.
        if part == Mode::Root && name == "status" && self.schemas.has_status {
            return true;
        }
        if !value.is_null() {
            let part = match part {
                Mode::Values(_) => {
                    Mode::Values(self.structure(part).and_then(|it| it.property(name)))
                }
                _ => Mode::Structure,
            };
            self.pending.push(ValidatedValue {
                node: value,
                schema: below,
                part,
                above: Some((parent.node, parent.schema)),
            });
            return true;
        }
        let below = self.schemas.get(below);
        below.is_some_and(|schema| schema.is_nullable)
    }

    fn missing<'n>(&mut self, node: Node<'t>, names: impl Iterator<Item = &'n str>) {
        for name in names {
            let problem = match node.get_written(name) {
                None => FaultKind::Missing(Cow::Owned(name.to_owned())),
                Some(value) if value.is_null() => {
                    self.refuse(value, "is required but has no value".into());
                    continue;
                }
                Some(_) => continue,
            };
            self.faults.push(Fault {
                node,
                correction: None,
                problem,
            });
        }
    }

    fn list(&mut self, place: ValidatedValue<'t>, schema: &'s ValueSchema) {
        let node = place.node;
        if let Some(words) = wrong_count(node.len(), schema.checks.items, "items") {
            self.refuse(node, words);
        }
        let part = match place.part {
            Mode::Values(_) => Mode::Values(self.structure(place.part).and_then(|it| it.items)),
            Mode::Kept => Mode::Kept,
            Mode::Root | Mode::Structure if schema.preserves => Mode::Kept,
            Mode::Root | Mode::Structure => Mode::Structure,
        };
        if let Some(items) = schema.items {
            let places = node.items().map(|node| ValidatedValue {
                node,
                schema: items,
                part,
                ..place
            });
            self.pending.extend(places);
        }
        match &schema.list {
            ListType::Atomic => {}
            ListType::Set => self.duplicates(node, "duplicates an earlier item", |item| {
                Some(vec![word_key(item)?])
            }),
            ListType::Map(keys) => {
                self.duplicates(node, "has the same keys as an earlier item", |item| {
                    keys.iter().map(|key| word_key(item.get(key)?)).collect()
                })
            }
        }
    }

    fn duplicates(
        &mut self,
        list: Node<'t>,
        words: &'static str,
        key: impl Fn(Node<'t>) -> Option<Vec<String>>,
    ) {
        let mut seen = FxHashSet::default();
        for item in list.items() {
            if key(item).is_some_and(|key| !seen.insert(key)) {
                self.refuse(item, Cow::Borrowed(words));
            }
        }
    }

    fn scalar(&mut self, node: Node<'t>, checks: &'s Checks) {
        if !checks.words.is_empty() && !checks.words.contains(&word(node)) {
            let allowed = checks.words.iter().filter_map(|word| match word {
                EnumValue::Text(text) => Some(&**text),
                _ => None,
            });
            let near = near_match(&node.text(), allowed).map(String::from);
            let correction = Correction::word(node, near.as_deref().as_slice());
            let problem = FaultKind::NotInEnum {
                message: one_of(&checks.words),
                near,
            };
            self.faults.push(Fault {
                node,
                problem,
                correction,
            });
        }
        let words = match node.scalar() {
            Scalar::Str(text) => wrong_text(&text, checks),
            Scalar::Int(value) => wrong_number(value as f64, checks),
            Scalar::UInt(value) => wrong_number(value as f64, checks),
            Scalar::Float(value) => wrong_number(value, checks),
            Scalar::Null | Scalar::Bool(_) => None,
        };
        if let Some(words) = words {
            self.refuse(node, words);
        }
    }

    fn structure(&self, part: Mode) -> Option<&'s ValueSchema> {
        match part {
            Mode::Values(structure) => self.schemas.get(structure?),
            _ => None,
        }
    }

    /// Checks the defaults of absent fields against a branch of `anyOf` or similar. The API server applies defaults first.
    fn check_defaults(&mut self, node: Node<'t>, branch: &ValueSchema, structure: &ValueSchema) {
        for (name, schema) in &branch.properties {
            let field = structure
                .property(name)
                .filter(|_| node.get(name).is_none());
            let Some(default) = field.and_then(|id| self.schemas.get(id)?.default.as_ref()) else {
                continue;
            };
            let (text, mut tree) = (default.to_string(), Tree::default());
            tree.parse(&text, Syntax::Yaml);
            let value = tree.documents().find_map(|document| document.root());
            if value.is_some_and(|value| !self.matches(value, *schema, Mode::Values(field))) {
                self.refuse(
                    node,
                    format!("must set `{name}`: its default is not allowed here").into(),
                );
            }
        }
    }

    /// Returns whether a required field is satisfied by a default or by an allowed null.
    fn is_filled_in(&self, schema: &ValueSchema, node: Node<'_>, name: &str) -> bool {
        let property = schema.property(name).and_then(|id| self.schemas.get(id));
        property.is_some_and(|property| {
            self.fills_in && property.default.is_some()
                || property.is_nullable && node.get_written(name).is_some()
        })
    }

    fn junctors(&mut self, place: ValidatedValue<'t>, checks: &Checks) {
        let node = place.node;
        let part = match place.part {
            Mode::Values(_) => place.part,
            _ => Mode::Values(Some(place.schema)),
        };
        let all = checks.all_of.iter();
        self.pending
            .extend(all.map(|&schema| ValidatedValue::new(node, schema, part)));
        if self.depth >= MAX_DEPTH {
            return;
        }
        let matches = |schema: &&SchemaId| self.matches(node, **schema, part);
        let (any_of, one_of) = (&checks.any_of, &checks.one_of);
        // A placeholder matches every branch, so only the absence of a match is certain.
        let is_known = || !placeholder::is_placeholder(node.raw());
        let count = one_of.iter().filter(matches).count();
        let message = if !any_of.is_empty() && !any_of.iter().any(|id| matches(&id)) {
            describe_choice(self.schemas, "at least one", any_of)
        } else if !one_of.is_empty() && (count == 0 || count > 1 && is_known()) {
            describe_choice(self.schemas, "exactly one", one_of)
        } else if checks.not.is_some_and(|id| matches(&&id) && is_known()) {
            "has a value that its schema excludes with `not`".to_owned()
        } else {
            return;
        };
        self.refuse(node, message.into());
    }

    /// Returns whether the value matches the schema; `true` beyond the depth limit.
    fn matches(&self, node: Node<'_>, schema: SchemaId, part: Mode) -> bool {
        if self.depth >= MAX_DEPTH {
            return true;
        }
        let mut validator = CustomValidator {
            fills_in: self.fills_in,
            ..CustomValidator::new(self.schemas, self.budget, self.minor, self.depth + 1)
        };
        validator.all(ValidatedValue::new(node, schema, part));
        validator.faults.is_empty()
    }

    fn refuse(&mut self, node: Node<'t>, words: Cow<'static, str>) {
        self.faults.push(Fault {
            node,
            correction: None,
            problem: FaultKind::Unreadable(words),
        });
    }
}
