//! Runs an example of a rule, and compares the findings with its carets.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;
use std::sync::Arc;

use seaworthy_base::finding::{Confidence, FilePurpose, Report, ResolvedLocation, Severity};
use seaworthy_base::span::Span;
use seaworthy_base::value::version;
use seaworthy_engine::{Example, Rule, Target, example, for_each_subject};
use seaworthy_model::Cluster;
use seaworthy_project::source::{SourceKind, syntax_of};
use seaworthy_yaml::Tree;

use super::history::History;
use super::{Input, Linter};
use crate::config::{Configuration, Policy, Selection};

/// The name of an example's manifest, unless it has one of its own.
const MANIFEST: &str = "manifest.yaml";

/// Lines shown above and below what differs.
const CONTEXT: usize = 3;

/// Runs an example. The findings must have exactly the locations and messages of its carets.
///
/// # Errors
/// Why the example is invalid, or a diff: `-` for a missing finding, `+` for an unexpected one.
pub fn run_example(rule: &Rule, is_bad: bool, example: &Example) -> Result<(), String> {
    let files = files_of(example);
    let mut expected: Vec<_> = files.iter().flat_map(|file| marked(file, rule)).collect();
    if expected.is_empty() == is_bad {
        return Err("a bad example must have carets, and a good one must not".to_owned());
    }
    let is_text = rule.file.target == Some(Target::Document) || rule.schemas().next().is_none();
    if let Some(error) = files
        .iter()
        .filter(|file| !file.path.contains("templates/"))
        .find_map(broken)
        .filter(|_| !is_text)
    {
        return Err(error);
    }
    let set = as_set(rule, example)?;
    let rules = std::slice::from_ref(&set);
    let selection = Selection::new(rules, &[rule.id.to_string()], &[]);
    let selection = selection.map_err(|error| error.to_string())?;
    let mut linter = Linter::new(rules, Policy::from(&selection).on(cluster(example)?));
    record_past(&mut linter, example, &files);
    let mut troubles = BTreeSet::new();
    let report = linter.show_texts(files.iter().map(input).collect(), &mut |shown| {
        for_each_subject(shown, |subject| {
            troubles.extend(set.evaluation_error(subject))
        });
    });
    let mut found = found(&report);
    expected.sort();
    found.sort();
    // Several findings can share a label.
    found.dedup_by(|later, first| later == first && first.is_label);
    if found == expected {
        return Ok(());
    }
    let mut why = difference(&files, &expected, &found);
    for trouble in troubles {
        let _ = writeln!(why, "  its `cel` cannot be evaluated here: {trouble}");
    }
    Err(why)
}

/// A file of an example.
struct ExampleFile {
    path: Arc<str>,
    text: String,
}

/// Checks the earlier version of an example that is a change.
fn record_past(linter: &mut Linter<'_>, example: &Example, files: &[ExampleFile]) {
    let was = match example {
        Example::Detailed(details) if !details.was.is_empty() => &details.was,
        _ => return,
    };
    let earlier = |file: &ExampleFile| Input {
        text: Ok(was
            .iter()
            .fold(file.text.clone(), |text, (new, old)| text.replace(new, old))
            .into()),
        ..input(file)
    };
    linter.history = History::Recording(Default::default());
    linter.show_texts(files.iter().map(earlier).collect(), &mut |_| ());
    linter
        .history
        .start_comparing(&|path| Some(files.iter().find(|file| *file.path == *path)?.text.clone()));
}

fn files_of(example: &Example) -> Vec<ExampleFile> {
    let file = |path: &str, text: &String| ExampleFile {
        path: path.into(),
        text: text.clone(),
    };
    match example {
        Example::Text(text) => vec![file(MANIFEST, text)],
        Example::Detailed(details) => {
            let path = details.path.as_deref().unwrap_or(MANIFEST);
            let others = details.files.iter().map(|(path, text)| file(path, text));
            std::iter::once(file(path, &details.text))
                .chain(others)
                .collect()
        }
    }
}

/// The first syntax error of a file.
fn broken(file: &ExampleFile) -> Option<String> {
    let mut tree = Tree::default();
    tree.parse(&file.text, syntax_of(&file.path));
    let mut errors = tree.documents().filter_map(|document| {
        let error = document.error()?;
        let line = file
            .text
            .get(..error.span.start as usize)?
            .matches('\n')
            .count()
            + 1;
        Some(format!("line {line} of the example: {}", error.message))
    });
    errors.next()
}

fn input(file: &ExampleFile) -> Input {
    Input {
        path: file.path.clone(),
        kind: SourceKind::Manifest,
        purpose: FilePurpose::default(),
        syntax: syntax_of(&file.path),
        text: Ok(file.text.as_str().into()),
    }
}

/// The cluster that the example declares.
fn cluster(example: &Example) -> Result<Cluster, String> {
    let Example::Detailed(details) = example else {
        return Ok(Cluster::default());
    };
    let declared = details.config.clone().map(declared).transpose()?;
    let mut cluster = declared.unwrap_or_default();
    if let Some(versions) = &details.kubernetes {
        cluster.versions = version::range(versions)?;
    }
    Ok(cluster)
}

fn declared(config: String) -> Result<Cluster, String> {
    let read = Configuration::read(Path::new("seaworthy.yaml"), config);
    let read = read.map_err(|problems| {
        let words: Vec<_> = problems
            .into_iter()
            .map(|problem| problem.message)
            .collect();
        format!("the example's `config`: {}", words.join("; "))
    })?;
    let first = read.clusters.into_iter().next();
    Ok(first
        .ok_or("the example's `config` declares no cluster")?
        .cluster)
}

