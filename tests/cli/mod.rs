//! End-to-end tests of the command line: arguments, output and exit codes.

mod baseline;
mod budget;
mod chart_changes;
mod custom_rules;
mod diff;
mod enforce;
mod fair_change;
mod formats;
mod hook;
mod import;
mod input;
mod nested;
mod overrides;
mod pages;
mod project;
mod purposes;
mod rendering;
mod routes;
mod same_answer;
mod schemas;
mod secrets;
mod selection;
mod sets;
mod since;
mod suppression;
mod untrusted;
mod verdict;
mod versions;

use std::fs;
use std::path::Path;

use seaworthy_testing::shell::{Ran, Typed, typed};
use tempfile::TempDir;

/// A ConfigMap without findings.
const SOUND: &str =
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {currency: EUR}\n";

/// Creates a temporary directory with these files.
fn folder(files: &[(&str, &str)]) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap_or(Path::new("."))).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

/// `seaworthy`, in the project's directory.
fn seaworthy() -> Typed {
    typed(env!("CARGO_BIN_EXE_seaworthy"))
}
