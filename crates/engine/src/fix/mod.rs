//! Turns changes of values into edits of the text that keep comments, indentation, quotes and line endings.
//!
//! A rule describes its fix with a [`FixBuilder`]. [`edits`] makes each change twice, in the text and in the parsed value, and
//! parses the new text. If the results differ, there is no fix. That covers every layout that the editing code does not know,
//! and every anchor whose aliases would change with it.

mod builder;
mod diff;
mod fragment;
mod kustomization;
mod layout;
mod model;
mod text;

use seaworthy_base::finding::{Operation, ValueChange};
use seaworthy_base::span::Span;
use seaworthy_yaml::{Document, Node, Tree};
use serde_json::Value;

use layout::Layout;

pub use builder::FixBuilder;
pub use diff::{LinePair, difference, hunks, unified_diff};
pub use kustomization::fix_deprecated_field;

/// Bytes of a text, and what replaces them.
pub type TextReplacement = (Span, String);

/// How many more bytes can be parsed for the fixes of one text.
///
/// Each change parses its document again, so without a limit the time would grow with the square of the input.
#[derive(Debug)]
pub struct FixBudget(usize);

impl FixBudget {
    /// The budget for a text of this many bytes.
    #[must_use]
    pub const fn for_text(bytes: usize) -> Self {
        Self((1 << 20) + bytes.saturating_mul(16))
    }

    fn spend(&mut self, bytes: usize) -> Option<()> {
        self.0 = self.0.checked_sub(bytes)?;
        Some(())
    }
}

/// Returns the edits that make these changes in a document, in the order of the text. Pointers start at the value at `base`.
///
/// `None` if the changes cannot be made without changing something else, or the budget is used up.
#[must_use]
pub fn edits(
    document: Document<'_>,
    base: Span,
    changes: &[ValueChange],
    budget: &mut FixBudget,
) -> Option<Vec<TextReplacement>> {
    // SOPS signs all values, including those that it does not encrypt.
    if document.root()?.get("sops").is_some() {
        return None;
    }
    let original = document.source_text().get(document.span().range())?;
    budget.spend(original.len())?;
    let mut draft = Draft::new(original.to_owned(), budget)?;
    let base = path_to(document.root()?, base)?;
    for change in changes {
        let below = |pointer: &str| Some([base.clone(), model::path(pointer)?].concat());
        let destination = match &change.operation {
            Operation::Move(to) | Operation::Copy(to) => below(to)?,
            _ => Vec::new(),
        };
        // From the last to the first, so that removing an item leaves the other indexes valid.
        for path in model::expand(&draft.value, &base, &model::path(&change.pointer)?)
            .iter()
            .rev()
        {
            let destination = model::fill(&destination, path);
            draft = draft.changed(path, &change.operation, &destination, budget)?;
        }
    }
    let offset = document.span().start;
    let mut edits = difference(original, &draft.text);
    for (span, _) in &mut edits {
        span.start += offset;
        span.end += offset;
    }
    Some(edits)
}

/// Returns the text with the replacements made. `None` if they overlap or do not fit the text.
#[must_use]
pub fn apply(text: &str, mut replacements: Vec<TextReplacement>) -> Option<String> {
    replacements.sort_by_key(|(span, _)| *span);
    let (mut result, mut copied) = (String::with_capacity(text.len()), 0);
    for (span, new) in replacements {
        result.push_str(text.get(copied..span.start as usize)?);
        result.push_str(&new);
        copied = span.end as usize;
    }
    result.push_str(text.get(copied..)?);
    Some(result)
}

