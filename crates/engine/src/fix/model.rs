//! Applies changes to plain values. The edited text must parse to the same result.

use seaworthy_yaml::{Kind, Node};
use serde_json::{Map, Value};

use super::FixBudget;

/// Deeper documents are not fixed: values are built and compared recursively.
const MAX_DEPTH: usize = 100;

/// The segment for the position after the last item of a list (RFC 6901, section 4).
pub(super) const APPEND: &str = "-";

/// Returns the value as Kubernetes reads it. Aliases are expanded, at the cost of the budget.
pub(super) fn value_of(node: Node<'_>, depth: usize, budget: &mut FixBudget) -> Option<Value> {
    budget.spend(1 + node.key().map_or(0, |key| key.span().len()))?;
    match node.kind() {
        _ if depth > MAX_DEPTH => None,
        Kind::Sequence => node
            .items()
            .map(|item| value_of(item, depth + 1, budget))
            .collect(),
        Kind::Mapping => {
            let mut entries = Map::new();
            for value in node.entries_and_nulls() {
                entries.insert(
                    value.key_text()?.into_owned(),
                    value_of(value, depth + 1, budget)?,
                );
            }
            Some(entries.into())
        }
        Kind::Scalar => budget
            .spend(node.span().len())
            .map(|()| node.scalar().into()),
    }
}

/// Whether [`value_of`] would return this value. It is `false` once the budget is used up.
pub(super) fn has_value(node: Node<'_>, value: &Value, budget: &mut FixBudget) -> bool {
    budget
        .spend(1 + node.key().map_or(0, |key| key.span().len()))
        .is_some()
        && match (node.kind(), value) {
            (Kind::Sequence, Value::Array(items)) => {
                node.len() == items.len()
                    && node
                        .items()
                        .zip(items)
                        .all(|(node, item)| has_value(node, item, budget))
            }
            (Kind::Mapping, Value::Object(entries)) => {
                node.entries_and_nulls().count() == entries.len()
                    && node.entries_and_nulls().all(|node| {
                        node.key_text()
                            .and_then(|key| entries.get(&*key))
                            .is_some_and(|entry| has_value(node, entry, budget))
                    })
            }
            (Kind::Scalar, _) => {
                budget.spend(node.span().len()).is_some() && *value == Value::from(node.scalar())
            }
            _ => false,
        }
}

/// Returns the segments of a JSON pointer.
pub(super) fn path(pointer: &str) -> Option<Vec<String>> {
    let mut segments = pointer.split('/');
    let unescape = |segment: &str| segment.replace("~1", "/").replace("~0", "~");
    let is_valid = segments.next() == Some("") && segments.clone().count() <= MAX_DEPTH;
    is_valid.then(|| segments.map(unescape).collect())
}

/// Returns the paths that a pattern below `base` stands for: `*` is each item of a list.
pub(super) fn expand(root: &Value, base: &[String], pattern: &[String]) -> Vec<Vec<String>> {
    let Some(star) = pattern.iter().position(|segment| segment == "*") else {
        return vec![[base, pattern].concat()];
    };
    let list = [base, &pattern[..star]].concat();
    let count = get(root, &list)
        .and_then(Value::as_array)
        .map_or(0, Vec::len);
    let items = (0..count).map(|index| [list.clone(), vec![index.to_string()]].concat());
    items
        .flat_map(|item| expand(root, &item, &pattern[star + 1..]))
        .collect()
}

/// Replaces each `*` of a pattern with the segment that `path` has at the same position.
pub(super) fn fill(pattern: &[String], path: &[String]) -> Vec<String> {
    let segments = pattern.iter().enumerate();
    segments
        .map(|(index, own)| {
            path.get(index)
                .filter(|_| own == "*")
                .unwrap_or(own)
                .clone()
        })
        .collect()
}

pub(super) fn get<'v>(root: &'v Value, path: &[String]) -> Option<&'v Value> {
    path.iter().try_fold(root, |value, segment| match value {
        Value::Array(items) => items.get(segment.parse::<usize>().ok()?),
        _ => value.get(segment),
    })
}

/// Returns the value at a path, after creating what is missing on the way.
pub(super) fn entry<'v>(root: &'v mut Value, path: &[String]) -> Option<&'v mut Value> {
    path.iter().try_fold(root, |value, segment| {
        if value.is_null() {
            *value = if segment == APPEND {
                Value::Array(Vec::new())
            } else {
                Value::Object(Map::new())
            };
        }
        match value {
            Value::Array(items) => {
                if segment != APPEND {
                    return items.get_mut(segment.parse::<usize>().ok()?);
                }
                items.push(Value::Null);
                items.last_mut()
            }
            Value::Object(entries) if segment != APPEND => {
                Some(entries.entry(segment).or_insert(Value::Null))
            }
            _ => None,
        }
    })
}

pub(super) fn remove(root: &mut Value, path: &[String]) -> Option<Value> {
    let (last, parent) = path.split_last()?;
    match entry(root, parent)? {
        Value::Object(entries) => entries.remove(last),
        Value::Array(items) => {
            let index = last.parse().ok().filter(|index| *index < items.len())?;
            Some(items.remove(index))
        }
        _ => None,
    }
}

/// Moves a value. `None` if that would overwrite another one.
pub(super) fn relocate(root: &mut Value, from: &[String], to: &[String]) -> Option<()> {
    let value = entry(root, from)?.take();
    *entry(root, to).filter(|old| old.is_null())? = value;
    if !to.starts_with(from) {
        remove(root, from)?;
    }
    Some(())
}
