//! Pairs a key that no template reads with a read of the same name that no key answers. Together they show a wrong path.

use rustc_hash::FxHashMap;

use super::reads::{GLOBAL, KeyId, ROOT, ValueReads};
use super::{COMMON_KEYS, UnmatchedKey};
use crate::template::WrittenValue;

/// Upper limit for the keys that are visited.
const MAX_VISITS: usize = 20_000;
/// Upper limits for the path of a mapping, and for the undefined reads of one name.
const MAX_PATH: usize = 500;
const MAX_NAMESAKES: usize = 20;

/// Gives each unread key without a suggestion the undefined read that has its name, but more or fewer levels.
pub(super) fn pair_with_undefined(
    reads: &ValueReads,
    defaults: &WrittenValue,
    unread: &mut [UnmatchedKey],
) {
    if reads.has_other_defaults || unread.is_empty() {
        return;
    }
    let undefined = undefined_reads(reads, defaults);
    for key in unread.iter_mut().filter(|key| key.suggestion.is_none()) {
        let name = key.path.rsplit('.').next().unwrap_or_default();
        let prefix = &key.path[..key.path.len() - name.len()];
        let namesakes = undefined.get(name).into_iter().flatten();
        // Components side by side have the same keys, and need not all support them.
        let mut related = namesakes
            .filter(|(other, _)| other.starts_with(prefix) || prefix.starts_with(&**other));
        if let (Some((other, id)), None) = (related.next(), related.next()) {
            key.suggestion = Some(format!("{other}{name}"));
            key.read.clone_from(&reads[*id].first_use);
        }
    }
}

/// The reads that the defaults lack, by their last name, each with the path before it.
fn undefined_reads<'r>(
    reads: &'r ValueReads,
    defaults: &WrittenValue,
) -> FxHashMap<&'r str, Vec<(String, KeyId)>> {
    let mut found: FxHashMap<_, Vec<_>> = FxHashMap::default();
    let (mut pending, mut visits) = (vec![(ROOT, defaults, String::new())], 0);
    while let Some((parent, defined, prefix)) = pending.pop() {
        let entries = defined.entries().iter();
        let defined: FxHashMap<_, _> = entries.map(|entry| (&entry.key, &entry.value)).collect();
        for (name, &id) in &reads[parent].children {
            visits += 1;
            match defined.get(name) {
                _ if visits > MAX_VISITS => return found,
                _ if id == GLOBAL || reads.charts.contains(&id) => {}
                // Users choose the keys of a mapping that is empty by default.
                Some(value)
                    if value.entries().is_empty() || prefix.len() + name.len() > MAX_PATH => {}
                Some(value) => pending.push((id, value, format!("{prefix}{name}."))),
                None if COMMON_KEYS.contains(&&**name) => {}
                None => {
                    let namesakes = found.entry(&**name).or_default();
                    if namesakes.len() < MAX_NAMESAKES {
                        namesakes.push((prefix.clone(), id));
                    }
                }
            }
        }
    }
    found
}
