//! Findings and reports as plain data.

// `build.rs` also includes this file, and needs the paths.
mod changes;
mod chart_coverage;
mod hidden;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::span::{Location, Span};

pub use changes::*;
pub use chart_coverage::ChartCoverage;
pub use hidden::*;

/// The severity of a finding, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// A possible improvement. Hidden by default.
    Info,
    /// A competent reviewer would stop the pull request for it.
    Warning,
    /// Refused by the server, or certainly broken or dangerous as written.
    Error,
}

/// How sure the rule is; ordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Confidence {
    /// Low confidence. Hidden by default.
    Possible,
    /// Rests on a convention, such as an image's name.
    Likely,
    /// Follows from the text.
    Certain,
}

/// The API server's reaction to a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ApiServerAction {
    /// It refuses the object.
    Refuses,
    /// It accepts the object and warns.
    Warns,
    /// It accepts the object and drops the field.
    Drops,
}

/// The kind of problem. With the [`Purpose`] of a file, it decides whether a finding is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Concern {
    /// The file cannot be parsed.
    Syntax,
    /// The object does not work.
    #[default]
    Function,
    /// The object works, but is not fit for production.
    Readiness,
    /// The file exposes a secret, which matters even in a sample.
    Disclosure,
}

/// What a rule reports, if the pipeline has to know it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum RuleClass {
    /// A build or a rendering fails. A syntax error on the same line replaces the finding.
    Build,
    /// Two objects claim the same thing. Two copies of one object do not count.
    Conflict,
    /// The name of an object is wrong. The finding points to the value that makes the name.
    Name,
    /// A reference leads nowhere. It is an error if the change under review removes its target.
    Reference,
    /// A selector or an entry of a kustomization matches nothing.
    Selector,
    /// A value is missing or invalid. In a template, filling it in can resolve the finding.
    Value,
}

/// A related location with a short message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// The bytes.
    pub location: Location,
    /// The message; can be empty.
    pub message: String,
}

/// Whether a fix can be applied without review, in ascending order of safety.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Applicability {
    /// May change what the manifest does.
    Unsafe,
    /// Keeps behaviour, or only makes a default explicit.
    Safe,
}

/// The operation of a [`ValueChange`]. All except `Set` do nothing if there is no value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operation {
    /// Sets the value, and creates the keys above it that are missing.
    Set(serde_json::Value),
    /// Replaces a scalar with this YAML, for spellings that JSON does not have, such as `0644`.
    Write(String),
    /// Removes the entry or item.
    Remove,
    /// Changes its key to this one.
    Rename(String),
    /// Moves the value to this pointer, where no value must be yet.
    Move(String),
    /// Copies the value to this pointer.
    Copy(String),
}

/// A change of one value, independent of how the document is formatted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValueChange {
    /// The value at which pointers start.
    pub location: Location,
    /// A JSON pointer (RFC 6901). `*` is each item of a list, and `-` is a new item at its end.
    pub pointer: String,
    /// The operation to apply.
    pub operation: Operation,
}

/// A range of a file and its new text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// The range to replace; empty for an insertion.
    pub location: ResolvedLocation,
    /// The new text.
    pub text: String,
}

/// A fix for a finding. A rule describes it with [`ValueChange`]s, and the report has the [`Edit`]s that make them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix<E = ValueChange> {
    /// A description, in the imperative.
    pub title: String,
    /// Whether it can be applied without review.
    pub applicability: Applicability,
    /// Changes are made in order. Edits do not overlap.
    pub edits: Vec<E>,
}

/// A problem reported by one rule. It can lower the rule's severity, but not raise it.
#[derive(Clone, Debug)]
pub struct Violation {
    /// The place to point at.
    pub location: Location,
    /// The node ID of the value or, for a missing field, of its parent.
    pub node: Option<u32>,
    /// The name of the missing field.
    pub missing: Option<String>,
    /// The index of the object in its set.
    pub object: Option<usize>,
    /// Name of the container it is about.
    pub container: Option<String>,
    /// Which case of the rule.
    pub case: Option<Arc<str>>,
    /// One line, lower case, names in backticks.
    pub message: String,
    /// The help, or `None` to use that of the rule.
    pub help: Option<String>,
    /// The related locations.
    pub labels: Vec<Label>,
    /// The number of leading labels that form a chain of references.
    pub hops: usize,
    /// A change that would resolve it.
    pub fix: Option<Fix>,
    /// How sure the rule is of this one.
    pub confidence: Confidence,
    /// Lower than the rule's, when the case is milder.
    pub severity: Option<Severity>,
    /// The object that it says does not exist, or the pods by a label of theirs; it is wrong where another set holds them.
    pub absent: Option<Arc<ObjectName>>,
}

