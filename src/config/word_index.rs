//! Finds the overrides that might match a name or a path, so that thousands of them take linear time.

use aho_corasick::AhoCorasick;
use rustc_hash::FxHashMap;

/// A condition: for each of its patterns, the words that every matching text contains.
pub(super) type RequiredWords<'w> = Vec<Vec<&'w str>>;

/// Entries by a word that a text must contain to match them.
#[derive(Clone, Debug, Default)]
pub(super) struct WordIndex {
    words: Option<AhoCorasick>,
    /// By word.
    entries: Vec<Vec<usize>>,
    /// The entries that have no such word.
    others: Vec<usize>,
}

impl WordIndex {
    /// Indexes each entry by the rarest words of one of its conditions. All conditions of an entry must be true for it to match.
    pub(super) fn new(entries: &[(usize, Vec<RequiredWords<'_>>)]) -> Self {
        let mut counts: FxHashMap<&str, usize> = FxHashMap::default();
        let conditions = entries.iter().flat_map(|(_, conditions)| conditions);
        for word in conditions.flatten().flatten() {
            *counts.entry(word).or_default() += 1;
        }
        let (mut by_word, mut others) = (FxHashMap::<&str, Vec<usize>>::default(), Vec::new());
        for (entry, conditions) in entries {
            let choices = conditions.iter().filter_map(|patterns| {
                let rarest = patterns
                    .iter()
                    .map(|words| words.iter().min_by_key(|word| counts[**word]));
                rarest
                    .collect::<Option<Vec<_>>>()
                    .filter(|words| !words.is_empty())
            });
            match choices.min_by_key(|words| words.iter().map(|word| counts[**word]).max()) {
                Some(words) => words
                    .into_iter()
                    .for_each(|word| by_word.entry(word).or_default().push(*entry)),
                None => others.push(*entry),
            }
        }
        let (words, by_word): (Vec<_>, Vec<_>) = by_word.into_iter().unzip();
        let words = (!words.is_empty())
            .then(|| AhoCorasick::new(words).ok())
            .flatten();
        if words.is_none() {
            others = entries.iter().map(|(entry, _)| *entry).collect();
        }
        Self {
            words,
            entries: by_word,
            others,
        }
    }

    /// Returns the sorted entries that might match one of the texts.
    pub(super) fn candidates(
        &self,
        texts: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Vec<usize> {
        let mut found = self.others.clone();
        if let Some(words) = &self.words {
            let mut contained = Vec::new();
            for text in texts {
                let occurrences = words.find_overlapping_iter(text.as_ref());
                contained.extend(occurrences.map(|word| word.pattern().as_usize()));
            }
            contained.sort_unstable();
            contained.dedup();
            found.extend(contained.iter().flat_map(|&word| &self.entries[word]));
            found.sort();
            found.dedup();
        }
        found
    }
}
