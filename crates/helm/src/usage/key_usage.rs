//! How the templates use one key, in any branch.

use rustc_hash::FxHashSet;

use super::reads::{ANY, KeyId, ROOT, ValueReads};
use crate::template::WrittenValue;
use crate::{Chart, KeyStep};

/// How the templates of a chart use a key of the values.
#[derive(Clone, Copy, Debug)]
pub struct KeyUsage<'c> {
    reads: &'c ValueReads,
    key: KeyId,
}

impl Chart {
    /// How the templates use the key at a path. `None` if they reach it only in ways that cannot be followed without rendering.
    #[must_use]
    pub fn usage_of(&self, path: &[KeyStep]) -> Option<KeyUsage<'_>> {
        let root = KeyUsage {
            reads: self.reads(),
            key: ROOT,
        };
        path.iter().try_fold(root, |usage, step| match step {
            KeyStep::Name(name) => usage.child(name).or_else(|| usage.child(ANY)),
            KeyStep::Item(_) => usage.child(ANY),
        })
    }

    /// Whether the chart offers the key at a path to its users. A key that a template reads by mistake is not offered.
    #[must_use]
    pub fn offers(&self, path: &[KeyStep]) -> bool {
        let Some(mut written) = self.defaults() else {
            return true;
        };
        for (depth, step) in path.iter().enumerate() {
            let KeyStep::Name(name) = step else {
                return true;
            };
            if let Some(value) = written.get(name) {
                written = value;
                continue;
            }
            let is_left_open = depth > 0 && written.entries().is_empty();
            let is_optional =
                depth + 1 == path.len() && self.usage_of(path).is_some_and(KeyUsage::is_tested);
            return is_left_open
                || is_optional
                || &**name == "global"
                || self.documented_names().contains(&**name);
        }
        true
    }

    /// The first document of `values.yaml`.
    pub(super) fn defaults(&self) -> Option<&WrittenValue> {
        self.root.values.as_ref()?.documents().next()
    }

    /// The keys that are commented out in `values.yaml`, and the strings of the schema.
    pub(super) fn documented_names(&self) -> FxHashSet<&str> {
        let layer = self.root.values.as_ref();
        let text = layer
            .and_then(|layer| self.text_of(layer.path.as_ref()?))
            .unwrap_or_default();
        let comments = text.lines().filter_map(|line| {
            let (key, _) = line.split_once('#')?.1.split_once(':')?;
            Some(key.trim_matches([' ', '#', '-']))
        });
        let schema = self
            .root
            .schema_file
            .map_or("", |file| &self.files[file].text);
        comments.chain(schema.split('"')).collect()
    }
}

impl<'c> KeyUsage<'c> {
    /// Whether a template allows for its absence, as with `if` or `default`.
    #[must_use]
    pub fn is_tested(self) -> bool {
        self.reads[self.key].is_tested
    }

    /// Whether a template uses its content, and does not only test it or read its fields.
    #[must_use]
    pub fn is_used_whole(self) -> bool {
        self.reads[self.key].is_whole
    }

    /// The texts that templates compare it with.
    pub fn choices(self) -> impl Iterator<Item = &'c str> {
        self.reads[self.key].choices.iter().map(|text| &**text)
    }

    /// If a template loops over it: how it uses the items, and whether the loop also takes their keys.
    #[must_use]
    pub fn items(self) -> Option<(Self, bool)> {
        let variables = self.reads[self.key].loop_variables?;
        Some((self.child(ANY)?, variables > 1))
    }

    /// The fields that templates read from it by name.
    pub fn fields(self) -> impl Iterator<Item = (&'c str, Self)> {
        let children = self.reads[self.key].children.iter();
        children
            .filter(|(name, _)| &***name != ANY)
            .map(move |(name, &key)| (&**name, Self { key, ..self }))
    }

    fn child(self, name: &str) -> Option<Self> {
        let key = *self.reads[self.key].children.get(name)?;
        Some(Self { key, ..self })
    }
}
