//! Generates the JSON Schema and the reference tables of the configuration.

use std::fmt::Write;

use serde_json::{Value, json};

use super::cluster::DeclaredCluster;
use super::file::Configuration;
use super::overrides::{Ignore, Override};
use super::read::Keyed;

/// The JSON Schema (draft-07) of `seaworthy.yaml`.
#[must_use]
pub fn schema() -> Value {
    let mut schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "seaworthy.yaml",
        "description": "The configuration of seaworthy",
    });
    if let (Value::Object(whole), Value::Object(keys)) =
        (&mut schema, Configuration::schema_of_keys())
    {
        whole.extend(keys);
    }
    schema
}

/// Every key with its value and what it is for, as tables in Markdown.
#[must_use]
pub fn reference() -> String {
    let file = table::<Configuration>();
    let cluster = table::<DeclaredCluster>();
    let override_ = table::<Override>();
    let ignore = table::<Ignore>();
    format!(
        "{file}\nKeys of an entry in `overrides`:\n\n{override_}\nKeys of an entry in an override's `ignore`:\n\n{ignore}\nKeys of an entry in `clusters`:\n\n{cluster}"
    )
}

fn table<T: Keyed>() -> String {
    let mut table = "| key | value | |\n|---|---|---|\n".to_owned();
    for key in T::keys() {
        let needed = if key.required { " (required)" } else { "" };
        // Writing to a string cannot fail.
        let _ = writeln!(
            table,
            "| `{}` | {}{needed} | {} |",
            key.name, key.noun.one, key.doc
        );
    }
    table
}
