//! Lowers a structural schema to a table whose rows refer to each other by index, so validation does not read YAML.

use rustc_hash::FxHashSet;
use seaworthy_base::value::pattern::{self, Pattern};
use seaworthy_yaml::{Kind, Node, Scalar, Syntax, Tree};

use super::format::StringFormat;
use super::operators::Operator;
use super::rules::{CelRule, CelRules};
use crate::plain::ComplexSchema;

/// Larger schemas are skipped, because aliases can expand a short text without bound.
const MAX_NODES: usize = 200_000;

/// Larger or deeper defaults are treated as unknown.
const MAX_DEFAULT_NODES: usize = 10_000;
const MAX_DEFAULT_DEPTH: u8 = 32;

/// The index of a schema in its table.
pub(super) type SchemaId = usize;

/// The schema of one kind.
#[derive(Debug)]
pub(super) struct Schemas {
    all: SchemaTable,
    pub(super) root: SchemaId,
    /// Whether `status` is a subresource.
    pub(super) has_status: bool,
    /// Whether the CRD is large enough to pay for compiling its patterns.
    pub(super) is_affordable: bool,
    /// `None` if there are no CEL rules.
    pub(super) rules: Option<CelRules>,
}

#[derive(Debug)]
enum SchemaTable {
    Crd(Vec<ValueSchema>),
    BuiltIn(&'static Operator),
}

/// The schema of one value.
#[derive(Debug, Default)]
pub(super) struct ValueSchema {
    pub(super) of: Option<SchemaType>,
    pub(super) is_nullable: bool,
    /// `x-kubernetes-preserve-unknown-fields`.
    pub(super) preserves: bool,
    /// `x-kubernetes-embedded-resource`.
    pub(super) is_embedded: bool,
    /// The default, which is applied before validation.
    pub(super) default: Option<serde_json::Value>,
    /// Sorted by name.
    pub(super) properties: Vec<(Box<str>, SchemaId)>,
    pub(super) additional: Additional,
    pub(super) items: Option<SchemaId>,
    pub(super) list: ListType,
    pub(super) checks: Checks,
    pub(super) rules: Vec<CelRule>,
    /// `x-refers-to` of a built-in table: `GROUP/KIND`.
    pub(super) refers_to: Option<Box<str>>,
}

/// The JSON types, and Kubernetes' int-or-string.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SchemaType {
    Object,
    Array,
    String,
    Integer,
    Number,
    Boolean,
    IntOrString,
}

/// `additionalProperties`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Additional {
    #[default]
    Unknown,
    Anything,
    Each(SchemaId),
}

/// `x-kubernetes-list-type`.
#[derive(Debug, Default)]
pub(super) enum ListType {
    #[default]
    Atomic,
    Set,
    Map(Vec<Box<str>>),
}

/// The constraints on a value in addition to its type.
#[derive(Debug, Default)]
pub(super) struct Checks {
    pub(super) required: Vec<Box<str>>,
    pub(super) words: Vec<EnumValue>,
    pub(super) pattern: Option<Pattern>,
    pub(super) format: Option<StringFormat>,
    pub(super) least: Option<NumberLimit>,
    pub(super) most: Option<NumberLimit>,
    pub(super) multiple_of: Option<f64>,
    /// Minimum and maximum number of characters, items and fields.
    pub(super) letters: (Option<usize>, Option<usize>),
    pub(super) items: (Option<usize>, Option<usize>),
    pub(super) fields: (Option<usize>, Option<usize>),
    pub(super) all_of: Vec<SchemaId>,
    pub(super) any_of: Vec<SchemaId>,
    pub(super) one_of: Vec<SchemaId>,
    pub(super) not: Option<SchemaId>,
}

/// A limit of a number.
#[derive(Clone, Copy, Debug)]
pub(super) struct NumberLimit {
    pub(super) value: f64,
    /// Whether the limit itself is refused.
    pub(super) is_exclusive: bool,
}

/// A value of an `enum`.
#[derive(Debug, PartialEq)]
pub(super) enum EnumValue {
    Text(Box<str>),
    Number(f64),
    Bool(bool),
    Null,
    /// An object or a list.
    Other,
}

