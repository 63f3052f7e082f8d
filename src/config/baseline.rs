//! The baseline: a file of accepted findings.
//!
//! An entry identifies a finding by rule, object, field and value, so it survives moving and reformatting. The file has one
//! sorted line per finding, which keeps diffs readable.

mod key;
mod matching;

use std::collections::HashSet;
use std::fmt;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::find::ConfigError;
use super::read::{Key, Keyed, Noun, Read, Reader, key, mark};
use crate::finding::{Finding, Outcome, Problem, Report, ResolvedLocation};
use crate::report::{self, View};
use crate::source::{Locator, confine_link, read_file, shown};
use crate::span::Span;
use crate::yaml::{Node, Syntax, Tree};
use key::{FindingKey, KeyBuilder};

/// The version of the file that is written and read.
const VERSION: u32 = 1;

/// The entries of a baseline file. `Display` writes the file.
#[derive(Debug, Default)]
pub struct Baseline {
    version: Option<u32>,
    entries: Vec<Entry>,
    path: PathBuf,
}

/// One finding in the baseline, with its location if it was read from the file.
#[derive(Clone, Debug, Default)]
struct Entry {
    known: FindingKey,
    place: Option<ResolvedLocation>,
}

impl Baseline {
    /// Reads the file.
    ///
    /// # Errors
    ///
    /// When it is missing or invalid.
    pub fn load(file: &Path) -> Result<Self, ConfigError> {
        let text = confine_link(file)
            .and_then(|()| read_file(file))
            .map_err(|error| ConfigError::of_text(file, error))?;
        let mut tree = Tree::default();
        tree.parse(&text, Syntax::Json);
        let mut reader = Reader::new(Locator::new(shown(file).into(), &text));
        let baseline: Self = reader.root(&tree).unwrap_or_default();
        if reader.problems.is_empty() && baseline.version != Some(VERSION) {
            let message =
                format!("unsupported baseline version; this release reads version {VERSION}");
            let problem = reader.problem(Span::default(), message);
            problem.help =
                Some("delete the file and create it again with `--write-baseline`".to_owned());
        }
        match reader.problems {
            problems if problems.is_empty() => Ok(Self {
                path: file.to_owned(),
                ..baseline
            }),
            problems => Err(ConfigError::Wrong(problems)),
        }
    }

    /// Suppresses one finding per entry. Returns the stale entries among the files and rules of this run.
    #[must_use]
    pub fn apply(&self, report: &mut Report) -> Vec<Problem> {
        let keys = KeyBuilder::new(&self.path);
        let new = report.findings.iter_mut();
        let new = new.filter(|finding| finding.suppressed.is_none());
        let new = new.map(|finding| (keys.known(finding), finding)).collect();
        let gone = matching::suppress_matching(&self.entries, new);
        let scope = RunScope::of(report, &keys);
        let gone = gone.into_iter().filter(|entry| scope.covers(&entry.known));
        gone.filter_map(Entry::stale_problem).collect()
    }

    /// Replaces the entries with the shown findings. Entries for files and rules outside this run are kept.
    #[must_use]
    pub fn renewed(self, report: &Report, view: &View) -> Self {
        let keys = KeyBuilder::new(&self.path);
        let scope = RunScope::of(report, &keys);
        let shown = report::shown(report, view).filter(|finding| finding.suppressed.is_none());
        let shown = shown.map(|finding| Entry {
            known: keys.known(finding),
            place: None,
        });
        let old = self.entries.into_iter();
        let old = old.filter(|entry| !scope.covers(&entry.known));
        let mut entries: Vec<_> = shown.chain(old).collect();
        entries.sort_by(|left, right| left.known.cmp(&right.known));
        Self { entries, ..self }
    }

    /// Creates an empty baseline.
    #[must_use]
    pub fn new(file: &Path) -> Self {
        Self {
            path: file.to_owned(),
            ..Self::default()
        }
    }

    /// The file.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Returns the number of entries.
    #[must_use]
    pub fn count(&self) -> usize {
        self.entries.len()
    }
}

