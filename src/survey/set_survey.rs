//! The facts about one set, as owned data that outlives its source text.

use std::sync::Arc;

use serde::Serialize;

use super::area::{Area, Question};

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SourceLine {
    /// As in [`seaworthy_base::finding::ResolvedLocation::path`].
    pub path: Arc<str>,
    /// The 1-based line number.
    pub line: u32,
}

/// An answer from the manifests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The question.
    pub question: Question,
    /// The answer, names in backticks.
    pub text: String,
    /// The locations of the evidence; empty if the answer is from the configuration.
    pub locations: Vec<SourceLine>,
}

/// The answer of a set that needs no storage class. It is dropped if another set has one.
pub(super) const NO_CLASS: &str = "none is needed: no checked workload uses a claim";

/// Something that the manifests refer to but that could not be checked.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unchecked {
    /// The area it belongs to.
    pub area: Area,
    /// The description and the reason.
    pub text: String,
    /// The location of the reference.
    pub spot: SourceLine,
}

/// A node of the dependency graph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlatformPart {
    /// The type, such as `Deployment` or `registry`.
    pub kind: String,
    /// The name, with the namespace if it has one: `shop/web`.
    pub name: String,
    /// The role, if known.
    pub role: Option<&'static str>,
    /// The location of its definition or first reference.
    pub spot: SourceLine,
}

/// Why one part needs another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum NeedReason {
    /// It pulls images from the target.
    Image,
    /// It stores data in the target.
    Storage,
    /// It reads this Secret.
    Secret,
    /// It reads this configuration.
    Config,
    /// The target creates or serves it.
    Operator,
    /// It forwards requests to the target.
    Route,
    /// Its manifests come from the target.
    Source,
    /// It is applied after the target.
    Order,
}

impl NeedReason {
    /// Returns a one-word label.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Image => "image",
            Self::Storage => "storage",
            Self::Secret => "secret",
            Self::Config => "config",
            Self::Operator => "operator",
            Self::Route => "route",
            Self::Source => "source",
            Self::Order => "order",
        }
    }
}

/// An edge of the dependency graph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartDependency {
    /// The index of the dependent part.
    pub from: usize,
    /// The index of the dependency.
    pub to: usize,
    /// The type of dependency.
    pub reason: NeedReason,
    /// The location of the evidence.
    pub spot: SourceLine,
}

/// The facts about one set.
#[derive(Clone, Debug, Default)]
pub struct SetSurvey {
    /// The description of the set.
    pub set: String,
    /// Whether the set is known to contain every object of its cluster.
    pub is_complete: bool,
    /// The number of objects.
    pub objects: usize,
    /// The answers to the survey's questions.
    pub answers: Vec<Answer>,
    /// The parts that could not be checked.
    pub gaps: Vec<Unchecked>,
    /// The nodes of its graph.
    pub parts: Vec<PlatformPart>,
    /// The edges of its graph.
    pub needs: Vec<PartDependency>,
}
