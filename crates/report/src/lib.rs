//! The output formats, one per file. Each turns a [`Report`] into text.
//!
//! [`View::writes`] says which findings are written, for all formats.
//!
//! The public modules escape and wrap text for `seaworthy survey`. It must not know YAML, Kubernetes or rules: it sees only findings.
#![forbid(unsafe_code)]

mod changes;
mod charts;
mod checkstyle;
mod concise;
mod diff;
mod draw;
mod ending;
mod fingerprint;
mod fold;
mod full;
mod github;
mod gitlab;
mod html;
mod json;
mod junit;
mod log_safe;
pub mod markdown;

pub mod paint;

mod rdjson;
mod sarif;
mod snippet;
mod summary;
mod tap;
mod topic;
pub mod visible;
pub mod wrap;
pub mod xml;

use std::collections::BTreeMap;
use std::str::FromStr;
use std::{fmt, io};

use serde::{Serialize, Serializer};
use serde_json::Value;

pub use self::diff::{DiffFormat, write_diff};
pub use self::ending::counted;
pub use self::log_safe::LogSafe;

use seaworthy_base::finding::{Finding, Problem, Reason, Report, Severity};

/// The address of the documentation site: `homepage` in `Cargo.toml`. Reports have no links while it is not set.
pub const HOME: Option<&str> = match env!("CARGO_PKG_HOMEPAGE") {
    address if address.is_empty() => None,
    address => Some(address),
};

/// Standard input has no file name; its path is this.
const STDIN: &str = "<stdin>";

/// Returns the address of a built-in rule's page, if there is a [`HOME`].
#[must_use]
pub fn rule_url(id: &str) -> Option<String> {
    HOME.map(|home| format!("{home}/rules/{id}"))
}

/// Returns the comment line that gives editors the JSON Schema `name`. It is empty without a [`HOME`].
#[must_use]
pub fn schema_comment(name: &str) -> String {
    HOME.map_or_else(String::new, |home| {
        format!("# yaml-language-server: $schema={home}/{name}.schema.json\n")
    })
}

/// An output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Format {
    /// For people: each finding with the lines it is about.
    #[default]
    Full,
    /// For people and editors: one line per finding.
    Concise,
    /// For programs: everything that is known, versioned.
    Json,
    /// For programs: one finding of `Json` per line.
    JsonLines,
    /// For code scanning and editors: SARIF 2.1.0.
    Sarif,
    /// For GitHub Actions: annotations of the changed lines.
    Github,
    /// For merge requests in GitLab: Code Quality.
    Gitlab,
    /// For CI servers: test results in JUnit's XML.
    Junit,
    /// For CI servers: Checkstyle's XML.
    Checkstyle,
    /// For reviewdog: its diagnostics.
    Rdjson,
    /// For the summary of a step in GitHub Actions: Markdown.
    Markdown,
    /// For test harnesses: TAP 14.
    Tap,
    /// For browsers: one page.
    Html,
}

impl Format {
    /// Every format.
    pub const ALL: &[Self] = &[
        Self::Full,
        Self::Concise,
        Self::Json,
        Self::JsonLines,
        Self::Sarif,
        Self::Github,
        Self::Gitlab,
        Self::Junit,
        Self::Checkstyle,
        Self::Rdjson,
        Self::Markdown,
        Self::Tap,
        Self::Html,
    ];

    /// Returns its name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Full => "full",
            Self::Concise => "concise",
            Self::Json => "json",
            Self::JsonLines => "json-lines",
            Self::Sarif => "sarif",
            Self::Github => "github",
            Self::Gitlab => "gitlab",
            Self::Junit => "junit",
            Self::Checkstyle => "checkstyle",
            Self::Rdjson => "rdjson",
            Self::Markdown => "markdown",
            Self::Tap => "tap",
            Self::Html => "html",
        }
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// An unknown format name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("unknown format `{word}`; the formats are {}", names())]
pub struct UnknownFormat {
    /// The name as written.
    pub word: String,
}

impl FromStr for Format {
    type Err = UnknownFormat;

    fn from_str(word: &str) -> Result<Self, UnknownFormat> {
        let named = Self::ALL.iter().find(|format| format.name() == word);
        named.copied().ok_or_else(|| UnknownFormat {
            word: word.to_owned(),
        })
    }
}

fn names() -> String {
    let quoted = |format: &Format| format!("`{format}`");
    Format::ALL
        .iter()
        .map(quoted)
        .collect::<Vec<_>>()
        .join(", ")
}

