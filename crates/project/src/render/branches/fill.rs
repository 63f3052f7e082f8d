//! Invents a value for an empty key.
//!
//! The templates say which fields and items they read from it. A rendering with markers then shows where each part is printed, and
//! the field there decides its shape.

use seaworthy_helm::KeyUsage;
use serde_json::{Value, json};

use super::destination::{Destination, PrintPosition};

/// Upper limits for the size of an invented value.
const MAX_DEPTH: usize = 6;
const MAX_LEAVES: usize = 64;

/// The names of the two entries of a mapping. Wrong indentation often shows only from the second line on.
const ENTRIES: [&str; 2] = ["first", "second"];

/// A value whose leaves are not yet decided.
pub(super) struct Skeleton {
    root: SkeletonNode,
    leaves: Vec<Leaf>,
}

enum SkeletonNode {
    /// An index into [`Skeleton::leaves`].
    Leaf(usize),
    /// Templates only test it.
    Switch,
    List(Vec<SkeletonNode>),
    Map(Vec<(String, SkeletonNode)>),
}

/// A part that templates print or pass on as a whole.
#[derive(Clone, Copy)]
struct Leaf {
    /// The type of its default.
    written_as: LeafType,
    /// Whether it is in the first or the second item of the nearest list or mapping.
    ordinal: usize,
    /// Whether it is such an item itself.
    is_item: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LeafType {
    Text,
    List,
    Map,
    Unknown,
}

/// An invented value.
pub(super) struct Filling {
    pub(super) value: Value,
    /// See [`super::assignment::ValueAssignment`].
    pub(super) destinations: Vec<String>,
    pub(super) other_shapes: Vec<Value>,
}

impl Skeleton {
    pub(super) fn new(usage: Option<KeyUsage<'_>>, default: Option<&Value>) -> Self {
        let written_as = match default {
            Some(Value::String(_)) => LeafType::Text,
            Some(Value::Array(_)) => LeafType::List,
            Some(Value::Object(_)) => LeafType::Map,
            _ => LeafType::Unknown,
        };
        let mut leaves = Vec::new();
        let root = node(
            usage,
            Leaf {
                written_as,
                ordinal: 0,
                is_item: false,
            },
            0,
            &mut leaves,
        );
        Self { root, leaves }
    }

    /// Whether the value is only `true`.
    pub(super) const fn is_switch(&self) -> bool {
        matches!(self.root, SkeletonNode::Switch)
    }

    /// The value with a marker in each leaf.
    pub(super) fn probe(&self) -> Value {
        self.root
            .to_value(&mut |index| match self.leaves[index].written_as {
                LeafType::List => json!([marker(index)]),
                LeafType::Map => json!({ marker(index): "example" }),
                LeafType::Text | LeafType::Unknown => json!(marker(index)),
            })
    }

    /// Decides the leaves. `texts` are what the templates printed for [`Self::probe`].
    pub(super) fn fill(&self, texts: &[&str]) -> Filling {
        let (mut destinations, mut guesses) = (Vec::new(), Vec::new());
        let value = self.root.to_value(&mut |index| {
            let (leaf, marker) = (self.leaves[index], marker(index));
            let found = texts
                .iter()
                .filter_map(|text| Some(Destination::at(text, text.find(&marker)?)));
            let found: Vec<_> = found.take(8).collect();
            if let Some((sample, field, is_first)) = found
                .iter()
                .find_map(|place| Some((leaf.sample(place)?, place.field?, place.is_first)))
            {
                // After an item, it can also be meant to add fields to that item.
                if sample.is_array() && !is_first && leaf.written_as != LeafType::List {
                    guesses.push((index, vec![sample.clone(), any_mapping()]));
                }
                destinations
                    .extend((sample.is_array() || sample.is_object()).then(|| field.to_owned()));
                return sample;
            }
            let is_block = found
                .iter()
                .any(|place| place.position == PrintPosition::Block && !place.is_key);
            let shapes = leaf.shapes(is_block);
            let first = shapes[0].clone();
            guesses.push((index, shapes));
            first
        });
        let other_shapes = (1..guesses
            .iter()
            .map(|(_, shapes)| shapes.len())
            .max()
            .unwrap_or(0))
            .map(|choice| {
                let mut other = value.clone();
                self.root.replace(&mut other, &|index| {
                    let (_, shapes) = guesses.iter().find(|(guessed, _)| *guessed == index)?;
                    shapes.get(choice).cloned()
                });
                other
            });
        Filling {
            other_shapes: other_shapes.collect(),
            value,
            destinations,
        }
    }
}

fn node(
    usage: Option<KeyUsage<'_>>,
    leaf: Leaf,
    depth: usize,
    leaves: &mut Vec<Leaf>,
) -> SkeletonNode {
    let inner = |ordinal, is_item| Leaf {
        written_as: LeafType::Unknown,
        ordinal,
        is_item,
    };
    if let Some(usage) = usage.filter(|_| {
        depth < MAX_DEPTH && leaves.len() < MAX_LEAVES && leaf.written_as != LeafType::Text
    }) {
        if let Some((item, takes_keys)) = usage.items() {
            // An item that is not used at all is still no boolean.
            let item = Some(item).filter(|item| {
                item.is_used_whole() || item.items().is_some() || item.fields().next().is_some()
            });
            let items = [0, 1].map(|ordinal| node(item, inner(ordinal, true), depth + 1, leaves));
            return match leaf.written_as == LeafType::Map
                || leaf.written_as == LeafType::Unknown && takes_keys
            {
                true => {
                    SkeletonNode::Map(ENTRIES.map(String::from).into_iter().zip(items).collect())
                }
                false => SkeletonNode::List(items.into()),
            };
        }
        // The search fills the optional fields later, one at a time.
        let required = usage
            .fields()
            .filter(|(name, field)| !field.is_tested() || *name == "enabled");
        let mut fields: Vec<_> = required.take(MAX_LEAVES).collect();
        if fields.is_empty() && !usage.is_used_whole() {
            fields.extend(usage.fields().next());
        }
        if !fields.is_empty() && leaf.written_as != LeafType::List {
            let field = |(name, usage): (&str, _)| {
                (
                    name.to_owned(),
                    node(Some(usage), inner(leaf.ordinal, false), depth + 1, leaves),
                )
            };
            return SkeletonNode::Map(fields.into_iter().map(field).collect());
        }
        if leaf.written_as == LeafType::Unknown && !usage.is_used_whole() {
            return SkeletonNode::Switch;
        }
    }
    leaves.push(leaf);
    SkeletonNode::Leaf(leaves.len() - 1)
}

impl SkeletonNode {
    fn to_value(&self, leaf: &mut dyn FnMut(usize) -> Value) -> Value {
        match self {
            Self::Leaf(index) => leaf(*index),
            Self::Switch => Value::Bool(true),
            Self::List(items) => items.iter().map(|item| item.to_value(leaf)).collect(),
            Self::Map(fields) => fields
                .iter()
                .map(|(name, field)| (name.clone(), field.to_value(leaf)))
                .collect(),
        }
    }

