//! Generates the hash index of a sorted table, which `src/name_index.rs` reads.

use crate::name_index::hash;

/// Returns an open-addressing table whose size is a power of two, at most half full. Each slot is 0 or the 1-based number of the
/// first row with a key. Each input row has a key and the name to hash.
///
/// # Errors
/// If a row number does not fit in a slot.
pub(crate) fn rust<'n, K: PartialEq>(
    table: impl IntoIterator<Item = (K, &'n str)>,
) -> Result<String, String> {
    let mut rows: Vec<(&str, u16)> = Vec::new();
    let mut last = None;
    for ((key, name), row) in table.into_iter().zip(1..) {
        let row = u16::try_from(row).map_err(|_| format!("`{name}` is in row {row}"))?;
        if last.as_ref() != Some(&key) {
            rows.push((name, row));
        }
        last = Some(key);
    }
    let mut places = vec![0; (rows.len() * 2).next_power_of_two()];
    let mask = places.len() - 1;
    for (name, row) in rows {
        let mut at = hash(name) & mask;
        while places[at] != 0 {
            at = (at + 1) & mask;
        }
        places[at] = row;
    }
    Ok(format!("&{places:?}"))
}
