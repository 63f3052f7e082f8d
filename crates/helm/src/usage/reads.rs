//! The tree of the keys that templates can read.

use std::collections::BTreeMap;
use std::ops::{Index, IndexMut};

use rustc_hash::FxHashSet;

use crate::FileSpan;

pub(super) type KeyId = usize;

/// The values of the root chart.
pub(super) const ROOT: KeyId = 0;
/// `global`, which all charts share.
pub(super) const GLOBAL: KeyId = 1;
/// The name for a computed key, and for the items of a list.
pub(super) const ANY: &str = "*";
/// Upper limit for the size of the tree. Beyond it, everything counts as read.
const MAX_KEYS: usize = 100_000;

#[derive(Clone, Debug)]
pub(crate) struct ValueReads {
    keys: Vec<ReadKey>,
    /// The values of each chart and subchart.
    pub(super) charts: Vec<KeyId>,
    /// If a helper looks up paths such as `"auth.password"`: the words in the strings of all templates.
    pub(super) path_words: FxHashSet<Box<str>>,
    /// Whether values can come from elsewhere than `values.yaml`, through `import-values` or a merge into `.Values`.
    pub(super) has_other_defaults: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ReadKey {
    pub children: BTreeMap<Box<str>, KeyId>,
    /// Whether it is used with everything below it, as by `toYaml`.
    pub is_whole: bool,
    /// Whether a template allows for its absence.
    pub is_tested: bool,
    pub first_use: Option<FileSpan>,
    /// The texts that a template compares it with.
    pub choices: Vec<Box<str>>,
    /// If a template loops over it: the most variables that such a loop has.
    pub loop_variables: Option<usize>,
}

impl ValueReads {
    pub(super) fn new() -> Self {
        Self {
            keys: vec![ReadKey::default(); 2],
            charts: Vec::new(),
            path_words: FxHashSet::default(),
            has_other_defaults: false,
        }
    }

    pub(super) fn child(&mut self, parent: KeyId, name: &str) -> KeyId {
        if let Some(&known) = self[parent].children.get(name) {
            return known;
        }
        let new = self.keys.len();
        if new == MAX_KEYS || name.len() > 500 {
            self[parent].is_whole = true;
            return parent;
        }
        self.keys.push(ReadKey::default());
        self[parent].children.insert(name.into(), new);
        new
    }

    /// Marks everything at and below a dotted path as read.
    pub(super) fn add_whole(&mut self, parent: KeyId, path: &str) {
        let key = path
            .split('.')
            .filter(|name| !name.is_empty())
            .fold(parent, |key, name| self.child(key, name));
        self[key].is_whole = true;
    }

    /// Marks each `.Values.a.b` in a text that any of the charts might pass to `tpl`.
    pub(super) fn add_mentions(&mut self, text: &str) {
        for path in mentions(text) {
            for index in 0..self.charts.len() {
                self.add_whole(self.charts[index], path);
            }
        }
    }
}

impl Index<KeyId> for ValueReads {
    type Output = ReadKey;

    fn index(&self, key: KeyId) -> &ReadKey {
        &self.keys[key]
    }
}

impl IndexMut<KeyId> for ValueReads {
    fn index_mut(&mut self, key: KeyId) -> &mut ReadKey {
        &mut self.keys[key]
    }
}

/// The `.a.b` of each `.Values.a.b` in a text.
pub(super) fn mentions(text: &str) -> impl Iterator<Item = &str> {
    text.split(".Values").skip(1).filter_map(|rest| {
        rest.split(|letter: char| !letter.is_alphanumeric() && !"._".contains(letter))
            .next()
    })
}