/// The rule with the parameters of the example.
fn as_set(rule: &Rule, example: &Example) -> Result<Rule, String> {
    let mut file = rule.file.clone();
    if let Example::Detailed(details) = example {
        file.params.extend(details.params.clone());
    }
    let check = seaworthy_rules::check_of(&rule.id);
    Rule::new(&rule.id, &rule.group, file, check).map_err(|fault| fault.message)
}

/// A marked range and its message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct MarkedRange {
    path: Arc<str>,
    span: Span,
    is_label: bool,
    /// Only if it differs from that of the rule.
    severity: Option<Severity>,
    message: String,
}

/// The marks that the carets of a file expect.
fn marked(file: &ExampleFile, rule: &Rule) -> Vec<MarkedRange> {
    let places = example::expected(&file.text).into_iter();
    let marked = |place: example::Expected| MarkedRange {
        path: file.path.clone(),
        span: place.span,
        is_label: place.is_label,
        severity: place.severity.filter(|own| *own != rule.file.severity),
        message: place.message,
    };
    places.map(marked).collect()
}

/// The marks that the findings produce.
fn found(report: &Report) -> Vec<MarkedRange> {
    let of_rule = report.rules.first().map(|rule| rule.severity);
    let marked = |place: &ResolvedLocation, message: &str, severity, is_label| MarkedRange {
        path: place.path.clone(),
        span: place.span(),
        is_label,
        severity,
        message: message.to_owned(),
    };
    let findings = report.findings.iter().flat_map(|finding| {
        let severity = Some(finding.severity).filter(|own| Some(*own) != of_rule);
        let labels = finding.related.iter();
        let labels = labels.map(move |label| marked(&label.place, &label.message, None, true));
        let doubt = if finding.confidence == Confidence::Possible {
            "possible: "
        } else {
            ""
        };
        let message = format!("{doubt}{}", finding.message);
        std::iter::once(marked(&finding.place, &message, severity, false)).chain(labels)
    });
    findings.collect()
}

/// The lines around what differs, with the marks below them.
fn difference(files: &[ExampleFile], expected: &[MarkedRange], found: &[MarkedRange]) -> String {
    let (mut missing, mut more) = (expected.to_vec(), found.to_vec());
    more.retain(
        |mark| match missing.iter().position(|other| other == mark) {
            Some(same) => {
                missing.remove(same);
                false
            }
            None => true,
        },
    );
    let mut shown = String::new();
    for file in files {
        let of_file = |marks: &[MarkedRange]| -> Vec<MarkedRange> {
            let own = marks.iter().filter(|mark| mark.path == file.path);
            own.cloned().collect()
        };
        let [all, missing, more] = [expected, &missing, &more].map(of_file);
        if missing.is_empty() && more.is_empty() {
            continue;
        }
        if files.len() > 1 {
            let _ = writeln!(shown, "{}:", file.path);
        }
        write_file(&mut shown, file, [&all, &missing, &more]);
    }
    shown
}

/// Writes the diff of one file from the expected, the missing and the unexpected marks.
fn write_file(out: &mut String, file: &ExampleFile, [all, missing, more]: [&[MarkedRange]; 3]) {
    let lines = lines(&file.text);
    let line_of = |mark: &MarkedRange| {
        let start = mark.span.start as usize;
        lines
            .partition_point(|line| line.start <= start)
            .saturating_sub(1)
    };
    let near: BTreeSet<usize> = missing
        .iter()
        .chain(more)
        .map(line_of)
        .flat_map(|line| line.saturating_sub(CONTEXT)..=line + CONTEXT)
        .collect();
    let mut last = None;
    for (index, line) in lines
        .iter()
        .enumerate()
        .filter(|(index, _)| near.contains(index))
    {
        if last.is_some_and(|last| last + 1 != index) {
            out.push_str("  …\n");
        }
        last = Some(index);
        let _ = writeln!(out, "  {}", line.text);
        let mut write = |sign: char, marks: &[MarkedRange], but: &[MarkedRange]| {
            for mark in marks
                .iter()
                .filter(|mark| line_of(mark) == index && !but.contains(mark))
            {
                let _ = writeln!(out, "{sign} {}", caret_line(line, mark));
            }
        };
        write(' ', all, missing);
        write('-', missing, &[]);
        write('+', more, &[]);
    }
}

/// A line of an example that is not a line of carets.
struct ExampleLine<'t> {
    start: usize,
    text: &'t str,
}

fn lines(text: &str) -> Vec<ExampleLine<'_>> {
    let mut start = 0;
    let mut lines = Vec::new();
    for line in text.split_inclusive('\n') {
        if !example::is_mark(line) {
            let text = line.trim_end_matches(['\n', '\r']);
            lines.push(ExampleLine { start, text });
        }
        start += line.len();
    }
    lines
}

/// Formats a mark as a line of carets.
fn caret_line(line: &ExampleLine<'_>, mark: &MarkedRange) -> String {
    let start = (mark.span.start as usize - line.start).min(line.text.len());
    let length = mark.span.len().min(line.text.len() - start).max(1);
    let caret = if mark.is_label { "-" } else { "^" };
    let indent = line.text.len() - line.text.trim_start().len();
    let comment = match start.checked_sub(2) {
        Some(hash) => {
            let hash = hash.min(indent);
            let between = " ".repeat(start - hash - 1);
            format!("{}#{between}{}", " ".repeat(hash), caret.repeat(length))
        }
        None => format!("{}#{}", " ".repeat(start), caret.repeat(length.max(2) - 1)),
    };
    let severity = mark
        .severity
        .map(|severity| format!("{severity:?}: ").to_lowercase());
    format!("{comment} {}{}", severity.unwrap_or_default(), mark.message)
}
