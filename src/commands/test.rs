//! `seaworthy test`: tests rules against their examples.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use seaworthy_engine::{CustomRule, Rule};
use seaworthy_project::source::yaml_files;
use seaworthy_report::counted;

use super::rulebook::{clashes, configuration, custom_rules, own_rule};
use super::{CLEAN, Error, FOUND, fail, print_text};
use crate::config::{ConfigError, RuleSource};
use crate::lint::run_example;

/// Tests the rules at these paths. Without paths, it tests all custom rules.
pub fn test(paths: &[PathBuf], source: &RuleSource) -> Result<u8, Error> {
    let rules = if paths.is_empty() {
        custom_rules(&configuration(source)?, &source.directories)?
    } else {
        rules_at(paths)?
    };
    if rules.is_empty() {
        let where_from =
            "pass files or directories, or set `custom-rules: [DIR]` in seaworthy.yaml";
        return Err(fail(format_args!("no rule was found: {where_from}")));
    }
    let (mut out, mut tally) = (String::new(), ExampleCounts::default());
    for own in &rules {
        let rule = seaworthy_rules::rule(own.entry());
        try_rule(own, &rule.map_err(fail)?, &mut out, &mut tally);
    }
    let ExampleCounts { tried, wrong } = tally;
    let verdict = match wrong {
        0 => "all passed".to_owned(),
        1 => "1 failed".to_owned(),
        _ => format!("{wrong} failed"),
    };
    let rules = counted(rules.len(), "rule");
    let _ = writeln!(out, "{rules}, {}: {verdict}", counted(tried, "example"));
    print_text(&out)?;
    Ok(if wrong == 0 { CLEAN } else { FOUND })
}

/// The rules in these files and directories.
fn rules_at(paths: &[PathBuf]) -> Result<Vec<CustomRule>, Error> {
    let (mut rules, mut problems) = (Vec::new(), Vec::new());
    for path in paths {
        let (directory, files) = if path.is_file() {
            let directory = path.parent().unwrap_or(Path::new(""));
            (directory, vec![path.clone()])
        } else {
            (path.as_path(), yaml_files(path).map_err(fail)?)
        };
        for file in files {
            match own_rule(directory, &file, true)? {
                Ok(rule) => rules.push(rule),
                Err(problem) => problems.push(*problem),
            }
        }
    }
    problems.extend(clashes(&rules).map_err(fail)?);
    if problems.is_empty() {
        Ok(rules)
    } else {
        Err(ConfigError::Wrong(problems).into())
    }
}

/// The numbers of tested and failed examples.
#[derive(Default)]
struct ExampleCounts {
    tried: usize,
    wrong: usize,
}

fn try_rule(own: &CustomRule, rule: &Rule, out: &mut String, tally: &mut ExampleCounts) {
    let path = &own.path;
    if rule.is_beyond_plan() && !own.replaces_built_in {
        let why = "this rule uses JSON Schema keywords that make it slower than other rules";
        let _ = writeln!(out, "{path}: note: {why}");
    }
    let examples = &own.file.examples;
    for (kind, examples) in [("bad", &examples.bad), ("good", &examples.good)] {
        if examples.is_empty() {
            tally.wrong += 1;
            let _ = writeln!(out, "{path}: there is no {kind} example\n");
        }
        for (n, example) in (1..).zip(examples) {
            tally.tried += 1;
            if let Err(why) = run_example(rule, kind == "bad", example) {
                tally.wrong += 1;
                let line = own.line_of(&format!("/examples/{kind}/{}", n - 1));
                let _ = writeln!(out, "{path}:{line}: {kind} example {n} failed\n{why}");
            }
        }
    }
}