/// A position in all units that the formats need. All fields except `byte` count from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Position {
    /// Bytes from the beginning of the text, from 0.
    pub byte: u32,
    /// Lines: `\n`, `\r\n` and a lone `\r` end one.
    pub line: u32,
    /// Characters (Unicode scalar values) of the line.
    pub column: u32,
    /// UTF-16 code units of the line, as SARIF and the language server protocol count.
    pub utf16: u32,
    /// Bytes of UTF-8 of the line, as reviewdog counts.
    pub utf8: u32,
}

/// Whole lines of a source, kept so that a finding can be shown after its text is gone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excerpt {
    /// The line number of the first line of `text`, from 1.
    pub line: u32,
    /// The byte of the source at which `text` begins.
    pub start: u32,
    /// The lines, without the last line's end. Secret values are masked already, byte for byte.
    pub text: Box<str>,
}

/// A location made concrete: a path, two positions, and the lines around.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolvedLocation {
    /// The path as given or discovered, with `/` between segments; `<stdin>` for standard input.
    pub path: Arc<str>,
    /// The first character.
    pub start: Position,
    /// The one after the last.
    pub end: Position,
    /// The lines to show.
    pub excerpt: Arc<Excerpt>,
}

impl ResolvedLocation {
    /// The bytes of the source.
    #[must_use]
    pub fn span(&self) -> Span {
        Span {
            start: self.start.byte,
            end: self.end.byte,
        }
    }

    /// The marked text, if the excerpt has all of it.
    #[must_use]
    pub fn marked(&self) -> Option<&str> {
        let offset = |byte: u32| byte.checked_sub(self.excerpt.start).map(|at| at as usize);
        self.excerpt
            .text
            .get(offset(self.start.byte)?..offset(self.end.byte)?)
    }
}

/// A related location of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Related {
    /// The location.
    pub place: ResolvedLocation,
    /// A short description of it.
    pub message: String,
}

/// The identity of an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ObjectName {
    /// `apps/v1`, or `v1` for the core group.
    pub api_version: String,
    /// `Deployment`.
    pub kind: String,
    /// Empty when the manifest names none.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub namespace: String,
    /// `metadata.name`, or `metadata.generateName` with its dash.
    pub name: String,
}

/// A violation as the user sees it, with its rule and source lines.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The rule's id.
    pub rule: Arc<str>,
    /// Which case of it.
    pub case: Option<Arc<str>>,
    /// The rule's group.
    pub group: Arc<str>,
    /// The address of the rule's page, if it has one.
    pub url: Option<Arc<str>>,
    /// The final severity.
    pub severity: Severity,
    /// How sure the rule is.
    pub confidence: Confidence,
    /// The API server's reaction, if it has one.
    pub server: Option<ApiServerAction>,
    /// One line, lower case, names in backticks.
    pub message: String,
    /// The help. It can contain YAML that is indented for pasting.
    pub help: Option<Arc<str>>,
    /// The place to point at.
    pub place: ResolvedLocation,
    /// The related locations.
    pub related: Vec<Related>,
    /// The number of leading related locations that form a chain of references.
    pub hops: usize,
    /// JSON pointer (RFC 6901) of the field inside the object.
    pub pointer: String,
    /// Whether the field is missing. The location then marks its parent.
    pub is_missing: bool,
    /// The object it is about.
    pub object: Option<Arc<ObjectName>>,
    /// Name of the container it is about.
    pub container: Option<String>,
    /// The template that wrote the object, from Helm's `# Source:` comment.
    pub template: Option<Arc<str>>,
    /// The overlays or releases that have it, if others that use its file do not. The message names them.
    pub only_in: Vec<Arc<str>>,
    /// People are shown one finding for all findings of one topic in one object.
    pub topic: Option<Arc<str>>,
    /// A change that would resolve it.
    pub fix: Option<Box<Fix<Edit>>>,
    /// Why it does not count; `None` if it does.
    pub hidden: Option<Box<Hidden>>,
    /// The facts from which `hidden` is decided.
    pub facts: Facts,
}

