//! Looks up names in a sorted table through a hash index that `build.rs` generates.

/// Returns the first row with this name. `schemas/places.rs` generates the index; `is_at` tests whether a row has the name.
#[inline]
pub(super) fn first(places: &[u16], name: &str, is_at: impl Fn(usize) -> bool) -> Option<usize> {
    let mask = places.len().checked_sub(1)?;
    let mut at = hash(name);
    loop {
        let row = usize::from(*places.get(at & mask)?).checked_sub(1)?;
        if is_at(row) {
            return Some(row);
        }
        at += 1;
    }
}

/// Hashes the length and four bytes, which is enough to distinguish field names.
#[inline]
pub(crate) fn hash(name: &str) -> usize {
    let bytes = name.as_bytes();
    let byte = |at: usize| u32::from(bytes.get(at).copied().unwrap_or_default());
    let length = bytes.len();
    let mixed = byte(0) << 24
        ^ byte(length / 2) << 16
        ^ byte(length.wrapping_sub(1)) << 8
        ^ byte(length / 4)
        ^ (length as u32) << 20;
    (mixed.wrapping_mul(0x9E37_79B9) >> 16) as usize
}
