//! The end of a report for people: tables, counts, coverage and the next step.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::io;

use seaworthy_base::finding::{
    Applicability, Coverage, FileCoverage, FileSetInfo, Finding, Hidden, Outcome, Reason, Report,
    ResolvedLocation, Severity, Suppression, SuppressionKind,
};

use super::paint::Paint;
use super::summary::Summary;
use super::{STDIN, Show, View, severity_word, shown, visible};

/// A baseline is suggested above this number of findings.
const MANY: usize = 20;

/// How many inputs that could not be checked are named without `--show coverage`.
const MAX_NAMED: usize = 5;

/// Writes the requested tables: findings by rule, and every input.
pub(super) fn write_tables(
    report: &Report,
    view: &View,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    if view.statistics {
        write_statistics(report, view, out)?;
    }
    if view.show_sets {
        write_sets(&report.sets, out)?;
    }
    if view.show.contains(&Show::Coverage) {
        super::charts::write(&report.charts, out)?;
        write_coverage(&report.coverage, view, out)?;
    }
    Ok(())
}

/// Writes the counts, and then what to do next.
pub(super) fn write_ending_with_next_step(
    report: &Report,
    view: &View,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    if view.quiet {
        return Ok(());
    }
    write_summary(report, view, out)?;
    let open = || shown(report, view).filter(|finding| finding.hidden.is_none());
    let Some(worst) = open().min_by_key(|finding| Reverse(finding.severity)) else {
        return Ok(());
    };
    let explain = format!("run `seaworthy explain {}`", visible::line(&worst.rule));
    let mut reasons = report
        .findings
        .iter()
        .filter_map(|finding| finding.hidden.as_deref())
        .map(Hidden::reason);
    let step = if let Some((count, flag)) = fixable(report, view) {
        format!("add `{flag}` to fix {count} automatically, or {explain}")
    } else if open().count() > MANY
        && report.changes.is_none()
        && !reasons.any(|reason| reason == Reason::Baseline)
    {
        format!("{explain}, or accept existing findings with `--write-baseline`")
    } else {
        format!("{explain} to see how to fix it")
    };
    writeln!(out, "{} {step}", Paint::new(view.color).word("next:"))?;
    write_template_hint(report, view, out)
}

/// Shows the line of configuration that answers the errors in files that the project's own code completes.
fn write_template_hint(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let Some(directory) = &report.likely_template else {
        return Ok(());
    };
    let glob = serde_json::Value::from(format!("{directory}/**")).to_string();
    let line = format!(
        "if your own code completes the files in `{directory}`, add this to seaworthy.yaml: `purposes: {{template: [{glob}]}}`"
    );
    writeln!(
        out,
        "{} {}",
        Paint::new(view.color).word("note:"),
        visible::line(&line)
    )
}

/// Returns how many findings have a safe fix, or else an unsafe one, and the flag that applies it.
fn fixable(report: &Report, view: &View) -> Option<(usize, &'static str)> {
    let flags = [
        (Applicability::Safe, "--fix"),
        (Applicability::Unsafe, "--unsafe-fixes"),
    ];
    flags.into_iter().find_map(|(applicability, flag)| {
        let open = shown(report, view).filter(|finding| finding.hidden.is_none());
        let fixes = open
            .filter(|finding| &*finding.place.path != STDIN)
            .filter_map(|finding| finding.fix.as_ref());
        let count = fixes
            .filter(|fix| fix.applicability == applicability)
            .count();
        (count > 0).then_some((count, flag))
    })
}

/// Writes the ending of a list that has one entry for each finding.
pub(super) fn write_ending(
    report: &Report,
    view: &View,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    if view.quiet {
        return Ok(());
    }
    write_summary(report, view, out)?;
    write_template_hint(report, view, out)
}

