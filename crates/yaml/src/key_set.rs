//! Filters for the keys of a tree and of each mapping. Most lookups by rules are for absent keys.

/// A Bloom filter: no false negatives, and few false positives.
#[derive(Debug, Default)]
pub struct KeySet([u64; WORDS]);

/// 2,048 bits: a manifest has some dozen different keys, a large rendered chart some hundred.
const WORDS: usize = 32;

/// The bits of a key's flags that store its tag.
pub(super) const TAG: u16 = 0xFE00;

impl KeySet {
    /// Whether the key might be there. `false` is certain.
    #[must_use]
    pub fn might_contain(&self, key: KeyHash) -> bool {
        self.0[usize::from(key.0 >> 6) % WORDS] >> (key.0 & 63) & 1 != 0
    }

    /// Adds all keys of another set.
    pub fn add_all(&mut self, other: &Self) {
        for (own, other) in self.0.iter_mut().zip(other.0) {
            *own |= other;
        }
    }

    /// Adds a key, and returns whether it might be a repeat.
    #[inline(always)]
    pub(super) fn insert(&mut self, key: KeyHash) -> bool {
        let Some(word) = self.0.get_mut(usize::from(key.0 >> 6) % WORDS) else {
            return true;
        };
        let before = *word;
        *word |= 1 << (key.0 & 63);
        before == *word
    }
}

/// Sixteen bits of the length and three bytes of a key: little enough for the compiler to do it once for a key that it knows.
#[derive(Clone, Copy, Debug)]
pub struct KeyHash(u16);

impl KeyHash {
    /// Hashes a key.
    #[must_use]
    #[inline(always)]
    pub fn of(key: &[u8]) -> Self {
        let byte = |at: usize| u32::from(key.get(at).copied().unwrap_or_default());
        let length = key.len();
        let mixed = (length as u32) << 24
            ^ byte(0) << 16
            ^ byte(length / 2) << 8
            ^ byte(length.wrapping_sub(1));
        Self((mixed.wrapping_mul(0x9E37_79B9) >> 16) as u16)
    }

    /// One of 32 bits: a mapping has few keys.
    #[inline(always)]
    pub(super) fn bit(self) -> u32 {
        1 << (self.0 & 31)
    }

    /// The part of the hash that a key stores in its flags.
    #[inline(always)]
    pub(super) fn tag(self) -> u16 {
        self.0 & TAG
    }
}

/// The same as `==`, but without a call of `memcmp`, which costs more than comparing a short key.
#[must_use]
#[inline(always)]
pub fn is_same_key(one: &[u8], other: &[u8]) -> bool {
    #[inline(always)]
    fn same_ends<const N: usize>(one: &[u8], other: &[u8]) -> bool {
        one.first_chunk::<N>() == other.first_chunk() && one.last_chunk::<N>() == other.last_chunk()
    }
    one.len() == other.len()
        && match one.len() {
            4..8 => same_ends::<4>(one, other),
            8..16 => same_ends::<8>(one, other),
            16..32 => same_ends::<16>(one, other),
            2..4 => same_ends::<2>(one, other),
            _ => one == other,
        }
}

#[cfg(test)]
mod tests {
    use super::{KeyHash, KeySet, is_same_key};

    #[test]
    fn keys_are_compared_in_every_byte() {
        for length in 1..40 {
            let key = vec![b'a'; length];
            assert!(is_same_key(&key, &key) && !is_same_key(&key, &key[1..]));
            for at in 0..length {
                let mut other = key.clone();
                other[at] = b'b';
                assert!(!is_same_key(&key, &other), "byte {at} of {length}");
            }
        }
    }

    #[test]
    fn no_false_negatives_and_few_false_positives() {
        let written = "apiVersion kind metadata name namespace labels spec replicas selector template containers image ports";
        let asked = "hostNetwork hostPID initContainers volumes securityContext runAsUser emptyDir livenessProbe affinity";
        let hashes = |keys: &'static str| keys.split(' ').map(|key| KeyHash::of(key.as_bytes()));
        let mapping = hashes(written)
            .take(4)
            .fold(0, |bits, key| bits | key.bit());
        assert!(
            hashes(written)
                .filter(|key| mapping & key.bit() != 0)
                .count()
                < 7
        );
        let mut keys = KeySet::default();
        for key in hashes(written) {
            keys.insert(key);
        }
        assert!(hashes(written).all(|key| keys.insert(key)));
        assert!(hashes(asked).filter(|key| keys.insert(*key)).count() < 2);
    }
}
