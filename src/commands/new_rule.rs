//! `seaworthy rules new`: creates a custom rule.

use std::fs::{self, OpenOptions};
use std::io::Write as _;
use std::path::{Path, PathBuf};

use seaworthy_engine::CustomRule;
use seaworthy_project::source::shown;
use seaworthy_report::schema_comment;

use super::rulebook::{clashes, configuration};
use super::terminal::print_stderr;
use super::{CLEAN, Error, fail};
use crate::config::RuleSource;

/// A complete rule whose examples pass.
const SKELETON: &str = include_str!("new_rule.yaml");

/// Creates the rule in the first directory of `--rules` or `custom-rules`.
pub fn new_rule(id: &str, source: &RuleSource) -> Result<u8, Error> {
    let configuration = configuration(source)?;
    let named = source.directories.first().cloned();
    let configured = || configuration.rule_directories().into_iter().next();
    let Some(directory) = named.clone().or_else(configured) else {
        let way = "pass `--rules DIR`, or set `custom-rules: [DIR]` in seaworthy.yaml";
        return Err(fail(format_args!(
            "no directory for custom rules is set: {way}"
        )));
    };
    let file = directory.join(format!("{id}.yaml"));
    let path = shown(&file);
    let rule = CustomRule::read(&path, &format!("{id}.yaml"), SKELETON.to_owned());
    let rule = rule.map_err(|problem| fail(describe(&problem)))?;
    if let Some(problem) = clashes(&[rule]).map_err(fail)?.first() {
        return Err(fail(describe(problem)));
    }
    write(&directory, &file)
        .map_err(|error| fail(format_args!("cannot write `{path}`: {error}")))?;
    print_stderr(format_args!(
        "created `{path}`; run `seaworthy test {path}` to test its examples"
    ));
    let is_known = configuration.rule_directories().contains(&directory);
    if !is_known {
        let directory = shown(&directory);
        print_stderr(format_args!(
            "to enable it, set `custom-rules: [{directory}]` in seaworthy.yaml or pass `--rules {directory}`"
        ));
    }
    Ok(CLEAN)
}

/// Writes the file, unless it already exists.
fn write(directory: &Path, file: &PathBuf) -> std::io::Result<()> {
    fs::create_dir_all(directory)?;
    let mut file = OpenOptions::new().write(true).create_new(true).open(file)?;
    write!(file, "{}{SKELETON}", schema_comment("seaworthy-rule"))
}

fn describe(problem: &seaworthy_base::finding::Problem) -> String {
    match &problem.help {
        Some(help) => format!("{}; {help}", problem.message),
        None => problem.message.clone(),
    }
}
