//! Reads a field in one step.
//!
//! A `path` is a key (`"ports"`), or a JSON pointer if it is empty or starts with a slash (`"/spec/ports"`). For a key that
//! comes from the input, use [`Node::get`].

use std::borrow::Cow;

use super::Node;

impl<'t> Node<'t> {
    /// The items of the list at a key or JSON pointer; none if there is no such list.
    #[inline]
    pub fn items_at(self, path: &str) -> impl Iterator<Item = Self> + Clone + use<'t> {
        self.lookup(path).into_iter().flat_map(Self::items)
    }

    /// The entries of the mapping at a key or JSON pointer; none if there is no such mapping.
    #[inline]
    pub fn entries_at(self, path: &str) -> impl Iterator<Item = Self> + use<'t> {
        self.lookup(path).into_iter().flat_map(Self::entries)
    }

    /// The text at a key or JSON pointer.
    #[must_use]
    #[inline]
    pub fn text_at(self, path: &str) -> Option<Cow<'t, str>> {
        self.lookup(path).map(Self::text)
    }

    /// Whether the field at a key or JSON pointer has this text.
    #[must_use]
    #[inline]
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
