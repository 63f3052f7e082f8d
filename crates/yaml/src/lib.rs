//! Parses YAML and JSON as Kubernetes does, into a tree of nodes with exact positions.
//!
//! One pass over the text fills an arena. Scalars are decoded on demand.
//! The parser accepts the same input as go-yaml v2, which `kubectl` and the API server use through `sigs.k8s.io/yaml`.
//! Documents are independent: a syntax error in one does not affect the others.
//!
//! A [`Tree`] holds a parsed text, a [`Document`] is one part of it, a [`Node`] one value with its bytes:
//!
//! ```
//! use seaworthy_yaml::{Scalar, Syntax, Tree};
//!
//! let text = "image: &image {tag: 1.10}\n# the same\ncopy: *image\nmode: 0644\n---\nbroken: [\n";
//! let mut tree = Tree::default();
//! tree.parse(text, Syntax::Yaml);
//!
//! let documents: Vec<_> = tree.documents().collect();
//! let root = documents[0].root().expect("the document is not empty");
//!
//! // A scalar has a typed value and its exact text: this tag is the number 1.1.
//! let tag = root.at("/copy/tag").expect("aliases are followed");
//! assert_eq!((tag.scalar(), tag.raw()), (Scalar::Float(1.1), "1.10"));
//! assert_eq!(root.get("mode").and_then(|mode| mode.as_i64()), Some(420));
//!
//! // Nodes and comments have byte ranges.
//! assert_eq!(&text[tag.span().range()], "1.10");
//! assert_eq!(&text[tree.comments()[0].range()], "# the same");
//!
//! // A syntax error has a location and a message.
//! let error = documents[1].error().expect("its bracket is not closed");
//! assert_eq!(error.message, "did not find expected node content");
//! assert_eq!(&text[error.span.range()], "[");
//! ```
//!
//! Navigate with [`Node::get`], [`Node::at`] (a JSON pointer), [`Node::items`] and [`Node::entries`]; aliases and merges
//! are followed, nulls are absent. [`Node::entries_written`] also returns nulls, duplicates and merge keys.
//! [`Document::leniences`] lists syntax that a strict YAML 1.2 parser rejects.
//!
//! It must not know Kubernetes kinds, files or findings. `examples/locate.rs` is a program that uses it.
#![forbid(unsafe_code)]

mod arena;
mod binary;
mod block;
mod bytes;
mod decode;
mod directive;
mod entries;
mod error;
mod flow;
mod hint;
mod ini;
mod irregular;
mod json;
mod key_set;
mod keys;
mod lenience;
mod lookup;
mod node;
mod number;
mod parser;
mod place;
mod problem;
mod properties;
mod reading;
mod resolve;
mod same;
mod scalar;
mod span;
mod stream;
mod tags;
pub mod write;

use std::fmt;
use std::sync::Arc;

use arena::{DUPLICATES, NONE, PROPERTIES, Property, Slot, TagDirective};

pub use arena::Style;
pub use binary::decode as base64;
pub use entries::{Entries, Items, Written};
pub use error::Error;
pub use key_set::{KeyHash, KeySet, is_same_key};
pub use lenience::Lenience;
pub use node::{Kind, Node};
pub use reading::Scalar;
pub use span::Span;

/// The syntax of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Syntax {
    /// YAML. A document that starts with `{` is first tried as JSON.
    Yaml,
    /// One or more JSON values.
    Json,
    /// INI: a list of sections, each with the list of its lines.
    Ini,
}

/// A parsed text. Reusing a tree reuses its allocations.
#[derive(Debug, Default)]
pub struct Tree {
    text: Arc<str>,
    nodes: Vec<Slot>,
    comments: Vec<Span>,
    leniences: Vec<Lenience>,
    properties: Vec<Property>,
    handles: Vec<TagDirective>,
    documents: Vec<Record>,
    errors: Vec<Error>,
    frames: Vec<parser::OpenCollection>,
    keys: KeySet,
    aliased_bytes: usize,
}

/// One document of a tree. Its root is the node after the last one of the document before.
#[derive(Debug)]
struct Record {
    span: Span,
    /// The index of its error, or [`NONE`].
    error: u32,
    /// The index after its last node.
    end: u32,
}

impl Tree {
    /// Parses YAML into a new tree. Errors are stored in the documents.
    #[must_use]
    pub fn from_yaml(text: &str) -> Self {
        Self::new(text, Syntax::Yaml)
    }

    /// Parses a text into a tree without spare capacity. Errors are stored in the documents.
    #[must_use]
    pub fn new(text: impl Into<Arc<str>>, syntax: Syntax) -> Self {
        let (text, mut tree) = (text.into(), Self::default());
        // Enough for most manifests. A larger array grows as needed.
        tree.nodes.reserve((text.len() / 8).min(4096));
        tree.parse_shared(&text, syntax);
        tree.nodes.shrink_to_fit();
        tree.comments.shrink_to_fit();
        tree.frames = Vec::new();
        tree
    }

    /// Parses `text`, replacing the previous contents. Errors are stored in the documents.
    pub fn parse(&mut self, text: &str, syntax: Syntax) {
        self.parse_shared(&text.into(), syntax);
    }

    fn parse_shared(&mut self, text: &Arc<str>, syntax: Syntax) {
        self.text = Arc::clone(text);
        self.nodes.clear();
        self.comments.clear();
        self.leniences.clear();
        self.properties.clear();
        self.handles.clear();
        self.documents.clear();
        self.errors.clear();
        self.keys = KeySet::default();
        self.aliased_bytes = 0;
        if u32::try_from(text.len()).is_err() {
            return self.refuse_all();
        }
        match syntax {
            Syntax::Yaml => stream::parse(self, text),
            Syntax::Json => json::parse(self, text),
            Syntax::Ini => ini::parse(self, text),
        }
    }

