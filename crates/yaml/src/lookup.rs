//! Reads a field in one step.
//!
//! A `path` is a key (`"ports"`), or a JSON pointer if it is empty or starts with a slash (`"/spec/ports"`). For a key that
//! comes from the input, use [`Node::get`].

use std::borrow::Cow;

use super::{Entries, Items, Node};

impl<'t> Node<'t> {
    /// The items of the list at a key or JSON pointer; none if there is no such list.
    #[must_use]
    #[inline]
    pub fn items_at(self, path: &str) -> Items<'t> {
        self.lookup(path).unwrap_or(self.absent()).items()
    }

    /// The entries of the mapping at a key or JSON pointer; none if there is no such mapping.
    #[must_use]
    pub fn entries_at(self, path: &str) -> Entries<'t> {
        self.lookup(path).unwrap_or(self.absent()).entries()
    }

    /// The text at a key or JSON pointer.
    #[must_use]
    pub fn text_at(self, path: &str) -> Option<Cow<'t, str>> {
        self.lookup(path).map(Self::text)
    }

    /// The text at a key or JSON pointer; empty if there is none.
    #[must_use]
    pub fn text_or_empty(self, path: &str) -> Cow<'t, str> {
        self.text_at(path).unwrap_or_default()
    }

    /// The field at a key or JSON pointer, unless its text is empty.
    #[must_use]
    #[inline]
    pub fn non_empty(self, path: &str) -> Option<Self> {
        self.lookup(path).filter(|it| !it.text().is_empty())
    }

    /// The field at a key or JSON pointer, if it has this text.
    #[must_use]
    #[inline]
    pub fn with_text(self, path: &str, text: &str) -> Option<Self> {
        self.lookup(path).filter(|it| it.text() == text)
    }

    /// The integer at a key or JSON pointer.
    #[must_use]
    pub fn int_at(self, path: &str) -> Option<i64> {
        self.lookup(path)?.as_i64()
    }

    /// The fields that are set, out of several keys or JSON pointers.
    pub fn each_of<const N: usize>(self, paths: [&str; N]) -> impl Iterator<Item = Self> + Clone {
        paths.into_iter().filter_map(move |path| self.lookup(path))
    }

    /// Whether any of the keys or JSON pointers is set.
    #[must_use]
    pub fn has_any(self, paths: &[&str]) -> bool {
        paths.iter().any(|path| self.lookup(path).is_some())
    }

    /// Whether the list or mapping at a key or JSON pointer has at least one item or entry.
    #[must_use]
    pub fn is_filled(self, path: &str) -> bool {
        self.lookup(path).is_some_and(|node| !node.is_empty())
    }

    /// Whether the field at a key or JSON pointer has this text.
    #[must_use]
    pub fn has_text(self, path: &str, text: &str) -> bool {
        self.text_at(path).is_some_and(|own| own == text)
    }

    /// The boolean at a key or JSON pointer.
    #[must_use]
    #[inline]
    pub fn bool_at(self, path: &str) -> Option<bool> {
        self.lookup(path)?.as_bool()
    }

    /// The field at a key or JSON pointer, if it is set to this boolean.
    #[must_use]
    pub fn flag_at(self, path: &str, value: bool) -> Option<Self> {
        self.lookup(path).filter(|it| it.as_bool() == Some(value))
    }

    /// Whether the field at a key or JSON pointer is set to `true`.
    #[must_use]
    pub fn is_true(self, path: &str) -> bool {
        self.bool_at(path) == Some(true)
    }

    /// Whether the field at a key or JSON pointer is set to `false`. An absent field is not.
    #[must_use]
    pub fn is_false(self, path: &str) -> bool {
        self.bool_at(path) == Some(false)
    }

    #[inline(always)]
    fn lookup(self, path: &str) -> Option<Self> {
        match path.as_bytes().first() {
            None | Some(b'/') => self.at(path),
            Some(_) => self.get(path),
        }
    }
}