impl Schemas {
    /// Lowers a schema; `None` if it is too large.
    pub(super) fn lowered(root: Node<'_>, has_status: bool) -> Option<Self> {
        let all = table(root)?.into_iter().map(|(schema, _)| schema);
        let all: Vec<_> = all.collect();
        let patterns = all
            .iter()
            .filter_map(|schema| schema.checks.pattern.as_ref());
        Some(Self {
            is_affordable: pattern::are_affordable(patterns.map(Pattern::text), root.span().len()),
            rules: CelRules::of(&all),
            all: SchemaTable::Crd(all),
            root: 0,
            has_status,
        })
    }

    pub(super) fn built_in(operator: &'static Operator, root: SchemaId, has_status: bool) -> Self {
        Self {
            all: SchemaTable::BuiltIn(operator),
            root,
            has_status,
            is_affordable: true,
            rules: None,
        }
    }

    pub(super) fn get(&self, id: SchemaId) -> Option<&ValueSchema> {
        match &self.all {
            SchemaTable::Crd(all) => all.get(id),
            SchemaTable::BuiltIn(operator) => operator.schema(id),
        }
    }
}

/// Returns every schema with its source node, or `None` if there are too many. Children have a higher index than their parent.
fn table(root: Node<'_>) -> Option<Vec<(ValueSchema, Node<'_>)>> {
    Lowering::of(root, Vec::new(), true)
}

/// Like [`table`], limited to schemas with CEL rules, their ancestors, and the descendants that rules mention. Returns `None` if
/// there are no rules. `others` are the non-trivial schemas of `root`.
pub(super) fn ruled<'t>(
    root: Node<'t>,
    others: &[ComplexSchema<'t>],
) -> Option<Vec<(ValueSchema, Node<'t>)>> {
    let rules = others.iter().filter_map(|other| other.schema.get(RULES));
    let mut places: Vec<_> = rules.map(|rules| rules.span().start as usize).collect();
    places.sort_unstable();
    let has_rules = !places.is_empty();
    has_rules.then(|| Lowering::of(root, places, false))?
}

/// The field of a schema that holds its rules.
const RULES: &str = "x-kubernetes-validations";

impl ValueSchema {
    /// Parses a row of a built-in table.
    pub(super) fn from_row(text: &str) -> Option<Self> {
        let mut tree = Tree::default();
        tree.parse(text, Syntax::Json);
        let root = tree.root()?;
        let mut lowering = Lowering {
            is_row: true,
            ..Lowering::default()
        };
        Some(lowering.schema(root))
    }

    pub(super) fn property(&self, name: &str) -> Option<SchemaId> {
        let at = self
            .properties
            .binary_search_by(|(key, _)| (**key).cmp(name))
            .ok()?;
        self.properties.get(at).map(|(_, id)| *id)
    }
}

#[derive(Default)]
struct Lowering<'t> {
    /// Whether nested schemas are given as row numbers of a built-in table.
    is_row: bool,
    schemas: Vec<(ValueSchema, Node<'t>)>,
    /// The schemas left to read, each with its `wants_all`.
    pending: Vec<(SchemaId, bool)>,
    /// The byte offsets of the CEL rules.
    rules: Vec<usize>,
    /// Whether to lower all descendants of the current schema, not only those that lead to rules.
    wants_all: bool,
    /// The names that rules mention, if only schemas for rules are lowered.
    mentioned: Option<FxHashSet<Box<str>>>,
}

impl<'t> Lowering<'t> {
    fn of(
        root: Node<'t>,
        rules: Vec<usize>,
        wants_all: bool,
    ) -> Option<Vec<(ValueSchema, Node<'t>)>> {
        let mut lowering = Self {
            is_row: false,
            schemas: vec![(ValueSchema::default(), root)],
            pending: vec![(0, wants_all)],
            mentioned: (!wants_all).then(FxHashSet::default),
            rules,
            wants_all,
        };
        while let Some((id, wants_all)) = lowering.pending.pop() {
            let node = lowering.schemas.get(id)?.1;
            let rules = node.get(RULES);
            lowering.wants_all = wants_all || rules.is_some();
            lowering.record_names(rules.into_iter().flat_map(Node::items));
            let schema = lowering.schema(node);
            lowering.schemas.get_mut(id)?.0 = schema;
            if lowering.schemas.len() > MAX_NODES {
                return None;
            }
        }
        Some(lowering.schemas)
    }