impl Finding {
    /// The suppression or the entry of the baseline that hides it.
    #[must_use]
    pub fn suppression(&self) -> Option<&Suppression> {
        match self.hidden.as_deref()? {
            Hidden::Suppressed(suppression) => Some(suppression),
            _ => None,
        }
    }
}

/// An error in a configuration, baseline or rule file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// One line, lower case, names in backticks.
    pub message: String,
    /// How to fix it.
    pub help: Option<String>,
    /// The place to point at.
    pub place: ResolvedLocation,
    /// The other places.
    pub related: Vec<Related>,
}

/// Whether an input was checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// At least one object or node configuration was checked.
    Linted,
    /// The input is empty or not for Kubernetes.
    Empty,
    /// The input could not be checked.
    NotChecked,
}

/// One input and its outcome.
#[derive(Clone, Debug)]
pub struct FileCoverage {
    /// The path, as in `ResolvedLocation::path`.
    pub path: Arc<str>,
    /// Whether it was checked.
    pub outcome: Outcome,
    /// The reason and what to do about it; empty for a fully checked file.
    pub reason: String,
    /// The number of checked objects.
    pub objects: usize,
    /// How many of them have no schema, so that their fields were not checked.
    pub without_schema: usize,
    /// The name of its file set; empty if it was not read.
    pub set: Arc<str>,
    /// What has to be downloaded to close the gap, if that has not been tried.
    pub pending: Option<Arc<crate::files::Remote>>,
}

impl FileCoverage {
    /// Returns the reason with `PATH` instead of the input's path, so that equal reasons can be grouped.
    #[must_use]
    pub fn shared_reason(&self) -> String {
        self.reason.replace(&format!(" {} ", self.path), " PATH ")
    }
}

/// The outcomes of all inputs.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// Every input, sorted by path.
    pub entries: Vec<FileCoverage>,
}

impl Coverage {
    /// The number of objects checked.
    #[must_use]
    pub fn objects(&self) -> usize {
        self.entries.iter().map(|entry| entry.objects).sum()
    }

    /// The number of inputs with this outcome.
    #[must_use]
    pub fn count(&self, outcome: Outcome) -> usize {
        let same = |entry: &&FileCoverage| entry.outcome == outcome;
        self.entries.iter().filter(same).count()
    }
}

/// Inputs that were checked as one set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileSetInfo {
    /// As in [`FileCoverage::set`].
    pub set: Arc<str>,
    /// A sentence that explains why these inputs belong together.
    pub why: String,
    /// The sorted paths of all inputs, including those outside the requested paths.
    pub inputs: Vec<Arc<str>>,
}

/// The facts about a rule that formats write once.
#[derive(Clone, Debug)]
pub struct RuleInfo {
    /// The id.
    pub id: Arc<str>,
    /// The group.
    pub group: Arc<str>,
    /// One sentence.
    pub summary: String,
    /// The whole page in Markdown. It is filled in only for SARIF.
    pub docs: String,
    /// Its address.
    pub url: Option<Arc<str>>,
    /// The highest severity it can have in this run.
    pub severity: Severity,
}

/// The result of a run.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// Sorted by path, span and id: never depends on threads.
    pub findings: Vec<Finding>,
    /// The outcomes of all inputs.
    pub coverage: Coverage,
    /// How much of each chart was explored, sorted by path.
    pub charts: Vec<ChartCoverage>,
    /// Every rule that ran, sorted by id.
    pub rules: Vec<RuleInfo>,
    /// The file sets, sorted by name.
    pub sets: Vec<FileSetInfo>,
    /// The effects on the cluster, with `--since` or `--diff-base`.
    pub changes: Option<Changes>,
    /// The entries of the baseline that match nothing.
    pub stale: Vec<Problem>,
    /// A directory that nothing deploys, and whose unfilled values cause most errors. It is relative to the configuration.
    pub likely_template: Option<String>,
    /// GitHub's line hashes, by path and line. They are filled in only for SARIF, and omit lines near secrets.
    pub line_hashes: BTreeMap<Arc<str>, BTreeMap<u32, String>>,
}
