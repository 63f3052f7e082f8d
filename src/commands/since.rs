//! `--since` and `--diff-base`: checks the work tree and an earlier commit, and reports only the new findings.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use super::output::write;
use super::run::Run;
use super::{CLEAN, Error, fail, terminal};
use crate::config::{self, Options};
use crate::finding::{Changes, Confidence, Finding, Report, RuleInfo, Severity};
use crate::lint::Linter;
use crate::report::View;
use crate::source::{self, GitSnapshot, Since};

/// Writes empty reports when nothing has changed.
pub(super) fn unchanged(options: &Options, linter: &Linter<'_>, view: &View) -> Result<u8, Error> {
    let quiet = View {
        quiet: true,
        ..view.clone()
    };
    let report = Report {
        changes: Some(Changes::default()),
        ..linter.nothing()
    };
    for output in &options.outputs {
        write(output, &report, &quiet).map_err(fail)?;
    }
    if !options.quiet {
        terminal::print_stderr(format_args!(
            "no manifest has changed since {}",
            name(options)
        ));
    }
    Ok(CLEAN)
}

/// Checks the earlier commit, which the linter then compares the work tree with.
pub(super) fn lint_past(
    options: &Options,
    linter: &mut Linter<'_>,
    run: &Run,
    past: &Arc<GitSnapshot>,
) -> Result<Report, Error> {
    let discovery = source::discover_snapshot(&run.projects, &options.paths, &run.excludes, past);
    let report = linter.lint_past(&discovery.map_err(fail)?, &run.discovery.project);
    past.trouble()
        .map_or(Ok(report), |trouble| Err(fail(trouble)))
}

/// Removes the findings that the earlier commit also had.
pub(super) fn keep_new(
    report: &mut Report,
    before: &Report,
    options: &Options,
    linter: &Linter<'_>,
    past: &GitSnapshot,
) {
    let count = config::keep_new(report, before);
    confirm_broken(report, before, past, linter);
    drop_repeated_selectors(report);
    if count > 0 && !options.quiet {
        let findings = if count == 1 { "finding" } else { "findings" };
        terminal::print_stderr(format_args!(
            "{count} {findings} already existed at {}",
            name(options)
        ));
    }
}

/// A selector that now matches nothing at all is already reported by the rule for its kind.
fn drop_repeated_selectors(report: &mut Report) {
    let key = |finding: &Finding| (finding.place.path.clone(), finding.object.clone());
    let unmatched = report.findings.iter().filter(|finding| {
        finding.rule.ends_with("-unmatched")
            && finding.severity > Severity::Info
            && finding.confidence != Confidence::Possible
    });
    let unmatched: HashSet<_> = unmatched.map(key).collect();
    report.findings.retain(|finding| {
        &*finding.rule != "selector-match-lost" || !unmatched.contains(&key(finding))
    });
}

/// Raises new findings in unchanged documents to `Certain`: a reference that resolved before the change was broken by it.
fn confirm_broken(report: &mut Report, before: &Report, past: &GitSnapshot, linter: &Linter<'_>) {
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

/// Describes the earlier commit for messages.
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
