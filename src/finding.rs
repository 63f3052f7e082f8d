//! What the linter says. Plain data: no logic, no rendering.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::span::{Location, Span};

/// How bad it is; ordered, so that "at or above" is `>=`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// True advice. Counted, shown on request, never in the exit code.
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
    /// May well be otherwise: shown on request only.
    Possible,
    /// Rests on a convention, such as an image's name.
    Likely,
    /// Follows from the text.
    Certain,
}

/// What the API server does about what a rule says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ApiServerAction {
    /// It refuses the object.
    Refuses,
    /// It accepts the object and warns.
    Warns,
    /// It accepts the object and drops the field.
    Drops,
}

/// What a finding is about: how much of it matters in a text that nobody applies to production.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProblemKind {
    /// Whether the text can be read at all.
    Syntax,
    /// Whether it does what it is written for.
    Function,
    /// Whether it is fit for production.
    Fitness,
    /// Whether it tells what nobody may know: who reads a sample learns it, too.
    Disclosure,
}

/// A location with a word about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// The bytes.
    pub location: Location,
    /// What is to be seen there; may be empty.
    pub message: String,
}

/// Whether a fix may be applied without a person looking at it; ordered, so that "may I?" is `>=`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Applicability {
    /// May change what the manifest does.
    Unsafe,
    /// Keeps behaviour, or only makes a default explicit.
    Safe,
}

/// What a [`Change`] does. All but `Set` do nothing if there is no value.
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
pub struct Change {
    /// The value at which pointers start.
    pub location: Location,
    /// A JSON pointer (RFC 6901). `*` is each item of a list, and `-` is a new item at its end.
    pub pointer: String,
    /// What happens there.
    pub operation: Operation,
}

/// A range of a file and its new text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// What is replaced; empty for an insertion.
    pub location: ResolvedLocation,
    /// The new text.
    pub text: String,
}

/// What resolves a finding. A rule describes it with [`Change`]s, and the report has the [`Edit`]s that make them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix<E = Change> {
    /// What it does, in the imperative.
    pub title: String,
    /// Whether it can be applied without review.
    pub applicability: Applicability,
    /// Changes are made in order. Edits do not overlap.
    pub edits: Vec<E>,
}

/// What one rule saw. It cannot set its own id, and may lower its severity, never raise it.
#[derive(Clone, Debug)]
pub struct Violation {
    /// The place to point at.
    pub location: Location,
    /// The id of the value it is about, in the tree of its text; for a missing field, of the mapping that lacks it.
    pub node: Option<u32>,
    /// The field that is not there.
    pub missing: Option<String>,
    /// Where the object it is about stands in its set.
    pub object: Option<usize>,
    /// Name of the container it is about.
    pub container: Option<String>,
    /// Which case of the rule.
    pub case: Option<Arc<str>>,
    /// One line, lower case, names in backticks.
    pub message: String,
    /// What to write instead; the rule's own help when absent.
    pub help: Option<String>,
    /// Other places, each with its word.
    pub labels: Vec<Label>,
    /// How many of the labels, from the first, are a way from one object to the next that begins at the place.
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

/// A point of a text, in every unit somebody counts in. All but `byte` are 1-based.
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
    /// As the user wrote it or as discovered below what he wrote, `/` between segments; `<stdin>` for standard input.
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
}

/// A second place of a finding, with a word about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Related {
    /// Where.
    pub place: ResolvedLocation,
    /// What is to be seen there.
    pub message: String,
}

/// What names an object.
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

/// Why a finding is not shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suppression {
    /// Where the words stand that silence it.
    pub place: ResolvedLocation,
    /// Its words about why; may be empty.
    pub reason: String,
    /// The other linter whose mark it is.
    pub peer: Option<&'static str>,
    /// What silences it.
    pub kind: SuppressionKind,
}

/// What silences a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SuppressionKind {
    /// A comment or an annotation beside it.
    InSource,
    /// A line of the file of known findings.
    Baseline,
    /// An entry of the configuration.
    Configuration,
}

