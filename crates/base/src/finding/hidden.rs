//! Why a finding does not count, and the facts from which that is decided.

use std::fmt;
use std::sync::Arc;

use super::{Concern, ObjectName, ResolvedLocation, RuleClass};

/// Why a finding does not count, with the evidence. It is written only if `--show` has its [`Reason`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hidden {
    /// A comment, an annotation, the configuration or the baseline accepts it.
    Suppressed(Suppression),
    /// The change under review did not cause it.
    Existing(Arc<Evidence>),
    /// The files do not prove it.
    Possible,
    /// It does not matter in a file with this purpose.
    Purpose(FilePurpose),
}

/// The kinds of [`Hidden`], as `--show` takes them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// A comment, an annotation or the configuration.
    Suppressed,
    /// The baseline.
    Baseline,
    /// It existed before the change.
    Existing,
    /// Missing proof.
    Possible,
    /// The purpose of its file.
    Purpose(Purpose),
}

impl Hidden {
    /// Its kind.
    #[must_use]
    pub fn reason(&self) -> Reason {
        match self {
            Self::Suppressed(one) if one.kind == SuppressionKind::Baseline => Reason::Baseline,
            Self::Suppressed(_) => Reason::Suppressed,
            Self::Existing(_) => Reason::Existing,
            Self::Possible => Reason::Possible,
            Self::Purpose(file) => Reason::Purpose(file.purpose),
        }
    }

    /// The path and the line of the evidence.
    #[must_use]
    pub fn place(&self) -> Option<(&str, Option<u32>)> {
        let evidence = match self {
            Self::Suppressed(Suppression { place, .. }) => {
                return Some((&place.path, Some(place.start.line)));
            }
            Self::Existing(evidence) => evidence,
            Self::Possible => return None,
            Self::Purpose(file) => file.evidence.as_ref()?,
        };
        Some((&evidence.path, evidence.line))
    }
}

impl Reason {
    /// Its name in reports and for `--show`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Suppressed => "suppressed",
            Self::Baseline => "baseline",
            Self::Existing => "existing",
            Self::Possible => "possible",
            Self::Purpose(purpose) => purpose.name(),
        }
    }
}

/// An entry that accepts a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suppression {
    /// The location of the suppression.
    pub place: ResolvedLocation,
    /// The user's reason; can be empty.
    pub reason: String,
    /// The other linter that it was written for.
    pub peer: Option<&'static str>,
    /// The kind of suppression.
    pub kind: SuppressionKind,
}

/// The source of a suppression.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SuppressionKind {
    /// A comment or an annotation beside it.
    InSource,
    /// An entry of the baseline.
    Baseline,
    /// An entry of the configuration.
    Configuration,
}

/// What a file is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Purpose {
    /// It is applied to a cluster that matters.
    #[default]
    Production,
    /// A program or a user completes it before it is applied.
    Template,
    /// It is documentation, or for a development cluster.
    Sample,
    /// Another project maintains it, or a program generates it.
    Vendored,
    /// Nothing applies it.
    Unused,
    /// It is the input or the expected output of a test.
    TestData,
}

impl Purpose {
    /// Every purpose with its name in the configuration, in reports and for `--show`.
    pub const NAMES: [(&'static str, Self); 6] = [
        ("production", Self::Production),
        ("template", Self::Template),
        ("sample", Self::Sample),
        ("vendored", Self::Vendored),
        ("unused", Self::Unused),
        ("test-data", Self::TestData),
    ];

    /// Its name in [`Self::NAMES`].
    #[must_use]
    pub const fn name(self) -> &'static str {
        Self::NAMES[self as usize].0
    }
}

/// The purpose of a file, and how it is known. The default is production, which needs no evidence.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct FilePurpose {
    /// What the file is for.
    pub purpose: Purpose,
    /// Why.
    pub evidence: Option<Arc<Evidence>>,
}

/// The fact that gives a file its purpose.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Evidence {
    /// A clause that follows "because".
    pub because: String,
    /// The file or directory that shows it, as reports show paths.
    pub path: Arc<str>,
    /// The line in that file, from 1.
    pub line: Option<u32>,
}

impl FilePurpose {
    /// Creates a purpose with its [`Evidence`].
    #[must_use]
    pub fn new(
        purpose: Purpose,
        because: impl Into<String>,
        path: impl Into<Arc<str>>,
        line: Option<u32>,
    ) -> Self {
        let evidence = Evidence {
            because: because.into(),
            path: path.into(),
            line,
        };
        Self {
            purpose,
            evidence: Some(Arc::new(evidence)),
        }
    }

    /// Whether the file is meant for production.
    #[must_use]
    pub fn is_production(&self) -> bool {
        self.purpose == Purpose::Production
    }

    /// Whether a cluster might ever get the objects of the file.
    #[must_use]
    pub fn is_applied(&self) -> bool {
        !matches!(self.purpose, Purpose::TestData | Purpose::Unused)
    }
}

/// Writes `sample, because it is in a directory of this name (docs)`.
impl fmt::Display for FilePurpose {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.purpose.name())?;
        match self.evidence.as_deref() {
            Some(Evidence {
                because,
                path,
                line: Some(line),
            }) => write!(out, ", because {because} ({path}:{line})"),
            Some(Evidence {
                because,
                path,
                line: None,
            }) => write!(out, ", because {because} ({path})"),
            None => Ok(()),
        }
    }
}

/// What the pipeline knows about a finding, apart from what the user reads.
#[derive(Clone, Debug, Default)]
pub struct Facts {
    /// That of its rule.
    pub concern: Concern,
    /// That of its rule.
    pub class: Option<RuleClass>,
    /// That of its file.
    pub purpose: FilePurpose,
    /// How its object gets into a cluster.
    pub delivery: Delivery,
    /// What it depends on.
    pub variance: Variance,
    /// The comment, annotation or entry of the configuration that matches it.
    pub suppression: Option<Box<Suppression>>,
    /// The object that it misses.
    pub absent: Option<Arc<ObjectName>>,
    /// Whether its field is missing, empty or a placeholder.
    pub is_unfilled: bool,
    /// Whether the configuration sets its severity.
    pub has_set_severity: bool,
    /// Whether its rule is a custom one, whose texts can come from a stranger.
    pub is_custom: bool,
    /// Whether `enforce` lists its rule or case.
    pub is_enforced: bool,
    /// Whether the paths on the command line select it.
    pub is_requested: bool,
    /// Whether its part of the project could not be built before the change under review.
    pub was_unbuilt: bool,
    /// Whether its file is checked as written, because the build that uses it fails.
    pub is_unbuilt: bool,
}

/// What a finding of a rendering depends on. That decides whether its message names the rendering.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Variance {
    /// Only the files of a chart. The message never names it.
    Files,
    /// The values of an environment. The message always names it.
    Environment,
    /// Anything else. The message names it unless all renderings of the file have the finding.
    #[default]
    Rendering,
}

/// How an object gets into a cluster, from the least certain way to the most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Delivery {
    /// The kustomization in its directory does not list it.
    Unlisted,
    /// The files do not show how.
    #[default]
    Unknown,
    /// Flux or Argo CD deploys it.
    GitOps,
}