    /// Records every word of the rules, which includes all field names that they use.
    fn record_names(&mut self, rules: impl Iterator<Item = Node<'t>>) {
        let Some(mentioned) = &mut self.mentioned else {
            return;
        };
        let texts = rules.flat_map(|rule| [rule.get("rule"), rule.get("messageExpression")]);
        for text in texts.flatten().map(Node::text) {
            let words = text.split(|c: char| !c.is_ascii_alphanumeric());
            mentioned.extend(words.map(Into::into));
        }
    }

    /// Returns whether a rule might mention the name. Names that need escaping always match.
    fn is_mentioned(&self, name: &str) -> bool {
        let is_word = name.bytes().all(|byte| byte.is_ascii_alphanumeric());
        let mentioned = self.mentioned.as_ref().filter(|_| is_word);
        mentioned.is_none_or(|mentioned| mentioned.contains(name))
    }

    /// Iterates over the keywords that are set, because most schemas have only two.
    fn schema(&mut self, node: Node<'t>) -> ValueSchema {
        let mut schema = ValueSchema::default();
        for value in node.entries() {
            let word = value.key_text().unwrap_or_default();
            self.word(&mut schema, node, &word, value);
        }
        schema
    }

    fn word(&mut self, schema: &mut ValueSchema, node: Node<'t>, word: &str, value: Node<'t>) {
        let is_on = || value.as_bool() == Some(true);
        match word {
            "type" | "x-kubernetes-int-or-string" => schema.of = json_type(node),
            "nullable" => schema.is_nullable = is_on(),
            "x-kubernetes-preserve-unknown-fields" => schema.preserves = is_on(),
            "x-kubernetes-embedded-resource" => schema.is_embedded = is_on(),
            "default" => schema.default = Some(json(value, MAX_DEFAULT_DEPTH, &mut 0)),
            "properties" => {
                let named = value.entries().filter_map(|child| {
                    let name = child.key_text()?;
                    let is_wanted = self.is_mentioned(&name) || self.leads_to_rule(child);
                    let id = is_wanted.then(|| self.id_of(child))??;
                    Some((name.into(), id))
                });
                schema.properties = named.collect();
                schema.properties.sort();
            }
            "additionalProperties" if value.as_bool().is_none() => {
                let below = self.id_of(value);
                schema.additional = below.map_or(Additional::Unknown, Additional::Each);
            }
            "additionalProperties" if is_on() => schema.additional = Additional::Anything,
            "items" => schema.items = self.id_of(value),
            "x-kubernetes-list-type" => schema.list = list_type(node),
            "x-refers-to" => schema.refers_to = value.as_str().map(Into::into),
            RULES => schema.rules = value.items().filter_map(CelRule::lowered).collect(),
            _ => self.check(&mut schema.checks, node, word, value),
        }
    }

    fn check(&mut self, checks: &mut Checks, node: Node<'t>, word: &str, value: Node<'t>) {
        let count = || value.as_i64()?.try_into().ok();
        let bound = |exclusive| {
            Some(NumberLimit {
                value: value.as_f64()?,
                is_exclusive: node.get(exclusive).and_then(Node::as_bool) == Some(true),
            })
        };
        let mut all = || value.items().filter_map(|item| self.id_of(item)).collect();
        match word {
            "allOf" => checks.all_of = all(),
            "anyOf" => checks.any_of = all(),
            "oneOf" => checks.one_of = all(),
            "not" => checks.not = self.id_of(value),
            "required" => {
                let names = value.items().filter_map(Node::as_str);
                checks.required = names.map(Into::into).collect();
            }
            "enum" => checks.words = value.items().map(self::word).collect(),
            // A pattern that only Go can compile is not checked.
            "pattern" => checks.pattern = value.as_str().map(|text| Pattern::new(&text)),
            "format" => checks.format = value.as_str().and_then(|text| StringFormat::of(&text)),
            "minimum" => checks.least = bound("exclusiveMinimum"),
            "maximum" => checks.most = bound("exclusiveMaximum"),
            "multipleOf" => checks.multiple_of = value.as_f64().filter(|of| *of > 0.0),
            "minLength" => checks.letters.0 = count(),
            "maxLength" => checks.letters.1 = count(),
            "minItems" => checks.items.0 = count(),
            "maxItems" => checks.items.1 = count(),
            "minProperties" => checks.fields.0 = count(),
            "maxProperties" => checks.fields.1 = count(),
            _ => {}
        }
    }