/// Removes the findings that `before` also has, matched as in a baseline. Returns how many it removed.
#[must_use]
pub fn keep_new(report: &mut Report, before: &Report) -> usize {
    let keys = KeyBuilder::new(Path::new(""));
    let old = before
        .findings
        .iter()
        .filter(|old| !has_spread(old, report));
    let old = old.filter(|finding| finding.suppressed.is_none());
    let old = old.map(|finding| Entry {
        known: keys.known(finding),
        place: Some(finding.place.clone()),
    });
    let old: Vec<_> = old.collect();
    let was_suppressed = |finding: &Finding| finding.suppressed.is_some();
    let before: Vec<_> = report.findings.iter().map(was_suppressed).collect();
    let open = report.findings.iter_mut();
    let open = open.filter(|finding| finding.suppressed.is_none());
    let open = open.map(|finding| (keys.known(finding), finding)).collect();
    matching::suppress_matching(&old, open);
    let count = report.findings.len();
    let mut before = before.into_iter();
    let is_kept = |finding: &Finding| before.next() == Some(true) || finding.suppressed.is_none();
    report.findings.retain(is_kept);
    count - report.findings.len()
}

/// Whether a finding that only some overlays had is now in another one.
fn has_spread(old: &Finding, now: &Report) -> bool {
    let is_same = |new: &&Finding| {
        new.rule == old.rule && new.place.path == old.place.path && new.pointer == old.pointer
    };
    let is_wider = |new: &Finding| new.only_in.is_empty() || new.only_in.len() > old.only_in.len();
    !old.only_in.is_empty() && now.findings.iter().filter(is_same).map(is_wider).min() == Some(true)
}

impl fmt::Display for Baseline {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{{\"version\": {VERSION}, \"findings\": [")?;
        for (index, entry) in self.entries.iter().enumerate() {
            let comma = if index == 0 { "" } else { "," };
            write!(out, "{comma}\n  {}", entry.known.row())?;
        }
        writeln!(out, "\n]}}")
    }
}

/// The rules and files of a run.
struct RunScope<'r> {
    rules: HashSet<&'r str>,
    paths: HashSet<String>,
    keys: &'r KeyBuilder,
}

impl<'r> RunScope<'r> {
    fn of(report: &'r Report, keys: &'r KeyBuilder) -> Self {
        let inputs = report.coverage.entries.iter();
        let inputs = inputs.filter(|input| input.outcome != Outcome::NotUnderstood);
        Self {
            rules: report.rules.iter().map(|info| &*info.id).collect(),
            paths: inputs.map(|input| keys.path(&input.path)).collect(),
            keys,
        }
    }

    /// Whether the run covers an entry: its rule ran, and its file was checked or deleted.
    fn covers(&self, known: &FindingKey) -> bool {
        let rule = known.rule.split('/').next().unwrap_or_default();
        let is_gone = || !self.keys.directory.join(&*known.path).exists();
        self.rules.contains(rule) && (self.paths.contains(&*known.path) || is_gone())
    }
}

impl Entry {
    fn stale_problem(&self) -> Option<Problem> {
        let FindingKey {
            rule, object, path, ..
        } = &self.known;
        let of = object.as_deref().unwrap_or(path);
        Some(Problem {
            message: format!("`{rule}` no longer occurs in `{of}`"),
            help: None,
            place: self.place.clone()?,
            related: Vec::new(),
        })
    }
}

impl Keyed for Baseline {
    const NAME: &'static str = "the baseline";

    fn keys() -> Vec<Key<Self>> {
        vec![
            key(
                "version",
                "The version of this file's format.",
                |own: &mut Self| &mut own.version,
            )
            .required(),
            key("findings", "The accepted findings.", |own: &mut Self| {
                &mut own.entries
            })
            .required(),
        ]
    }
}

impl Read for Entry {
    fn noun() -> Noun {
        Noun::new("a finding", "findings")
    }

    fn schema() -> Value {
        FindingKey::schema_of_keys()
    }

    fn read(node: Node<'_>, reader: &mut Reader<'_>) -> Option<Self> {
        let known = FindingKey::read_keys(node, reader)?;
        let place = Some(reader.places.place(mark(node)));
        Some(Self { known, place })
    }
}