/// The display settings of a report. The default matches a run without flags.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// Whether to use color.
    pub color: bool,
    /// Whether the terminal understands hyperlinks (OSC 8).
    pub hyperlinks: bool,
    /// Columns of the terminal; 0 when there is none.
    pub width: usize,
    /// What is written in addition to the errors and warnings that count.
    pub show: Vec<Show>,
    /// Whether the file sets are listed.
    pub show_sets: bool,
    /// Whether similar findings are shown one by one.
    pub all: bool,
    /// Whether findings are counted by rule.
    pub statistics: bool,
    /// Whether only findings are written: no counts, no last line.
    pub quiet: bool,
    /// The address below which Markdown links to files.
    pub link_base: Option<String>,
}

/// Output that is not written by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Show {
    /// Every input, and whether it was checked.
    Coverage,
    /// Findings of severity `info`.
    Info,
    /// Findings that are hidden for this reason, whatever their severity.
    Hidden(Reason),
    /// Every finding.
    All,
}

impl View {
    /// Whether a finding is written.
    #[must_use]
    pub fn writes(&self, finding: &Finding) -> bool {
        let needed = match &finding.hidden {
            Some(hidden) => Show::Hidden(hidden.reason()),
            None if finding.severity == Severity::Info => Show::Info,
            None => return true,
        };
        self.show.contains(&needed) || self.show.contains(&Show::All)
    }
}

/// Returns the written findings in report order. They can include hidden ones, which never affect the exit code.
pub fn shown<'a>(report: &'a Report, view: &View) -> impl Iterator<Item = &'a Finding> {
    report
        .findings
        .iter()
        .filter(|finding| view.writes(finding))
}

/// The message for formats that have no field for the Helm template of a finding.
fn message_with_template(finding: &Finding) -> String {
    match &finding.template {
        Some(template) => format!("{} (from {template})", finding.message),
        None => finding.message.clone(),
    }
}

/// Writes a report.
///
/// # Errors
///
/// Only those of `out`.
pub fn write(
    format: Format,
    report: &Report,
    view: &View,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let out = &mut LogSafe::new(out, format);
    match format {
        Format::Full => full::write(report, view, out),
        Format::Concise => concise::write(report, view, out),
        Format::Json => json::write(report, view, out),
        Format::JsonLines => json::write_lines(report, view, out),
        Format::Sarif => sarif::write(report, view, out),
        Format::Github => github::write(report, view, out),
        Format::Gitlab => gitlab::write(report, view, out),
        Format::Junit => junit::write(report, view, out),
        Format::Checkstyle => checkstyle::write(report, view, out),
        Format::Rdjson => rdjson::write(report, view, out),
        Format::Markdown => markdown::write(report, view, out),
        Format::Tap => tap::write(report, view, out),
        Format::Html => html::write(report, view, out),
    }
}

/// Writes a problem in a configuration or rule file.
///
/// # Errors
///
/// Only those of `out`.
pub fn write_problem(problem: &Problem, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    full::write_problem(problem, view, out)
}

/// The word for a severity in every format for people.
pub const fn severity_word(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "info",
    }
}

/// The rule's id, with the case when there is one: what `--select` and `ignore[…]` take.
pub fn title(finding: &Finding) -> String {
    let title = match &finding.case {
        Some(case) => format!("{}/{case}", finding.rule),
        None => finding.rule.to_string(),
    };
    visible::line(&title).into_owned()
}

/// The shown findings of each file, in the order of the paths.
fn by_file<'a>(report: &'a Report, view: &View) -> BTreeMap<&'a str, Vec<&'a Finding>> {
    let mut files: BTreeMap<&str, Vec<&Finding>> = BTreeMap::new();
    for finding in shown(report, view) {
        files.entry(&finding.place.path).or_default().push(finding);
    }
    files
}

/// Removes the leading `./`, so that services can match the path with the repository.
fn relative(path: &str) -> &str {
    path.trim_start_matches("./")
}

/// Writes a document of one of the JSON formats.
fn write_json(document: &impl Serialize, out: &mut dyn io::Write) -> io::Result<()> {
    serde_json::to_writer_pretty(&mut *out, document)?;
    writeln!(out)
}

/// Removes the fields of an object that are null or an empty list.
fn without_empty(mut object: Value) -> Value {
    if let Some(fields) = object.as_object_mut() {
        fields.retain(|_, value| !value.is_null() && !value.as_array().is_some_and(Vec::is_empty));
    }
    object
}

/// A JSON value that is built while it is written, so that a large report is never in memory as a whole.
struct Lazy<F>(F);

impl<F: Fn() -> Value> Serialize for Lazy<F> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0().serialize(serializer)
    }
}