/// Writes the counts of printed and hidden findings, and what was and was not checked.
fn write_summary(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let paint = Paint::new(view.color);
    let coverage = &report.coverage;
    let unread = coverage.entries.iter().filter(|entry| {
        entry.outcome == Outcome::NotChecked
            && entry.pending.is_none()
            && !view.show.contains(&Show::Coverage)
    });
    if let Some(pending) = super::summary::pending_downloads(coverage) {
        let head = paint.severity(Severity::Warning, "not checked:");
        writeln!(out, "{head} {pending}")?;
    }
    // Each reason is named once before any is repeated. Hidden directories come last.
    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    let mut unread: Vec<_> = unread
        .map(|entry| {
            let is_hidden = entry.path.starts_with('.');
            let count = counts
                .entry((is_hidden, entry.reason.split(' ').next()))
                .or_default();
            *count += 1;
            ((is_hidden, *count), entry)
        })
        .collect();
    unread.sort_by_key(|(rank, _)| *rank);
    for (_, entry) in unread.into_iter().take(MAX_NAMED) {
        let head = paint.severity(Severity::Warning, "not checked:");
        writeln!(
            out,
            "{head} {}: {}",
            visible::line(&entry.path),
            visible::line(&entry.reason)
        )?;
    }
    for name in report
        .changes
        .iter()
        .flat_map(|changes| &changes.not_compared)
        .take(MAX_NAMED)
    {
        let head = paint.severity(Severity::Warning, "not compared:");
        writeln!(
            out,
            "{head} {} could not be built before this change",
            visible::line(name)
        )?;
    }
    let printed = Summary::of(report, view);
    let mut hidden = not_shown(&printed);
    if !hidden.is_empty() {
        hidden = format!(" {}", paint.dim(&format!("({hidden})")));
    }
    let covered = covered(coverage);
    let is_covered = coverage.objects() > 0 && coverage.count(Outcome::NotChecked) == 0;
    match found(&printed, paint).as_str() {
        "" if is_covered => writeln!(out, "{} {covered}{hidden}", paint.good("no findings:")),
        "" if coverage.objects() == 0 && hidden.is_empty() => writeln!(out, "{covered}"),
        "" => writeln!(out, "no findings{hidden}\n{covered}"),
        found => writeln!(out, "{found}{hidden}\n{covered}"),
    }
}

/// Says why a finding is hidden, and where the evidence is.
pub(super) fn hidden_note(hidden: &Hidden) -> String {
    let why = match hidden {
        Hidden::Suppressed(suppression) => return suppression_note(suppression),
        Hidden::Existing(evidence) => format!("existing, because {}", evidence.because),
        Hidden::Possible => "possible, because the files do not prove it".to_owned(),
        Hidden::Purpose(purpose) => purpose.to_string(),
    };
    format!("hidden: {}", visible::line(&why))
}

fn suppression_note(suppression: &Suppression) -> String {
    let ResolvedLocation { path, start, .. } = &suppression.place;
    let line = start.line;
    let place = match suppression.kind {
        SuppressionKind::InSource => format!("on line {line}"),
        SuppressionKind::Baseline | SuppressionKind::Configuration => {
            format!("in {}:{line}", visible::line(path))
        }
    };
    let mark = suppression.peer;
    let mark = mark.map_or_else(String::new, |peer| format!(" ({peer})"));
    match suppression.reason.as_str() {
        "" => format!("suppressed {place}{mark}"),
        reason => format!("suppressed {place}{mark}: {}", visible::line(reason)),
    }
}

/// `2 errors, 1 warning`; empty when nothing is shown.
pub(super) fn found(summary: &Summary, paint: Paint) -> String {
    let errors = counted(summary.errors, "error");
    let warnings = counted(summary.warnings, "warning");
    let info = format!("{} info", summary.info);
    let parts = [
        (summary.errors, paint.severity(Severity::Error, &errors)),
        (
            summary.warnings,
            paint.severity(Severity::Warning, &warnings),
        ),
        (summary.info, paint.severity(Severity::Info, &info)),
        (summary.hidden, format!("{} hidden", summary.hidden)),
    ];
    let there = parts.into_iter().filter(|(count, _)| *count > 0);
    there.map(|(_, text)| text).collect::<Vec<_>>().join(", ")
}

/// How many findings are not written, how many of them are errors, and how to see them.
fn not_shown(summary: &Summary) -> String {
    let describe = |(word, counts): (&'static str, super::summary::NotShown)| match counts.errors {
        0 => (format!("{} {word}", counts.findings), word),
        errors => (
            format!(
                "{} {word} with {}",
                counts.findings,
                counted(errors, "error")
            ),
            word,
        ),
    };
    let (counts, words): (Vec<_>, Vec<_>) = summary.not_shown().map(describe).unzip();
    match words.len() {
        0 => String::new(),
        1..=2 => format!(
            "hidden: {}; use --show {}",
            counts.join(", "),
            words.join(",")
        ),
        _ => format!("hidden: {}; use --show all", counts.join(", ")),
    }
}

fn covered(coverage: &Coverage) -> String {
    let entries = coverage.entries.iter();
    let mut linted = entries.filter(|entry| entry.outcome == Outcome::Linted);
    let mut parts = vec![match (linted.next(), linted.next()) {
        (None, _) => "checked nothing".to_owned(),
        (Some(only), None) if &*only.path == STDIN => {
            format!(
                "checked {} from standard input",
                counted(only.objects, "object")
            )
        }
        _ => format!(
            "checked {} in {}",
            counted(coverage.objects(), "object"),
            counted(coverage.count(Outcome::Linted), "file")
        ),
    }];
    let nothing = coverage.count(Outcome::Empty);
    let not_understood = coverage.count(Outcome::NotChecked);
    if coverage.objects() == 0 && nothing > 0 {
        let verb = if nothing == 1 { "holds" } else { "hold" };
        parts.push(format!(
            "{} {verb} no Kubernetes object",
            counted(nothing, "file")
        ));
    }
    let without_schema = coverage
        .entries
        .iter()
        .map(|entry| entry.without_schema)
        .sum();
    if without_schema > 0 {
        parts.push(format!(
            "{} not checked against a schema",
            counted(without_schema, "object")
        ));
    }
    if not_understood > 0 {
        parts.push(format!(
            "{} could not be checked",
            counted(not_understood, "input")
        ));
    }
    let more = if parts.len() > 1 {
        " (use --show coverage)"
    } else {
        ""
    };
    parts.join("; ") + more
}

