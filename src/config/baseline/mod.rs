//! The baseline: a file of accepted findings.
//!
//! An entry identifies a finding by rule, object, field and value, so it survives moving and reformatting. The file has one
//! sorted line per finding, which keeps diffs readable.

mod key;
mod matching;

use std::collections::HashSet;
use std::fmt;
use std::path::{Path, PathBuf};

use seaworthy_base::files::Locator;
use seaworthy_base::finding::{
    Finding, Outcome, Problem, Report, ResolvedLocation, Suppression, SuppressionKind,
};
use seaworthy_base::span::Span;
use seaworthy_project::source::{confine_link, read_file, shown};
use seaworthy_report::View;
use seaworthy_yaml::{Node, Syntax, Tree};
use serde_json::Value;

use super::find::ConfigError;
use super::read::{ConfigReader, KeyDefinition, Keyed, Noun, Read, key, mark};
use key::{FindingKey, KeyBuilder};

/// The version of the file that is written and read.
const VERSION: u32 = 1;

/// The entries of a baseline file. `Display` writes the file.
#[derive(Debug, Default)]
pub struct Baseline {
    version: Option<u32>,
    entries: Vec<BaselineEntry>,
    path: PathBuf,
}

/// One finding in the baseline, with its location if it was read from the file.
#[derive(Clone, Debug, Default)]
struct BaselineEntry {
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
            .map_err(|error| ConfigError::from_text(file, error))?;
        let mut tree = Tree::default();
        tree.parse(&text, Syntax::Json);
        let mut reader = ConfigReader::new(Locator::new(shown(file).into(), &text));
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

    /// Finds the entry of each finding that is not suppressed otherwise, and the stale entries among the files and rules of this run.
    #[must_use]
    pub fn find(&self, report: &Report) -> (Vec<Option<Suppression>>, Vec<Problem>) {
        let keys = KeyBuilder::new(&self.path);
        let open = report.findings.iter().map(|finding| {
            finding
                .facts
                .suppression
                .is_none()
                .then(|| keys.known(finding))
        });
        let known: Vec<_> = self
            .entries
            .iter()
            .map(|entry| Some(entry.known.clone()))
            .collect();
        let found = matching::pair(known, open.collect());
        let used: HashSet<_> = found.iter().flatten().copied().collect();
        let scope = RunScope::of(report, &keys);
        let entries = self.entries.iter().enumerate();
        let stale =
            entries.filter(|(index, entry)| !used.contains(index) && scope.covers(&entry.known));
        let suppression = |index: Option<usize>| {
            Some(Suppression {
                place: self.entries[index?].place.clone()?,
                reason: String::new(),
                peer: None,
                kind: SuppressionKind::Baseline,
            })
        };
        (
            found.into_iter().map(suppression).collect(),
            stale
                .filter_map(|(_, entry)| entry.stale_problem())
                .collect(),
        )
    }

    /// Replaces the entries with the shown findings. Entries for files and rules outside this run are kept.
    #[must_use]
    pub fn renewed(self, report: &Report, view: &View) -> Self {
        let keys = KeyBuilder::new(&self.path);
        let scope = RunScope::of(report, &keys);
        let shown =
            seaworthy_report::shown(report, view).filter(|finding| finding.hidden.is_none());
        let shown = shown.map(|finding| BaselineEntry {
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

/// For each finding, the index of the same finding in `before`, matched as in a baseline. Suppressed findings have none.
#[must_use]
pub fn counterparts(findings: &[Finding], before: &[Finding]) -> Vec<Option<usize>> {
    let keys = KeyBuilder::new(Path::new(""));
    let key = |finding: &Finding| {
        finding
            .facts
            .suppression
            .is_none()
            .then(|| keys.known(finding))
    };
    matching::pair(
        before.iter().map(key).collect(),
        findings.iter().map(key).collect(),
    )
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
        let inputs = inputs.filter(|input| input.outcome != Outcome::NotChecked);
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

impl BaselineEntry {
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

    fn keys() -> Vec<KeyDefinition<Self>> {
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

impl Read for BaselineEntry {
    fn noun() -> Noun {
        Noun::new("a finding", "findings")
    }

    fn schema() -> Value {
        FindingKey::schema_of_keys()
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let known = FindingKey::read_keys(node, reader)?;
        let place = Some(reader.places.place(mark(node)));
        Some(Self { known, place })
    }
}
