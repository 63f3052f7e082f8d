//! Collects the validation errors of one object.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::value::{Grammar, placeholder};
use seaworthy_yaml::{Kind, Node};

use crate::plain::ComplexSchemas;

/// A value that the API server can decode but rejects.
#[derive(Debug)]
pub struct Invalid<'t> {
    /// The location of the error.
    pub place: ErrorPlace<'t>,
    /// The type of error, with the API server's message.
    pub error: FieldErrorKind,
    /// The topic, which selects the rule that reports it.
    pub topic: ErrorTopic,
    /// Whether the error is a consequence of another reported error.
    pub follows: bool,
}

/// The location of a validation error.
#[derive(Clone, Debug)]
pub enum ErrorPlace<'t> {
    /// The key that leads to the node, or the node as a whole.
    Key(Node<'t>),
    /// The value.
    Value(Node<'t>),
    /// The mapping lacks a field of this name.
    Missing(Node<'t>, Cow<'static, str>),
}

impl<'t> ErrorPlace<'t> {
    /// Returns the invalid node, or the parent of a missing field.
    #[must_use]
    pub fn node(&self) -> Node<'t> {
        match self {
            Self::Key(node) | Self::Value(node) | Self::Missing(node, _) => *node,
        }
    }
}

/// The error types of the API server's `field.Error`.
#[derive(Debug)]
pub enum FieldErrorKind {
    /// `Required value`, with the detail.
    Required(Cow<'static, str>),
    /// `Invalid value`, with the detail.
    Invalid(Cow<'static, str>),
    /// `Forbidden`, with the detail.
    Forbidden(Cow<'static, str>),
    /// `Duplicate value`.
    Duplicate,
    /// `Unsupported value`, with the supported values.
    Unsupported(String),
    /// `Not found`.
    NotFound(Cow<'static, str>),
}

/// The topic of a validation error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorTopic {
    /// The name of the object.
    Name,
    /// A label, an annotation's key, or a selector.
    Label,
    /// The schedule of a `CronJob`.
    Schedule,
    /// Anything else.
    Field,
}

/// The object being validated, and its errors so far.
pub(super) struct Validator<'t> {
    /// The object.
    pub(super) root: Node<'t>,
    /// Its group; empty for the core group.
    pub(super) group: &'static str,
    /// `Deployment`.
    pub(super) kind: &'static str,
    /// The minor version of Kubernetes.
    pub(super) minor: u8,
    /// The topic of new errors.
    pub(super) topic: ErrorTopic,
    pub(super) found: Vec<Invalid<'t>>,
    /// The non-trivial schemas of a CRD.
    pub(super) others: ComplexSchemas<'t>,
    /// The pod specs validated so far.
    pub(super) pods: Vec<Node<'t>>,
    /// Whether new errors are consequences of another error.
    follows: bool,
    /// Each location gets at most one error.
    seen: FxHashSet<(u32, Cow<'static, str>)>,
}

/// Validates a value of one definition.
pub(super) type Hook = for<'t> fn(&mut Validator<'t>, Node<'t>);

impl<'t> Validator<'t> {
    pub(super) fn new(root: Node<'t>, group: &'static str, kind: &'static str, minor: u8) -> Self {
        Self {
            root,
            group,
            kind,
            minor,
            topic: ErrorTopic::Field,
            found: Vec::new(),
            others: ComplexSchemas::default(),
            pods: Vec::new(),
            follows: false,
            seen: FxHashSet::default(),
        }
    }

    /// Marks the errors of the closure as consequences of another error.
    pub(super) fn following(&mut self, report: impl FnOnce(&mut Self)) {
        self.follows = true;
        report(self);
        self.follows = false;
    }

    /// Reports a field that is missing or has the zero value.
    pub(super) fn required(
        &mut self,
        parent: Node<'t>,
        field: impl Into<Cow<'static, str>>,
        why: impl Into<Cow<'static, str>>,
    ) {
        let field = field.into();
        let place = match parent.get(&field) {
            Some(value) => ErrorPlace::Value(value),
            None => ErrorPlace::Missing(parent, field),
        };
        self.report(place, FieldErrorKind::Required(why.into()));
    }

    /// Reports an invalid value.
    pub(super) fn invalid(&mut self, node: Node<'t>, why: impl Into<Cow<'static, str>>) {
        self.report(ErrorPlace::Value(node), FieldErrorKind::Invalid(why.into()));
    }

    /// Reports an invalid key.
    pub(super) fn invalid_key(&mut self, value: Node<'t>, why: impl Into<Cow<'static, str>>) {
        self.report(ErrorPlace::Key(value), FieldErrorKind::Invalid(why.into()));
    }

    /// Reports a forbidden field.
    pub(super) fn forbidden(&mut self, node: Node<'t>, why: impl Into<Cow<'static, str>>) {
        self.report(ErrorPlace::Key(node), FieldErrorKind::Forbidden(why.into()));
    }

    /// Reports a field as forbidden if it is set.
    pub(super) fn forbid(
        &mut self,
        parent: Node<'t>,
        field: &str,
        why: impl Into<Cow<'static, str>>,
    ) {
        if let Some(node) = parent.get(field) {
            self.forbidden(node, why);
        }
    }

    /// Reports a duplicate value.
    pub(super) fn duplicate(&mut self, node: Node<'t>) {
        self.report(ErrorPlace::Value(node), FieldErrorKind::Duplicate);
    }

    /// Reports a value that is not in `supported`.
    pub(super) fn unsupported(&mut self, node: Node<'t>, supported: &[&str]) {
        self.report(
            ErrorPlace::Value(node),
            FieldErrorKind::Unsupported(quoted_list(supported)),
        );
    }

    /// Reports a reference that does not resolve.
    pub(super) fn not_found(&mut self, node: Node<'t>, why: impl Into<Cow<'static, str>>) {
        self.report(
            ErrorPlace::Value(node),
            FieldErrorKind::NotFound(why.into()),
        );
    }

    /// Reports a field that is empty or does not follow the grammar.
    pub(super) fn grammar(&mut self, parent: Node<'t>, field: &'static str, grammar: Grammar) {
        match (
            parent.get(field),
            grammar.fault(&super::read::text(parent, field)),
        ) {
            (_, None) => {}
            (Some(node), Some(why)) => self.invalid(node, why),
            (None, Some(_)) => self.required(parent, field, ""),
        }
    }

    /// Reports a field that is absent or not in `supported`.
    pub(super) fn one_of(&mut self, parent: Node<'t>, field: &'static str, supported: &[&str]) {
        match parent.get(field) {
            Some(node) if !supported.contains(&&*node.text()) => self.unsupported(node, supported),
            Some(_) => {}
            None => self.required(parent, field, format!("one of {}", quoted_list(supported))),
        }
    }

    /// Records an error, unless the location already has one or the value is a placeholder.
    pub(super) fn report(&mut self, place: ErrorPlace<'t>, error: FieldErrorKind) {
        let node = place.node();
        let field = match &place {
            ErrorPlace::Key(_) | ErrorPlace::Value(_) => Cow::Borrowed(""),
            ErrorPlace::Missing(_, field) => field.clone(),
        };
        // `0 3 * * SUNDAY` is an invalid schedule, not a placeholder.
        let is_schedule = self.topic == ErrorTopic::Schedule && node.text().contains([' ', '/']);
        let waits = match error {
            FieldErrorKind::Invalid(_) if !is_schedule => placeholder::looks_like_placeholder,
            _ => placeholder::is_placeholder,
        };
        let is_unknown = match place {
            ErrorPlace::Key(node) => node.key_text().is_some_and(|key| waits(&key)),
            _ => false,
        };
        if is_unknown || node.kind() == Kind::Scalar && waits(&node.text()) {
            return;
        }
        if self.seen.insert((node.id(), field)) {
            self.found.push(Invalid {
                place,
                error,
                topic: self.topic,
                follows: self.follows,
            });
        }
    }
}

/// `` `a`, `b` ``.
pub(super) fn quoted_list(words: &[&str]) -> String {
    let words = words.iter().filter(|word| !word.is_empty());
    words
        .map(|word| format!("`{word}`"))
        .collect::<Vec<_>>()
        .join(", ")
}