fn write_statistics(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let rows = by_rule(shown(report, view).filter(|finding| finding.hidden.is_none()));
    let digits = rows
        .first()
        .map_or(0, |(_, (count, _))| count.to_string().len());
    let paint = Paint::new(view.color);
    for (rule, (count, worst)) in rows {
        let rule = visible::line(rule);
        let word = format!("{:7}", severity_word(worst));
        writeln!(
            out,
            "{count:>digits$}  {}  {rule}",
            paint.severity(worst, &word)
        )?;
    }
    writeln!(out)
}

/// Rules with the number of their findings and the worst severity, the most frequent first.
pub(super) fn by_rule<'a>(
    findings: impl Iterator<Item = &'a Finding>,
) -> Vec<(&'a str, (usize, Severity))> {
    let mut rules: BTreeMap<&str, (usize, Severity)> = BTreeMap::new();
    for finding in findings {
        let (count, worst) = rules.entry(&finding.rule).or_insert((0, finding.severity));
        *count += 1;
        *worst = finding.severity.max(*worst);
    }
    let mut rows: Vec<_> = rules.into_iter().collect();
    rows.sort_by_key(|(_, (count, _))| Reverse(*count));
    rows
}

/// Lists the files that were checked together, and why.
fn write_sets(sets: &[FileSetInfo], out: &mut dyn io::Write) -> io::Result<()> {
    for FileSetInfo { set, why, inputs } in sets {
        writeln!(out, "file set: {}", visible::line(set))?;
        writeln!(out, "  because {}", visible::line(why))?;
        for input in inputs {
            writeln!(out, "  - {}", visible::line(input))?;
        }
        writeln!(out)?;
    }
    Ok(())
}

/// Lists all inputs by outcome and reason. Those that could not be checked come last, next to the counts.
fn write_coverage(coverage: &Coverage, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let mut groups: BTreeMap<(u8, String), Vec<&FileCoverage>> = BTreeMap::new();
    for entry in &coverage.entries {
        groups.entry(group_of(entry)).or_default().push(entry);
    }
    let paint = Paint::new(view.color);
    for ((_, alike), entries) in groups {
        let Some(first) = entries.first() else {
            continue;
        };
        let (outcome, why) = match first.outcome {
            Outcome::Linted => (paint.good("checked together"), &alike),
            Outcome::Empty => ("other files".to_owned(), reason(&entries, &alike)),
            Outcome::NotChecked => {
                let words = paint.severity(Severity::Warning, "not checked");
                (words, reason(&entries, &alike))
            }
        };
        let colon = if why.is_empty() { "" } else { ": " };
        writeln!(out, "{outcome}{colon}{}", visible::line(why))?;
        for entry in entries {
            write_entry(entry, paint, out)?;
        }
        writeln!(out)?;
    }
    Ok(())
}

/// The place of the entry's group among the others, and what its entries have in common.
fn group_of(entry: &FileCoverage) -> (u8, String) {
    match entry.outcome {
        Outcome::Linted => (0, entry.set.to_string()),
        Outcome::Empty => (1, entry.shared_reason()),
        Outcome::NotChecked => (2, entry.shared_reason()),
    }
}

fn reason<'a>(entries: &[&'a FileCoverage], alike: &'a String) -> &'a String {
    match entries {
        [one] => &one.reason,
        _ => alike,
    }
}

fn write_entry(entry: &FileCoverage, paint: Paint, out: &mut dyn io::Write) -> io::Result<()> {
    write!(out, "  {}", visible::line(&entry.path))?;
    if entry.objects > 0 {
        write!(out, "  {}", paint.dim(&counted(entry.objects, "object")))?;
    }
    if entry.outcome == Outcome::Linted && !entry.reason.is_empty() {
        write!(out, "  {}", visible::line(&entry.reason))?;
    }
    writeln!(out)
}

/// `1 file`, `2 files`.
pub fn counted(count: usize, word: &str) -> String {
    match count {
        1 => format!("1 {word}"),
        _ => format!("{count} {word}s"),
    }
}
