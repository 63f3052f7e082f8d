//! `seaworthy import`: converts the configurations of other linters.

use std::path::{Path, PathBuf};

use seaworthy_project::source::{self, CONFIGURATION};
use seaworthy_rules::embedded;

use super::{CLEAN, Error, fail, print_text, terminal};
use crate::config::ImportOptions;
use crate::import::Imported;

/// The default configuration files of other linters.
pub(super) const OTHERS: [&str; 11] = [
    ".kube-linter.yaml",
    ".kube-linter.yml",
    ".checkov.yaml",
    ".checkov.yml",
    "polaris.yaml",
    ".polaris.yaml",
    "polaris.yml",
    ".trivyignore",
    ".trivyignore.yaml",
    ".trivyignore.yml",
    "kubescape-exceptions.json",
];

/// Prints or writes the converted configuration, and lists the settings that it could not convert.
pub fn import(importing: &ImportOptions) -> Result<u8, Error> {
    let mut files = importing.files.clone();
    if files.is_empty() && importing.kubeconform.is_none() {
        files = find_configurations(Path::new(""));
    }
    if files.is_empty() && importing.kubeconform.is_none() {
        let names = OTHERS.map(|name| format!("`{name}`")).join(", ");
        return Err(fail(format!(
            "nothing to import: pass a file, or run this in a directory with one of {names}"
        )));
    }
    let rules = embedded::all().map_err(fail)?;
    let mut imported = Imported::default();
    for file in &files {
        let text = source::confine_link(file).and_then(|()| source::read_file(file));
        let name = source::shown(file);
        let text = text.map_err(|error| fail(format!("`{name}` {error}")))?;
        imported.add(&name, &text, &rules).map_err(fail)?;
    }
    if let Some(flags) = &importing.kubeconform {
        imported.add_kubeconform(flags);
    }
    let code = if importing.write {
        write(&imported.to_string()).map_err(fail)?;
        CLEAN
    } else {
        print_text(&imported.to_string())?
    };
    for left in &imported.left {
        terminal::print_stderr(format_args!("not converted: {left}"));
    }
    Ok(code)
}

/// The configurations of other linters in a directory.
pub(super) fn find_configurations(directory: &Path) -> Vec<PathBuf> {
    let files = OTHERS.iter().map(|name| directory.join(name));
    files.filter(|file| file.is_file()).collect()
}

/// Writes a new `seaworthy.yaml` into the current directory.
pub(super) fn write(text: &str) -> Result<(), String> {
    if let Some(there) = CONFIGURATION
        .iter()
        .find(|name| Path::new(name).symlink_metadata().is_ok())
    {
        return Err(format!(
            "`{there}` already exists; remove it first to create a new one"
        ));
    }
    let [file, _] = CONFIGURATION;
    std::fs::write(file, text).map_err(|error| format!("cannot write `{file}`: {error}"))?;
    terminal::print_stderr(format_args!("created `{file}`"));
    Ok(())
}
