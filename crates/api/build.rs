//! Converts the data in `schemas/` and `tables/` to Rust, so that a run does not parse it.

#[expect(dead_code, reason = "only the hash is used here")]
#[path = "src/name_index.rs"]
mod name_index;
mod schemas {
    pub(crate) mod compact;
    pub(crate) mod constraints;
    pub(crate) mod operators;
    mod places;
}
mod tables {
    pub(crate) mod kubernetes_releases;
    pub(crate) mod lifecycle;
}

use std::collections::BTreeMap;
use std::error::Error;
use std::fs::read_to_string;
use std::path::PathBuf;
use std::{env, fs};

use schemas::{compact, constraints, operators};
use tables::{kubernetes_releases, lifecycle};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=schemas");
    println!("cargo::rerun-if-changed=tables");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let releases = read_to_string("tables/kubernetes-releases.yaml")?;
    for (name, rust) in [
        ("versions.rs", kubernetes_releases::rust(&releases)),
        (
            "lifecycle.rs",
            lifecycle::rust(&read_to_string("tables/api-versions.yaml")?),
        ),
        (
            "gates.rs",
            compact::gates(&read_to_string("schemas/gates.txt")?),
        ),
        (
            "schema.rs",
            compact::rust(&read_to_string("schemas/kubernetes.txt")?),
        ),
        (
            "constraints.rs",
            constraints::rust(&read_files("schemas/constraints")?),
        ),
        (
            "operator_schemas.rs",
            operators::rust(&read_files("schemas/operators")?),
        ),
    ] {
        fs::write(out.join(name), rust?)?;
    }
    Ok(())
}

/// The text of each file in a directory, by file name.
fn read_files(directory: &str) -> Result<BTreeMap<String, String>, Box<dyn Error>> {
    let mut files = BTreeMap::new();
    for file in fs::read_dir(directory)? {
        let path = file?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        files.insert(name.into_owned(), read_to_string(&path)?);
    }
    Ok(files)
}
