//! Merges values as Helm does: mappings by key, and other values by replacement (`MergeTables` in `pkg/chart/common/util`).

use rustc_hash::FxHashMap;
use seaworthy_base::span::{Location, SourceId, Span};
use seaworthy_yaml::{Kind, Node, Scalar, Tree};

use super::NodeOrigin;
use super::lines::ScalarLines;

/// A value, and where it is written.
#[derive(Debug)]
pub(super) struct MergedValue {
    pub(super) origin: NodeOrigin,
    pub(super) content: MergedContent,
}

#[derive(Debug)]
pub(super) enum MergedContent {
    /// The source text of a scalar that is not a string.
    Plain(String),
    /// The lines of a string, each with its file offset if it occurs there verbatim.
    Text(Vec<(String, Option<u32>)>),
    List(Vec<MergedValue>),
    Map(Vec<MergedField>),
    /// An implicit mapping on the path to a single setting.
    Path(Box<MergedField>),
}

#[derive(Debug)]
pub(super) struct MergedField {
    pub(super) key: String,
    pub(super) origin: NodeOrigin,
    pub(super) value: MergedValue,
}

/// Upper limit for the size of a set's values with aliases expanded, to bound the work on hostile input.
#[derive(Debug)]
pub(super) struct ValuesBudget(usize);

impl Default for ValuesBudget {
    fn default() -> Self {
        Self(32 << 20)
    }
}

/// The placeholder for an unknown value.
const UNKNOWN: &str = "${unknown}";

/// The maximum nesting depth of values.
const MAX_DEPTH: usize = 64;

impl ValuesBudget {
    fn pay(&mut self, price: usize) -> Option<()> {
        self.0 = self.0.checked_sub(price)?;
        Some(())
    }
}

impl MergedValue {
    /// Reads values from nodes; `None` if they exceed the budget.
    pub(super) fn from_node(
        source: SourceId,
        node: Node<'_>,
        budget: &mut ValuesBudget,
    ) -> Option<Self> {
        let reader = ValuesReader {
            source,
            holder: None,
        };
        reader.value(node, 0, budget)
    }

    /// Reads values that are embedded in a string. The result distinguishes unreadable text from empty text.
    pub(super) fn from_text(
        source: SourceId,
        scalar: Node<'_>,
        budget: &mut ValuesBudget,
    ) -> Option<Option<Self>> {
        budget.pay(scalar.raw().len())?;
        let text = scalar.text();
        let tree = Tree::from_yaml(&text);
        let Some(document) = tree.documents().next() else {
            return Some(None);
        };
        if document.error().is_some() {
            return None;
        }
        let reader = ValuesReader {
            source,
            holder: Some((scalar, ScalarLines::of(scalar, &text))),
        };
        let Some(root) = document.root().filter(|root| !root.is_null()) else {
            return Some(None);
        };
        (root.kind() == Kind::Mapping)
            .then(|| reader.value(root, 0, budget))?
            .map(Some)
    }

    /// Creates a single setting at a path, as `--set` does. `value` is `None` if it is unknown.
    pub(super) fn from_setting(
        path: &str,
        value: Option<MergedContent>,
        origin: NodeOrigin,
    ) -> Self {
        let (keys, is_of_list) = keys(path);
        let unknown = || MergedContent::Text(vec![(UNKNOWN.to_owned(), None)]);
        // Changes to single list items are not tracked.
        let content = value.filter(|_| !is_of_list).unwrap_or_else(unknown);
        let inmost = Self { origin, content };
        let above = keys.into_iter().rev().take(MAX_DEPTH);
        above.fold(inmost, |value, key| Self {
            origin,
            content: MergedContent::Path(Box::new(MergedField { key, origin, value })),
        })
    }

    /// Merges this value over `below`.
    pub(super) fn over(self, below: Self, budget: &mut ValuesBudget) -> Option<Self> {
        let below_fields = match below.content {
            MergedContent::Map(fields) => fields,
            MergedContent::Path(field) => vec![*field],
            _ => return Some(self),
        };
        let (origin, fields) = match self.content {
            MergedContent::Map(own) => (self.origin, merged(own, below_fields, budget)?),
            MergedContent::Path(own) => (below.origin, set(*own, below_fields, budget)?),
            _ => return Some(self),
        };
        Some(Self {
            origin,
            content: MergedContent::Map(fields),
        })
    }
}

/// Merges two mappings; `own` takes precedence.
fn merged(
    mut own: Vec<MergedField>,
    below: Vec<MergedField>,
    budget: &mut ValuesBudget,
) -> Option<Vec<MergedField>> {
    budget.pay(own.len() + below.len())?;
    let places = own.iter().enumerate();
    let places: FxHashMap<String, usize> = places
        .map(|(place, field)| (field.key.clone(), place))
        .collect();
    for field in below {
        match places.get(&field.key) {
            Some(&place) => own[place].merge_over(field, budget)?,
            None => own.push(field),
        }
    }
    Some(own)
}

