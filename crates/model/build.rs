//! Converts the facts about products in `tables/` to Rust.

mod tables {
    pub(crate) mod charts;
    pub(crate) mod operators;
    pub(crate) mod provisioners;
    pub(crate) mod roles;
    mod rows;
}

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=tables");
    convert("charts", tables::charts::rust)?;
    convert("operators", tables::operators::rust)?;
    convert("provisioners", tables::provisioners::rust)?;
    convert("roles", tables::roles::rust)
}

/// Writes `<name>.rs` from `tables/<name>.yaml`.
fn convert(name: &str, rust: fn(&str) -> Result<String, String>) -> Result<(), Box<dyn Error>> {
    let rust = rust(&fs::read_to_string(format!("tables/{name}.yaml"))?)?;
    let out = PathBuf::from(env::var("OUT_DIR")?);
    Ok(fs::write(out.join(name).with_extension("rs"), rust)?)
}
