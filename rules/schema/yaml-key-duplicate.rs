//! Duplicate mapping keys.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_engine::{Anchor, DocumentContext};
use seaworthy_yaml::{Kind, Node};

/// Maximum number of labels per violation.
const MAX_LABELS: usize = 8;

/// The two or more values of one key, in source order.
struct DuplicateKey<'t> {
    values: Vec<Node<'t>>,
}

pub(crate) fn check(context: &DocumentContext) {
    let repeated = repeated(context);
    if let Some(start) = second_object(context.node, &repeated) {
        let message = "a second object starts here without `---`, so the first one is lost";
        context
            .report(context.location(Anchor::Key(start)), message)
            .case("separator");
        return;
    }
    let (same, other): (Vec<_>, Vec<_>) = repeated.into_iter().partition(DuplicateKey::is_same);
    for key in other.iter() {
        replaced(context, key);
    }
    report_harmless(context, &same);
}

/// Reports a key whose earlier values are lost.
fn replaced(context: &DocumentContext, key: &DuplicateKey) -> Option<()> {
    let (&last, dropped) = key.values.split_last()?;
    let name = last.key_text().unwrap_or_default();
    let message = match dropped.len() {
        1 => format!("duplicate key `{name}` overrides its first value"),
        count => format!(
            "key `{name}` appears {} times, and only the last value is used",
            count + 1
        ),
    };
    let dropped = dropped.iter().take(MAX_LABELS);
    context
        .report(context.location(Anchor::Key(last)), message)
        .case("other-value")
        .labels(dropped.map(|value| context.label(Anchor::Key(*value), "this value is ignored")));
    Some(())
}

/// Reports all harmless duplicates of a document once, because one template usually causes them all.
fn report_harmless(context: &DocumentContext, keys: &[DuplicateKey]) -> Option<()> {
    let (first, others) = keys.split_first()?;
    let &last = first.values.last()?;
    let name = last.key_text().unwrap_or_default();
    let message = match others.len() {
        0 => format!("duplicate key `{name}` repeats the same value"),
        1 => format!("duplicate key `{name}` and 1 other repeat the same values"),
        count => format!("duplicate key `{name}` and {count} others repeat the same values"),
    };
    let written = first
        .values
        .first()
        .map(|value| context.label(Anchor::Key(*value), "first defined here"));
    let others = others
        .iter()
        .filter_map(|key| key.values.last())
        .take(MAX_LABELS);
    let others = others.map(|value| context.label(Anchor::Key(*value), "also duplicated"));
    context
        .report(context.location(Anchor::Key(last)), message)
        .case("same-value")
        .labels(written.into_iter().chain(others));
    Some(())
}

impl DuplicateKey<'_> {
    /// Whether all values have the same source text or string value.
    fn is_same(&self) -> bool {
        let alike = |one: Node, other: Node| {
            let is_same_text = || {
                one.as_str()
                    .is_some_and(|text| Some(text) == other.as_str())
            };
            one.kind() == other.kind() && (one.raw() == other.raw() || is_same_text())
        };
        self.values
            .windows(2)
            .all(|pair| matches!(pair, [one, other] if alike(*one, *other)))
    }
}

/// Returns the duplicate keys in order of first occurrence.
fn repeated<'t>(context: &DocumentContext<'_, 't>) -> Vec<DuplicateKey<'t>> {
    let pairs = context
        .document
        .map(|document| document.duplicate_keys().collect::<Vec<_>>())
        .unwrap_or_default();
    if pairs.is_empty() {
        return Vec::new();
    }
    let keys = pairs
        .iter()
        .flat_map(|(first, later)| [first.id(), later.id()]);
    let values = values_of(context.node, &keys.collect());
    let value = |key: Node| values.get(&key.id()).copied();
    let mut repeated: Vec<DuplicateKey<'t>> = Vec::new();
    let mut places: FxHashMap<u32, usize> = FxHashMap::default();
    for (first, later) in pairs {
        let (Some(first_value), Some(later_value)) = (value(first), value(later)) else {
            continue;
        };
        let place = *places.entry(first.id()).or_insert_with(|| {
            repeated.push(DuplicateKey {
                values: vec![first_value],
            });
            repeated.len() - 1
        });
        repeated
            .get_mut(place)
            .into_iter()
            .for_each(|key| key.values.push(later_value));
    }
    repeated
}

/// Returns the values of these keys, by key ID.
fn values_of<'t>(root: Node<'t>, keys: &FxHashSet<u32>) -> FxHashMap<u32, Node<'t>> {
    let mut values = FxHashMap::default();
    let mut seen = FxHashSet::default();
    let mut pending = vec![root];
    while let Some(node) = pending.pop() {
        // Visit aliased nodes once.
        if node.kind() == Kind::Scalar || !seen.insert(node.id()) {
            continue;
        }
        pending.extend(node.items());
        for value in node.entries_written() {
            if let Some(key) = value.key().filter(|key| keys.contains(&key.id())) {
                values.insert(key.id(), value);
            }
            pending.push(value);
        }
    }
    values
}

/// The first field of a second object in the document, which repeats `kind` and `metadata`.
fn second_object<'t>(root: Node<'t>, repeated: &[DuplicateKey<'t>]) -> Option<Node<'t>> {
    let again = |field| {
        let last = root.get(field)?.id();
        let key = repeated
            .iter()
            .find(|key| key.values.last().is_some_and(|value| value.id() == last))?;
        key.values.get(1).copied()
    };
    let fields = [again("kind")?, again("metadata")?]
        .into_iter()
        .chain(again("apiVersion"));
    fields.min_by_key(|value| value.span().start)
}