/// Sets one field in a mapping.
fn set(
    mut own: MergedField,
    mut below: Vec<MergedField>,
    budget: &mut ValuesBudget,
) -> Option<Vec<MergedField>> {
    budget.pay(below.len())?;
    match below.iter_mut().find(|field| field.key == own.key) {
        Some(field) => {
            std::mem::swap(field, &mut own);
            let is_path = matches!(field.value.content, MergedContent::Path(_));
            let origin = if is_path { own.origin } else { field.origin };
            field.merge_over(own, budget)?;
            field.origin = origin;
        }
        None => below.push(own),
    }
    Some(below)
}

impl MergedField {
    /// Merges this field's value over that of `below`.
    fn merge_over(&mut self, below: Self, budget: &mut ValuesBudget) -> Option<()> {
        let null = MergedValue {
            origin: self.value.origin,
            content: MergedContent::Plain("null".to_owned()),
        };
        let own = std::mem::replace(&mut self.value, null);
        self.value = own.over(below.value, budget)?;
        Some(())
    }
}

/// The value of `--set`, as Helm types it (`typedVal` in `pkg/strvals`): `{a,b}` is a list.
pub(super) fn typed(text: &str, origin: NodeOrigin) -> MergedContent {
    let list = text
        .strip_prefix('{')
        .and_then(|rest| rest.strip_suffix('}'));
    if let Some(list) = list {
        let items = list.split(',').filter(|item| !item.is_empty());
        let items = items.map(|item| MergedValue {
            origin,
            content: typed(item.trim_matches(['{', '}']), origin),
        });
        return MergedContent::List(items.collect());
    }
    let is_number = text == "0" || !text.starts_with('0') && text.parse::<i64>().is_ok();
    match text {
        "true" | "false" | "null" => MergedContent::Plain(text.to_owned()),
        _ if is_number => MergedContent::Plain(text.to_owned()),
        _ => MergedContent::Text(vec![(text.to_owned(), None)]),
    }
}

/// Splits a path into keys, and returns whether it continues in a list: `a.b\.c[0].d` gives `a` and `b.c`.
fn keys(path: &str) -> (Vec<String>, bool) {
    let (mut keys, mut key) = (Vec::new(), String::new());
    let mut letters = path.chars();
    let mut is_of_list = false;
    while let Some(letter) = letters.next() {
        match letter {
            '.' => keys.push(std::mem::take(&mut key)),
            '\\' => key.extend(letters.next()),
            '[' => {
                is_of_list = true;
                break;
            }
            letter => key.push(letter),
        }
    }
    keys.push(key);
    (keys, is_of_list)
}

/// Reads nodes of one text.
struct ValuesReader<'n> {
    source: SourceId,
    /// The scalar that contains the text, if it is embedded.
    holder: Option<(Node<'n>, ScalarLines)>,
}

impl ValuesReader<'_> {
    fn value(
        &self,
        node: Node<'_>,
        depth: usize,
        budget: &mut ValuesBudget,
    ) -> Option<MergedValue> {
        budget.pay(1)?;
        if depth > MAX_DEPTH {
            return None;
        }
        let content = match node.kind() {
            Kind::Scalar => self.scalar(node, budget)?,
            Kind::Sequence => {
                let items = node.items().map(|item| self.value(item, depth + 1, budget));
                MergedContent::List(items.collect::<Option<_>>()?)
            }
            Kind::Mapping => {
                let entries = node.entries_and_nulls();
                let fields = entries.map(|value| {
                    let key = value.key()?;
                    Some(MergedField {
                        key: value.key_text()?.into_owned(),
                        origin: NodeOrigin {
                            node: self.origin(value).node,
                            ..self.origin(key)
                        },
                        value: self.value(value, depth + 1, budget)?,
                    })
                });
                MergedContent::Map(fields.collect::<Option<_>>()?)
            }
        };
        Some(MergedValue {
            origin: self.origin(node),
            content,
        })
    }

    fn scalar(&self, node: Node<'_>, budget: &mut ValuesBudget) -> Option<MergedContent> {
        let text = match node.scalar() {
            Scalar::Null => return Some(MergedContent::Plain("null".to_owned())),
            Scalar::Str(text) => text,
            _ => return Some(MergedContent::Plain(node.raw().to_owned())),
        };
        budget.pay(text.len())?;
        let lines = ScalarLines::of(node, &text);
        let starts = lines.starts().map(|start| self.place(start?));
        let lines = text.split('\n').map(str::to_owned).zip(starts);
        Some(MergedContent::Text(lines.collect()))
    }

    /// Converts an offset in the text to one in the file.
    fn place(&self, byte: u32) -> Option<u32> {
        let Some((_, lines)) = &self.holder else {
            return Some(byte);
        };
        lines.place(byte)
    }

    fn origin(&self, node: Node<'_>) -> NodeOrigin {
        let own = node.span().first_line(node.source_text());
        let (span, node) = match &self.holder {
            None => (own, node.id()),
            Some((scalar, lines)) => {
                let start = lines.place(own.start).map(|start| start as usize);
                let part = start.map(|start| Span::new(start, start + own.len()));
                let whole = || scalar.span().first_line(scalar.source_text());
                (part.unwrap_or_else(whole), scalar.id())
            }
        };
        NodeOrigin {
            location: Location {
                source: self.source,
                span,
            },
            node,
        }
    }
}
