//! Finds names in the text of other objects.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_model::ObjectSet;

/// The objects that mention each name in a reference, argument or embedded file.
pub(super) struct Mentions<'n> {
    /// The first two objects, by name.
    by_name: FxHashMap<&'n str, [Option<usize>; 2]>,
}

impl<'n> Mentions<'n> {
    /// Looks for all the names in one pass.
    pub(super) fn of(set: &ObjectSet, names: &FxHashSet<&'n str>) -> Self {
        let prefixes = PrefixFilter::of(names);
        let mut by_name: FxHashMap<_, [Option<usize>; 2]> = FxHashMap::default();
        for (index, object) in set.indexed() {
            let mut is_own = true;
            let words = split_words(object.root.raw()).filter(|word| prefixes.has(word));
            let words = words.filter_map(|word| str::from_utf8(word).ok());
            for name in words.filter_map(|word| named(word, names)) {
                // The first occurrence is the object's own name.
                if name == object.name && std::mem::take(&mut is_own) {
                    continue;
                }
                let [first, second] = by_name.entry(name).or_default();
                if first.is_none() {
                    *first = Some(index);
                } else if *first != Some(index) {
                    *second = Some(index);
                }
            }
        }
        Self { by_name }
    }

    /// Whether an object other than the one at this index mentions the name.
    pub(super) fn are_elsewhere(&self, name: &str, index: usize) -> bool {
        let found = self.by_name.get(name).into_iter().flatten().flatten();
        found.copied().any(|other| other != index)
    }
}

/// Matches a word against the names, also before a dot, as in `settings.yaml` and `api.shop.svc`.
fn named<'n>(word: &str, names: &FxHashSet<&'n str>) -> Option<&'n str> {
    let name = names.get(word);
    let name = name.or_else(|| {
        let (host, _) = word.split_once('.')?;
        names
            .get(word.trim_end_matches('.'))
            .or_else(|| names.get(host))
    });
    name.copied()
}

/// The two-character prefixes of the names, to reject most words quickly.
struct PrefixFilter(Vec<bool>);

impl PrefixFilter {
    fn of(names: &FxHashSet<&str>) -> Self {
        let mut known = vec![false; 1 << 16];
        for place in names.iter().filter_map(|name| Self::place(name.as_bytes())) {
            known[place] = true;
        }
        Self(known)
    }

    fn has(&self, word: &[u8]) -> bool {
        Self::place(word).is_some_and(|place| self.0[place])
    }

    /// A one-character name can end at a dot.
    fn place(word: &[u8]) -> Option<usize> {
        let second = word.get(1).filter(|byte| **byte != b'.').unwrap_or(&0);
        Some(usize::from(u16::from_be_bytes([*word.first()?, *second])))
    }
}

/// Splits text at characters that are invalid in names.
fn split_words(text: &str) -> impl Iterator<Item = &[u8]> {
    text.as_bytes().split(|byte| !IN_NAMES[usize::from(*byte)])
}

/// The bytes that are valid in a name.
const IN_NAMES: [bool; 256] = {
    let mut known = [false; 256];
    let mut byte = 0;
    while byte < known.len() {
        known[byte] = matches!(byte as u8, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
        byte += 1;
    }
    known
};
