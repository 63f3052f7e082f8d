//! A hash index of objects.

use std::hash::{BuildHasher, Hash};

use rustc_hash::FxBuildHasher;

/// Object indexes, sorted by the hash of key and namespace. Results are only candidates, which the caller must compare.
#[derive(Debug, Default)]
pub(super) struct HashIndex {
    entries: Vec<HashedIndex>,
}

/// A hash and an object index.
type HashedIndex = (u64, u32);

/// The object indexes for one key.
pub(super) type Found<'i> = std::iter::Map<
    std::iter::Flatten<std::array::IntoIter<&'i [HashedIndex], 2>>,
    fn(&'i HashedIndex) -> usize,
>;

/// The namespace part of a hash. Each entry is stored under its own namespace or none, and again under all.
#[derive(Hash)]
enum NamespaceKey<'n> {
    Own(&'n str),
    Unnamed,
    All,
}

impl HashIndex {
    /// Indexes each entry by namespace and key.
    pub(super) fn new<'n, K: Hash>(
        entries: impl Iterator<Item = (usize, Option<&'n str>, K)>,
    ) -> Self {
        let mut filed = Vec::new();
        for (index, namespace, key) in entries {
            let own = namespace.map_or(NamespaceKey::Unnamed, NamespaceKey::Own);
            filed.push((hash(&own, &key), index as u32));
            filed.push((hash(&NamespaceKey::All, &key), index as u32));
        }
        filed.sort_unstable();
        filed.dedup();
        filed.shrink_to_fit();
        Self { entries: filed }
    }

    /// Returns the candidates for a key that are visible from the namespace.
    pub(super) fn find(&self, namespace: Option<&str>, key: impl Hash) -> Found<'_> {
        let ranges = self.ranges(namespace, &key).into_iter();
        ranges.flatten().map(|(_, index)| *index as usize)
    }

    /// Returns the number of candidates for a key.
    pub(super) fn count(&self, namespace: Option<&str>, key: impl Hash) -> usize {
        let ranges = self.ranges(namespace, &key).into_iter();
        ranges.map(<[HashedIndex]>::len).sum()
    }

    fn ranges(&self, namespace: Option<&str>, key: &impl Hash) -> [&[HashedIndex]; 2] {
        match namespace {
            Some(name) => [
                self.under(hash(&NamespaceKey::Own(name), key)),
                self.under(hash(&NamespaceKey::Unnamed, key)),
            ],
            None => [self.under(hash(&NamespaceKey::All, key)), &[]],
        }
    }

    fn under(&self, hash: u64) -> &[HashedIndex] {
        let start = self.entries.partition_point(|(other, _)| *other < hash);
        let rest = &self.entries[start..];
        let end = rest.partition_point(|(other, _)| *other == hash);
        &rest[..end]
    }
}

fn hash(shelf: &NamespaceKey<'_>, key: &impl Hash) -> u64 {
    FxBuildHasher.hash_one((shelf, key))
}