    /// Replaces some leaves in a value that was made from this node.
    fn replace(&self, value: &mut Value, leaf: &dyn Fn(usize) -> Option<Value>) {
        match self {
            Self::Leaf(index) => *value = leaf(*index).unwrap_or_else(|| value.take()),
            Self::Switch => {}
            Self::List(items) => items
                .iter()
                .enumerate()
                .for_each(|(index, item)| item.replace(&mut value[index], leaf)),
            Self::Map(fields) => fields
                .iter()
                .for_each(|(name, field)| field.replace(&mut value[name], leaf)),
        }
    }
}

impl Leaf {
    /// The sample of the field, if it fits the way in which the leaf is printed.
    fn sample(self, place: &Destination<'_>) -> Option<Value> {
        let sample = place.sample()?;
        let is_collection = matches!(self.written_as, LeafType::List | LeafType::Map);
        match sample {
            // The template writes the dash itself.
            Value::Array(items)
                if place.position == PrintPosition::Item && self.written_as != LeafType::List
                    || self.is_item && !place.is_first =>
            {
                items.get(self.ordinal).cloned()
            }
            // It adds fields to the last item.
            Value::Array(_) if self.written_as == LeafType::Map && !place.is_first => None,
            Value::Object(_) if place.field == Some("") => {
                (self.written_as != LeafType::Map && self.written_as != LeafType::List).then(|| {
                    let mut object = sample.clone();
                    object["metadata"]["name"] = self.word();
                    object
                })
            }
            // A marker before a colon is a key.
            Value::Object(_) if place.is_key && self.written_as != LeafType::Map => None,
            Value::Array(_) | Value::Object(_) => Some(sample.clone()),
            Value::Number(number) if !is_collection => {
                Some(json!(number.as_u64()? + self.ordinal as u64))
            }
            _ => (!is_collection).then(|| sample.clone()),
        }
    }

    /// The values that it can have if its field is not known, the most likely one first.
    fn shapes(self, is_block: bool) -> Vec<Value> {
        let map = any_mapping();
        let lists = [
            json!(ENTRIES),
            json!([{"name": "first"}, {"name": "second"}]),
        ];
        let texts = [
            json!("first: example\nsecond: example"),
            json!("- first\n- second"),
            self.word(),
        ];
        match self.written_as {
            LeafType::List => lists.into_iter().chain([map]).collect(),
            LeafType::Map => [map].into_iter().chain(lists).collect(),
            LeafType::Text if is_block => texts.into(),
            LeafType::Unknown if is_block => [map].into_iter().chain(lists).chain(texts).collect(),
            LeafType::Text | LeafType::Unknown => vec![self.word(), json!("8080")],
        }
    }

    fn word(self) -> Value {
        json!(["example", "example2"][self.ordinal])
    }
}

fn any_mapping() -> Value {
    json!({"first": "example", "second": "example"})
}

/// A text that is a valid name, and that no chart contains.
fn marker(index: usize) -> String {
    format!("zq{index}qz")
}
