//! `--since` and `--diff-base`: the project is linted as it is and as it was, and what is new is reported.

use std::collections::{HashMap, HashSet};
use std::env;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::check::write;
use super::run::Run;
use super::{CLEAN, Error, fail, terminal};
use crate::config::{self, Options};
use crate::finding::{Confidence, Finding, Report, RuleInfo, Severity};
use crate::lint::Linter;
use crate::report::View;
use crate::source::{self, Discovery, Excludes, GitSnapshot, Since};

/// Set by pre-commit and prek while they run hooks: what is not staged is out of the way, files that git does not know are not.
const HOOK: &str = "PRE_COMMIT";

/// Whether pre-commit or prek started this run.
pub(super) fn is_hook() -> bool {
    env::var_os(HOOK).is_some_and(|value| value == "1")
}

/// The project as it was, if it is to be compared.
pub(super) fn past(options: &Options) -> Result<Option<Arc<GitSnapshot>>, Error> {
    let past = options
        .since
        .as_ref()
        .map(|since| GitSnapshot::open(since, &options.paths));
    Ok(past.transpose().map_err(fail)?.map(Arc::new))
}

/// What there is to read. In a hook, files that will not be committed are left out: nothing can rest on them.
pub(super) fn discover(
    options: &Options,
    projects: &[PathBuf],
    excludes: &Excludes,
    past: Option<&GitSnapshot>,
) -> Result<Discovery, Error> {
    let (paths, stdin) = (&options.paths, options.stdin_filename.as_deref());
    let discovery = match past.filter(|_| is_hook()) {
        Some(past) => source::discover_tracked(projects, paths, excludes, past, &options.buffers),
        None => source::discover_in(
            projects,
            paths,
            excludes,
            stdin.map(Path::new),
            &options.buffers,
        ),
    };
    discovery.map_err(fail)
}

/// Ends a run in which there is nothing to compare: the reports that are asked for are there, and empty.
pub(super) fn unchanged(options: &Options, linter: &Linter<'_>, view: &View) -> Result<u8, Error> {
    let quiet = View {
        quiet: true,
        ..view.clone()
    };
    for output in &options.outputs {
        write(output, &linter.nothing(), &quiet).map_err(fail)?;
    }
    if !options.quiet {
        terminal::say(format_args!(
            "no manifest has changed since {}",
            name(options)
        ));
    }
    Ok(CLEAN)
}

/// Takes out of a report what was found in the project as it was.
pub(super) fn keep_new(
    report: &mut Report,
    options: &Options,
    linter: &Linter<'_>,
    run: &Run,
    past: &Arc<GitSnapshot>,
) -> Result<(), Error> {
    let Run {
        projects, excludes, ..
    } = run;
    let discovery = source::discover_past(projects, &options.paths, excludes, past);
    let discovery = discovery.map_err(fail)?;
    let before = linter.lint(&discovery, &|_| ());
    if let Some(trouble) = past.trouble() {
        return Err(fail(trouble));
    }
    let count = config::keep_new(report, &before);
    judge_broken(report, &before, past, linter);
    if count > 0 && !options.quiet {
        let findings = if count == 1 { "finding" } else { "findings" };
        terminal::say(format_args!(
            "{count} {findings} already existed at {}",
            name(options)
        ));
    }
    Ok(())
}

/// Takes the doubt from what a change has broken elsewhere. What names something that is in none of the files may find it in the cluster; what
/// found it here before, and has not changed, finds it no more.
fn judge_broken(report: &mut Report, before: &Report, past: &GitSnapshot, linter: &Linter<'_>) {
    let key = |finding: &Finding| {
        let Finding { rule, pointer, .. } = finding;
        (rule.clone(), finding.object.clone(), pointer.clone())
    };
    let old: HashSet<_> = before.findings.iter().map(key).collect();
    let severities: HashMap<_, _> = report
        .rules
        .iter()
        .map(|rule| (&rule.id, severity_when_broken(rule, linter)))
        .collect();
    let in_doubt = report.findings.iter_mut().filter(|finding| {
        let is_reference =
            finding.rule.ends_with("-not-found") && finding.severity > Severity::Info;
        finding.suppressed.is_none() && (is_reference || finding.confidence != Confidence::Certain)
    });
    for finding in in_doubt {
        let place = &finding.place;
        let is_old = old.contains(&key(finding));
        if !is_old && past.had_document(&place.path, place.start.byte) {
            let severity = severities.get(&finding.rule);
            finding.severity = severity.copied().unwrap_or(finding.severity);
            finding.confidence = Confidence::Certain;
        }
    }
}

/// What the project is compared with, as people call it.
fn name(options: &Options) -> String {
    match &options.since {
        Some(Since::Revision(word)) => format!("`{word}`"),
        Some(Since::MergeBase(word)) => format!("the merge base of `{word}` and `HEAD`"),
        None => String::new(),
    }
}

/// A reference that the change broke is an error, unless the configuration sets another severity for its rule.
fn severity_when_broken(rule: &RuleInfo, linter: &Linter<'_>) -> Severity {
    let is_default = linter.default_severity(&rule.id) == Some(rule.severity);
    match rule.severity {
        Severity::Warning if is_default && rule.id.ends_with("-not-found") => Severity::Error,
        severity => severity,
    }
}
