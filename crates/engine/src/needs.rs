//! `needs:` of a rule: the keys and kinds without which it finds nothing, so that the engine can skip it.

use seaworthy_model::Object;
use seaworthy_yaml::{KeyHash, KeySet};

use super::kinds::Kinds;

/// Alternatives, of which at least one must occur. An empty list needs nothing.
#[derive(Debug)]
pub(super) struct Needs {
    keys: Vec<KeyHash>,
    kinds: Option<Kinds>,
}

impl Needs {
    /// Reads the entries. `group/Kind` and `group/*` are kinds, and everything else is a key.
    pub(super) fn new(entries: &[String]) -> Result<Self, String> {
        let is_kind = |entry: &String| {
            let (_, name) = entry.split_once('/').unwrap_or_default();
            name == "*" || name.starts_with(char::is_uppercase)
        };
        let (kinds, keys): (Vec<_>, Vec<_>) = entries.iter().cloned().partition(is_kind);
        Ok(Self {
            keys: keys.iter().map(|key| KeyHash::of(key.as_bytes())).collect(),
            kinds: Some(Kinds::new(&kinds)?).filter(|_| !kinds.is_empty()),
        })
    }

    /// Whether a need might be met, given the keys of the text and one object of each kind in the set.
    #[inline]
    pub(super) fn might_be_met(&self, keys: &KeySet, objects: &[&Object]) -> bool {
        self.keys.iter().any(|key| keys.might_contain(*key))
            || match &self.kinds {
                Some(kinds) => objects.iter().any(|object| kinds.hold(Some(object))),
                None => self.keys.is_empty(),
            }
    }
}