/// Returns the values from `root` down to the one whose key or text contains `span`. Aliases are not followed.
pub fn descend(root: Node<'_>, span: Span) -> impl Iterator<Item = Node<'_>> {
    std::iter::successors(Some(root), move |parent| {
        let mut children = layout::children(*parent).filter(|child| child.alias().is_none());
        children.find(|child| {
            child.span().contains(span) || child.key().is_some_and(|key| key.span().contains(span))
        })
    })
}

/// Returns the keys and indexes that lead to the value that has exactly this span.
fn path_to(root: Node<'_>, span: Span) -> Option<Vec<String>> {
    let (mut path, mut parent) = (Vec::new(), root);
    for child in descend(root, span).skip(1) {
        path.push(match child.key_text() {
            Some(key) => key.into_owned(),
            None => parent
                .items()
                .position(|item| item.id() == child.id())?
                .to_string(),
        });
        parent = child;
    }
    (parent.span() == span).then_some(path)
}

/// One document between two changes.
struct Draft {
    text: String,
    tree: Tree,
    value: Value,
}

impl Draft {
    /// `None` unless the text is one valid document without duplicate keys.
    fn parse(text: &str, budget: &mut FixBudget) -> Option<Tree> {
        budget.spend(text.len())?;
        let tree = Tree::from_yaml(text);
        let [document] = tree.documents().collect::<Vec<_>>()[..] else {
            return None;
        };
        let is_valid = document.error().is_none() && document.duplicate_keys().next().is_none();
        is_valid.then_some(tree)
    }

    fn new(text: String, budget: &mut FixBudget) -> Option<Self> {
        let tree = Self::parse(&text, budget)?;
        let value = model::value_of(tree.root()?, 0, budget)?;
        Some(Self { text, tree, value })
    }

    fn layout(&self) -> Option<Layout<'_>> {
        let root = self.tree.root()?;
        Some(Layout::new(root, self.tree.comments()))
    }

    /// Makes one change, and verifies it. Only `Set` does something where the path leads nowhere.
    fn changed(
        mut self,
        path: &[String],
        operation: &Operation,
        to: &[String],
        budget: &mut FixBudget,
    ) -> Option<Self> {
        let old = model::get(&self.value, path);
        let is_done = match operation {
            Operation::Set(value) => old == Some(value),
            _ => old.is_none(),
        };
        if is_done {
            return Some(self);
        }
        let (old, mut expected) = (old.cloned(), self.value.take());
        let layout = self.layout()?;
        let mut removed = Span::default();
        let edits = match operation {
            Operation::Set(value) => {
                *model::entry(&mut expected, path)? = value.clone();
                text::set(&layout, path, value)?
            }
            Operation::Write(scalar) => {
                *model::entry(&mut expected, path)? = Self::new(scalar.clone(), budget)?.value;
                vec![(layout.entry(path)?.value_span(), scalar.clone())]
            }
            Operation::Remove => {
                model::remove(&mut expected, path)?;
                removed = layout.own_comments(&layout.entry(path)?);
                text::remove(&layout, path)?
            }
            Operation::Rename(key) => {
                let renamed = [path.split_last()?.1, std::slice::from_ref(key)].concat();
                model::relocate(&mut expected, path, &renamed)?;
                text::rename(&layout, path, key)?
            }
            Operation::Copy(_) => {
                *model::entry(&mut expected, to)? = old.clone()?;
                text::set(&layout, to, &old?)?
            }
            Operation::Move(_) => {
                model::relocate(&mut expected, path, to)?;
                text::relocate(&layout, path, to)?
            }
        };
        let text = apply(&self.text, edits)?;
        let next = Self {
            tree: Self::parse(&text, budget)?,
            text,
            value: expected,
        };
        let is_intended = model::has_value(next.tree.root()?, &next.value, budget)
            && next.comments(Span::default()) == self.comments(removed);
        is_intended.then_some(next)
    }

    /// Returns the comments outside of a span, sorted.
    fn comments(&self, except: Span) -> Vec<&str> {
        let spans = self
            .tree
            .comments()
            .iter()
            .filter(|span| !except.contains(**span));
        let mut comments: Vec<_> = spans
            .filter_map(|span| self.text.get(span.range()))
            .collect();
        comments.sort_unstable();
        comments
    }
}
