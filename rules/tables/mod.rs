//! Long lists of facts. `build.rs` converts each `<name>.table` to Rust.
//!
//! A table is YAML. It has another extension because `seaworthy test rules` takes every `.yaml` file for a rule.

mod backups;
mod peers;
mod retired;
mod rows;

/// Converts a table. Most are plain rows, and three have a form of their own.
pub(crate) fn rust(name: &str, text: &str) -> Result<String, String> {
    match name {
        "backups" => backups::rust(text),
        "peers" => peers::rust(text),
        "retired" => retired::rust(text),
        _ => rows::table(text).map_err(|error| error.to_string()),
    }
}
