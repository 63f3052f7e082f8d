//! Attributes that mark a test as ignored if this machine lacks what it needs.
//!
//! Rust's test harness cannot skip a test that has started, so the question is asked when the test is compiled. A change of
//! `SEAWORTHY_SHARED` or `PATH` compiles the tests again. After installing something, run them with `--include-ignored`.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use proc_macro::TokenStream;

#[path = "../src/shared_root.rs"]
mod shared_root;

/// `#[needs_shared("corpus")]` ignores a test unless that part of the external test data exists.
#[proc_macro_attribute]
pub fn needs_shared(part: TokenStream, test: TokenStream) -> TokenStream {
    let part = unquoted(&part);
    let exists = shared_root::shared_root(&workspace()).join(&part).exists();
    ignored_unless(
        exists,
        &format!("../shared/{part}"),
        "SEAWORTHY_SHARED",
        test,
    )
}

/// `#[needs_program("git")]` ignores a test unless the program is on the `PATH`.
#[proc_macro_attribute]
pub fn needs_program(name: TokenStream, test: TokenStream) -> TokenStream {
    let name = unquoted(&name);
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    let path = env::var_os("PATH").unwrap_or_default();
    let exists = env::split_paths(&path).any(|directory| directory.join(&file).is_file());
    ignored_unless(exists, &name, "PATH", test)
}

/// `#[needs_success("nvim --clean -es")]` ignores a test unless the command succeeds in the root of the workspace.
#[proc_macro_attribute]
pub fn needs_success(line: TokenStream, test: TokenStream) -> TokenStream {
    let line = unquoted(&line);
    let mut words = line.split(' ');
    let mut command = Command::new(words.next().unwrap_or_default());
    let output = command.args(words).current_dir(workspace()).output();
    let succeeds = output.is_ok_and(|output| output.status.success());
    ignored_unless(succeeds, &format!("`{line}` to succeed"), "PATH", test)
}

/// `#[needs_file_permissions]` ignores a test for root, who can read every file.
#[proc_macro_attribute]
pub fn needs_file_permissions(_: TokenStream, test: TokenStream) -> TokenStream {
    let id = Command::new("id").arg("-u").output();
    let is_root = id.is_ok_and(|id| id.stdout.trim_ascii() == b"0");
    ignored_unless(!is_root, "a user other than root", "USER", test)
}

fn ignored_unless(exists: bool, need: &str, variable: &str, test: TokenStream) -> TokenStream {
    // `option_env!` tells Cargo that the result depends on the variable.
    let mut prefix = format!("const _: Option<&str> = option_env!({variable:?});");
    let written = test.to_string().replace(' ', "");
    assert!(
        written.contains("#[test]"),
        "put this attribute above `#[test]`"
    );
    if !exists && !written.contains("#[ignore") {
        prefix += &format!("#[ignore = {:?}]", format!("needs {need}"));
    }
    let prefix: TokenStream = prefix.parse().expect("the prefix is valid Rust");
    prefix.into_iter().chain(test).collect()
}

fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn unquoted(literal: &TokenStream) -> String {
    literal.to_string().trim_matches('"').to_owned()
}
