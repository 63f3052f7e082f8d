//! The built-in schemas of popular operators. `schemas/add-operator.py` writes the tables and documents their format.
//!
//! Nothing is read at start-up. A table's header is read when one of its API groups occurs, and a row when an object sets that field.

use std::fmt;
use std::sync::OnceLock;

use seaworthy_base::value::near;
use seaworthy_yaml::Node;

use super::lower::{Additional, SchemaId, Schemas, ValueSchema};
use super::{group_of, is_misspelled_kind, stability, validate};
use crate::{Fault, Scope};

/// One release of an operator whose schemas are built in.
#[derive(Debug)]
pub struct Operator {
    /// For example `cert-manager`.
    pub name: &'static str,
    text: &'static str,
    kinds: OnceLock<Vec<OperatorKind>>,
    rows: OnceLock<Vec<SchemaRow>>,
}

/// One served version of an operator's kind.
#[derive(Clone, Copy)]
pub struct OperatorKind {
    /// The operator that defines the kind.
    pub operator: &'static Operator,
    /// For example `cert-manager.io/v1`.
    pub api_version: &'static str,
    /// For example `Certificate`.
    pub kind: &'static str,
    /// Whether the kind is namespaced or cluster-scoped.
    pub scope: Scope,
    has_status: bool,
    root: SchemaId,
}

/// A field of a custom resource that refers to another object.
#[derive(Clone, Copy, Debug)]
pub struct ReferenceField<'t> {
    /// The name, or a mapping with `name` and optionally `namespace`, `group` and `kind`.
    pub node: Node<'t>,
    /// The default API group of the target; empty for the core group.
    pub group: &'static str,
    /// The default kind of the target.
    pub kind: &'static str,
}

/// The text of a row, and its schema once it is parsed.
type SchemaRow = (&'static str, OnceLock<Option<Box<ValueSchema>>>);

/// Upper limit for the values searched for references in one object, because aliases can multiply them.
const MAX_VALUES: usize = 10_000;

// `OPERATORS`, sorted by name, and `GROUPS`: each API group with an index into `OPERATORS`, sorted.
include!(concat!(env!("OUT_DIR"), "/operator_schemas.rs"));

impl Operator {
    /// Returns all built-in operators.
    #[must_use]
    pub fn all() -> &'static [Self] {
        &OPERATORS
    }

    /// Returns every served version of every kind.
    pub fn kinds(&'static self) -> &'static [OperatorKind] {
        self.kinds.get_or_init(|| {
            let header = self.text.lines().take_while(|line| !line.is_empty());
            header.filter_map(|line| self.parse_kind(line)).collect()
        })
    }

    pub(super) fn schema(&self, id: SchemaId) -> Option<&ValueSchema> {
        let rows = self.rows.get_or_init(|| {
            let rows = self.text.lines().skip_while(|line| !line.starts_with('{'));
            rows.map(|row| (row, OnceLock::new())).collect()
        });
        let (text, schema) = rows.get(id)?;
        let parse = || ValueSchema::from_row(text).map(Box::new);
        schema.get_or_init(parse).as_deref()
    }

    const fn new(name: &'static str, text: &'static str) -> Self {
        Self {
            name,
            text,
            kinds: OnceLock::new(),
            rows: OnceLock::new(),
        }
    }

    fn parse_kind(&'static self, line: &'static str) -> Option<OperatorKind> {
        let mut columns = line.strip_prefix("kind ")?.split(' ');
        Some(OperatorKind {
            operator: self,
            api_version: columns.next()?,
            kind: columns.next()?,
            scope: match columns.next()? {
                "Cluster" => Scope::Cluster,
                _ => Scope::Namespaced,
            },
            has_status: columns.next()? == "status",
            root: columns.next()?.parse().ok()?,
        })
    }
}

impl OperatorKind {
    /// Returns the kind in exactly this API version.
    #[must_use]
    pub fn find(api_version: &str, kind: &str) -> Option<&'static Self> {
        let mut known = Self::in_group(group_of(api_version));
        known.find(|known| known.kind == kind && known.api_version == api_version)
    }

    /// Returns the kind in its most stable version.
    #[must_use]
    pub fn preferred(group: &str, kind: &str) -> Option<&'static Self> {
        let versions = Self::in_group(group).filter(|known| known.kind == kind);
        versions.max_by_key(|known| stability(known.api_version))
    }

    /// Returns the intended kind if either the API group or the kind has a typo.
    #[must_use]
    pub fn near_miss(api_version: &str, kind: &str) -> Option<&'static Self> {
        let group = group_of(api_version);
        let mut known = Self::in_group(group).peekable();
        if known.peek().is_some() {
            return known.find(|known| is_misspelled_kind(kind, known.kind));
        }
        let mut similar = GROUPS.iter().filter(|(it, _)| near::is_typo(group, it));
        similar.find_map(|(group, _)| Self::preferred(group, kind))
    }

    /// Validates an object for Kubernetes `1.minor`. CEL rules are not built in.
    #[must_use]
    pub fn faults<'t>(&self, root: Node<'t>, minor: u8) -> Vec<Fault<'t>> {
        let schemas = Schemas::built_in(self.operator, self.root, self.has_status);
        validate::faults(root, &schemas, minor)
    }

    /// Returns the fields of an object that refer to other objects.
    #[must_use]
    pub fn references<'t>(&self, root: Node<'t>) -> Vec<ReferenceField<'t>> {
        let mut found = Vec::new();
        let mut queue = vec![(root, self.root)];
        let mut next = 0;
        while let Some(&(node, id)) = queue.get(next).filter(|_| queue.len() < MAX_VALUES) {
            next += 1;
            let Some(schema) = self.operator.schema(id) else {
                continue;
            };
            if let Some((group, kind)) = schema.refers_to.as_ref().and_then(|it| it.split_once('/'))
            {
                found.push(ReferenceField { node, group, kind });
            }
            queue.extend(node.items().filter_map(|item| Some((item, schema.items?))));
            queue.extend(node.entries().filter_map(|value| {
                match (schema.property(&value.key_text()?), schema.additional) {
                    (Some(id), _) | (None, Additional::Each(id)) => Some((value, id)),
                    _ => None,
                }
            }));
        }
        found
    }

    pub(crate) fn in_group(group: &str) -> impl Iterator<Item = &'static Self> {
        let start = GROUPS.partition_point(|(known, _)| *known < group);
        let owners = GROUPS[start..]
            .iter()
            .take_while(move |(it, _)| *it == group);
        let kinds = owners.flat_map(|(_, operator)| OPERATORS[*operator].kinds());
        kinds.filter(move |known| {
            known
                .api_version
                .strip_prefix(group)
                .is_some_and(|rest| rest.starts_with('/'))
        })
    }
}

/// The name, and the release or commit that the schemas are from: `cert-manager v1.21.1`.
impl fmt::Display for Operator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let first = self.text.lines().next().unwrap_or_default();
        write!(f, "{} {}", self.name, first.trim_start_matches("release "))
    }
}

// Not derived: a kind and its operator refer to each other.
impl fmt::Debug for OperatorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.api_version, self.kind)
    }
}