/// A violation with its rule on it: what the user reads.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The rule's id.
    pub rule: Arc<str>,
    /// Which case of it.
    pub case: Option<Arc<str>>,
    /// The rule's group.
    pub group: Arc<str>,
    /// The address of the rule's page.
    pub url: Option<Arc<str>>,
    /// After everything that lowers it.
    pub severity: Severity,
    /// How sure the rule is.
    pub confidence: Confidence,
    /// What the API server itself does about it; nothing when it does not care.
    pub server: Option<ApiServerAction>,
    /// One line, lower case, names in backticks.
    pub message: String,
    /// What to write instead; may hold YAML to paste, indented for the place.
    pub help: Option<Arc<str>>,
    /// The place to point at.
    pub place: ResolvedLocation,
    /// The other places.
    pub related: Vec<Related>,
    /// How many of them, from the first, are a way from one object to the next that begins at the place.
    pub hops: usize,
    /// JSON pointer (RFC 6901) of the field inside the object.
    pub pointer: String,
    /// Whether that field is not there, and the place is of what lacks it.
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
    /// Set when something silences it.
    pub suppressed: Option<Box<Suppression>>,
}

/// What is wrong with a file that says how to lint: shown as a finding is, without a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// One line, lower case, names in backticks.
    pub message: String,
    /// The way out.
    pub help: Option<String>,
    /// The place to point at.
    pub place: ResolvedLocation,
    /// The other places.
    pub related: Vec<Related>,
}

/// What became of one input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// At least one object of it was linted, or settings of nodes.
    Linted,
    /// Nothing for us is in it: not Kubernetes, or empty.
    Nothing,
    /// It could not be understood, or must be rendered first.
    NotUnderstood,
}

/// One input and what became of it.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The path, as in `ResolvedLocation::path`.
    pub path: Arc<str>,
    /// What became of it.
    pub outcome: Outcome,
    /// Why, in words a person can act on; empty for a plain linted file.
    pub reason: String,
    /// Objects linted in it.
    pub objects: usize,
    /// How many of them have no schema, so that their fields were not checked.
    pub without_schema: usize,
    /// What it was linted together with, and why: `folder deploy`; empty for what was not read.
    pub set: Arc<str>,
}

impl Entry {
    /// The reason in the words that others share: `PATH` for the own one, which a command to run names.
    #[must_use]
    pub fn shared_reason(&self) -> String {
        self.reason.replace(&format!(" {} ", self.path), " PATH ")
    }
}

/// What was and was not linted.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// Every input, sorted by path.
    pub entries: Vec<Entry>,
}

impl Coverage {
    /// The number of objects linted.
    #[must_use]
    pub fn objects(&self) -> usize {
        self.entries.iter().map(|entry| entry.objects).sum()
    }

    /// The number of inputs with this outcome.
    #[must_use]
    pub fn count(&self, outcome: Outcome) -> usize {
        let same = |entry: &&Entry| entry.outcome == outcome;
        self.entries.iter().filter(same).count()
    }
}

/// Inputs that were linted as one set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileSetInfo {
    /// As in [`Entry::set`].
    pub set: Arc<str>,
    /// Why they are one set and no other inputs are in it, in a sentence.
    pub why: String,
    /// The paths of the inputs, sorted, those that nobody asked for among them.
    pub inputs: Vec<Arc<str>>,
}

/// One rule as renderers need it: what is said once, not per finding.
#[derive(Clone, Debug)]
pub struct RuleInfo {
    /// The id.
    pub id: Arc<str>,
    /// The group.
    pub group: Arc<str>,
    /// One sentence.
    pub summary: String,
    /// The page, Markdown.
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
    /// What was and was not linted.
    pub coverage: Coverage,
    /// Every rule that ran, sorted by id.
    pub rules: Vec<RuleInfo>,
    /// The sets, sorted by what they are called.
    pub sets: Vec<FileSetInfo>,
    /// What GitHub recognises the lines of findings by, by path and line; empty unless asked for, and without lines next to secrets.
    pub line_hashes: BTreeMap<Arc<str>, BTreeMap<u32, String>>,
}