    /// Offsets are 32 bits wide.
    fn refuse_all(&mut self) {
        let error = Error::new("", 0, 0, "the text is longer than 4 GiB");
        self.add_document(Span::default(), Some(error), 0);
    }

    /// Adds a document with all unassigned nodes. `length` is the size of the whole text.
    fn add_document(&mut self, span: Span, error: Option<Box<Error>>, length: usize) {
        if self.documents.len() == self.documents.capacity() {
            arena::grow(&mut self.documents, span.end as usize, length);
        }
        self.documents.push(Record {
            span,
            error: NONE,
            end: self.nodes.len() as u32,
        });
        if let Some(error) = error {
            self.set_error(self.documents.len() - 1, *error, length);
        }
    }

    /// Sets or replaces the error of a document. `length` is the size of the whole text.
    fn set_error(&mut self, document: usize, error: Error, length: usize) {
        let Some(record) = self.documents.get_mut(document) else {
            return;
        };
        match self.errors.get_mut(record.error as usize) {
            Some(old) => *old = error,
            None => {
                record.error = self.errors.len() as u32;
                if self.errors.len() == self.errors.capacity() {
                    arena::grow(&mut self.errors, error.span.end as usize, length);
                }
                self.errors.push(error);
            }
        }
    }

    /// Returns the index of the document's first node; for an empty document, that of the next document.
    fn root_of(&self, document: usize) -> u32 {
        let before = document.checked_sub(1);
        before
            .and_then(|before| self.documents.get(before))
            .map_or(0, |before| before.end)
    }

    /// The documents, in order.
    pub fn documents(&self) -> impl Iterator<Item = Document<'_>> {
        (0..)
            .zip(&self.documents)
            .map(move |(number, record)| Document {
                tree: self,
                record,
                number,
            })
    }

    /// The document with this index.
    #[must_use]
    pub fn document(&self, index: usize) -> Option<Document<'_>> {
        Some(Document {
            tree: self,
            record: self.documents.get(index)?,
            number: index.try_into().ok()?,
        })
    }

    /// The node with this [`Node::id`].
    #[must_use]
    pub fn node(&self, id: u32) -> Option<Node<'_>> {
        ((id as usize) < self.nodes.len()).then(|| Node::new(self, id))
    }

    /// The value of the first document.
    #[must_use]
    pub fn root(&self) -> Option<Node<'_>> {
        self.documents().next()?.root()
    }

    /// The text that was parsed.
    #[must_use]
    pub fn text(&self) -> &Arc<str> {
        &self.text
    }

    /// The bytes of text that all aliases stand for.
    #[must_use]
    pub fn aliased_bytes(&self) -> usize {
        self.aliased_bytes
    }

    /// The comments in order, each from `#` to before the line's end.
    #[must_use]
    pub fn comments(&self) -> &[Span] {
        &self.comments
    }
}

/// One document.
#[derive(Clone, Copy)]
pub struct Document<'t> {
    tree: &'t Tree,
    record: &'t Record,
    number: u32,
}

impl<'t> Document<'t> {
    /// Returns the root, or `None` if the document is empty or fails before its first node.
    ///
    /// After an error the tree is partial; use it only for positions.
    #[must_use]
    pub fn root(self) -> Option<Node<'t>> {
        let (root, end) = (self.first(), self.record.end);
        let node = Node::new(self.tree, root);
        (root < end && (end > root + 1 || !node.span().is_empty() || node.slot().has(PROPERTIES)))
            .then_some(node)
    }

    /// The index of its first node.
    fn first(self) -> u32 {
        self.tree.root_of(self.number as usize)
    }

    /// Returns the range from after `---`, or from the start of the text, to the next separator.
    #[must_use]
    pub fn span(self) -> Span {
        self.record.span
    }

    /// Returns the syntax error, if any.
    #[must_use]
    pub fn error(self) -> Option<&'t Error> {
        self.tree.errors.get(self.record.error as usize)
    }

    /// Returns the syntax that Kubernetes accepts and YAML 1.2 forbids; empty for JSON.
    #[must_use]
    pub fn leniences(self) -> &'t [Lenience] {
        let all = &self.tree.leniences;
        let start = all.partition_point(|lenience| lenience.document < self.number);
        let end = all.partition_point(|lenience| lenience.document <= self.number);
        all.get(start..end).unwrap_or_default()
    }

    /// Returns the whole parsed text, including other documents.
    #[must_use]
    pub fn source_text(self) -> &'t str {
        &self.tree.text
    }

    /// Returns each duplicate key as a pair of first and repeated occurrence. Kubernetes treats `on` and `true` as the same key.
    ///
    /// A key that overrides a merged key is not a duplicate.
    pub fn duplicate_keys(self) -> impl Iterator<Item = (Node<'t>, Node<'t>)> {
        let (first, end) = (self.first(), self.record.end);
        let slots = self.tree.nodes.get(first as usize..end as usize);
        let slots = slots.unwrap_or_default().iter().zip(first..);
        let mappings = slots.filter(|(slot, _)| slot.has(DUPLICATES));
        let mappings = mappings.map(move |(_, index)| Node::new(self.tree, index));
        mappings.flat_map(keys::duplicates)
    }
}

impl fmt::Debug for Document<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Document")
            .field("span", &self.span())
            .field("error", &self.error())
            .finish_non_exhaustive()
    }
}
