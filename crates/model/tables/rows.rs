//! Writes the rows of a table as Rust.

/// Returns the source of a `pub(super)` constant list. `of` is the row type.
pub(crate) fn list(name: &str, of: &str, rows: &[String]) -> String {
    let rows = rows.join(",\n");
    format!("pub(super) const {name}: &[{of}] = &[\n{rows}\n];\n")
}

/// Converts a name to an enum variant: `node-local` becomes `NodeLocal`.
pub(crate) fn variant(name: &str) -> String {
    let words = name.split('-').map(|word| {
        let mut letters = word.chars();
        let first = letters.next().map(|first| first.to_ascii_uppercase());
        first.into_iter().chain(letters).collect::<String>()
    });
    words.collect()
}

/// Converts `group/Kind` to a tuple.
///
/// # Errors
/// If the name has another format.
pub(crate) fn kind(name: &str) -> Result<String, String> {
    match name.split_once('/') {
        Some((group, kind)) => Ok(format!("({group:?}, {kind:?})")),
        None => Err(format!("invalid kind `{name}`; expected `group/Kind`")),
    }
}