    /// Queues a nested schema and returns its index; `None` if it is not needed.
    fn id_of(&mut self, node: Node<'t>) -> Option<SchemaId> {
        if self.is_row {
            return node.as_i64()?.try_into().ok();
        }
        if !(self.wants_all || self.leads_to_rule(node)) {
            return None;
        }
        let id = self.schemas.len();
        if id <= MAX_NODES {
            self.schemas.push((ValueSchema::default(), node));
            self.pending.push((id, self.wants_all));
        }
        Some(id)
    }

    /// Rules reached through an alias are checked at their anchor.
    fn leads_to_rule(&self, node: Node<'_>) -> bool {
        let span = node.span().range();
        let first = self.rules.partition_point(|place| *place < span.start);
        let next = self.rules.get(first);
        next.is_some_and(|place| span.contains(place))
    }
}

fn json_type(node: Node<'_>) -> Option<SchemaType> {
    let is_either = node.bool_at("x-kubernetes-int-or-string");
    if is_either == Some(true) {
        return Some(SchemaType::IntOrString);
    }
    Some(match &*node.get("type")?.as_str()? {
        "object" => SchemaType::Object,
        "array" => SchemaType::Array,
        "string" => SchemaType::String,
        "integer" => SchemaType::Integer,
        "number" => SchemaType::Number,
        "boolean" => SchemaType::Boolean,
        _ => return None,
    })
}

/// A default as JSON; one that is too large is null.
fn json(node: Node<'_>, deepest: u8, count: &mut usize) -> serde_json::Value {
    use serde_json::Value;
    *count += 1;
    if deepest == 0 || *count > MAX_DEFAULT_NODES {
        return Value::Null;
    }
    match node.kind() {
        Kind::Mapping => {
            let entries = node.entries_and_nulls();
            let named = entries.filter_map(|value| Some((value.key_text()?.into_owned(), value)));
            Value::Object(
                named
                    .map(|(key, value)| (key, json(value, deepest - 1, count)))
                    .collect(),
            )
        }
        Kind::Sequence => {
            let items = node.items();
            Value::Array(items.map(|item| json(item, deepest - 1, count)).collect())
        }
        Kind::Scalar => node.scalar().into(),
    }
}

fn list_type(node: Node<'_>) -> ListType {
    let keys = node.items_at("x-kubernetes-list-map-keys");
    match node
        .get("x-kubernetes-list-type")
        .and_then(Node::as_str)
        .as_deref()
    {
        Some("set") => ListType::Set,
        Some("map") => ListType::Map(keys.filter_map(Node::as_str).map(Into::into).collect()),
        _ => ListType::Atomic,
    }
}

/// Converts a scalar for comparison with `enum` values.
pub(super) fn word(node: Node<'_>) -> EnumValue {
    if node.kind() != Kind::Scalar {
        return EnumValue::Other;
    }
    match node.scalar() {
        Scalar::Null => EnumValue::Null,
        Scalar::Bool(value) => EnumValue::Bool(value),
        Scalar::Int(value) => EnumValue::Number(value as f64),
        Scalar::UInt(value) => EnumValue::Number(value as f64),
        Scalar::Float(value) => EnumValue::Number(value),
        Scalar::Str(text) => EnumValue::Text(text.into()),
    }
}
