//! Mistakes in templates that the default values do not reach, or that Helm accepts in silence.

mod braces;
mod printed;
mod walk;

use seaworthy_base::budget::Budget;

use super::chart::Package;
use super::{Chart, Error, FileSpan};

pub(super) use printed::PrintedMistakes;

/// Upper limit for the results of one search.
const MAX_MISTAKES: usize = 50;

/// Something that renders, but not as its author meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TemplateMistake {
    /// What is wrong.
    pub kind: TemplateMistakeKind,
    /// The expression or the text in the template.
    pub place: FileSpan,
    /// The value that is printed there.
    pub value: Option<FileSpan>,
}

/// The kinds of [`TemplateMistake`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TemplateMistakeKind {
    /// `default true`, which also replaces `false`.
    DefaultTrue,
    /// A path is text, because it has no braces.
    BracesMissing,
    /// `.Files.Get` of this name, which the chart does not have.
    FileMissing(String),
    /// A mapping is printed as `map[key:value]`.
    GoText,
    /// An integer is printed as `1e+06`.
    Exponent,
}

/// The mistakes in all branches of a chart's templates.
#[derive(Clone, Debug, Default)]
pub struct TemplateReview {
    /// Each expression that fails whenever it runs, with the location and the message that rendering gives it.
    pub errors: Vec<Error>,
    /// What Helm accepts.
    pub mistakes: Vec<TemplateMistake>,
}

impl Chart {
    /// Reads all branches of the templates without rendering them. Archives and dependencies from a repository are skipped.
    #[must_use]
    pub fn review_templates(&self, budget: &Budget) -> TemplateReview {
        if is_downloaded(&self.root) {
            return TemplateReview::default();
        }
        super::render::with_large_stack(|| walk::review(self, budget))
    }

    /// The chart and its subcharts, each with whether it is maintained together with the chart.
    fn packages(&self) -> Vec<(&Package, bool)> {
        let (mut all, mut next) = (vec![(&self.root, !is_downloaded(&self.root))], 0);
        while let Some(&(parent, is_maintained)) = all.get(next) {
            all.extend(parent.children.iter().map(|child| {
                let is_remote = parent.dependencies.iter().any(|dependency| {
                    let repository = &dependency.remote.repository;
                    dependency.remote.name == child.name
                        && !repository.is_empty()
                        && !repository.starts_with("file://")
                });
                (child, is_maintained && !is_remote && !is_downloaded(child))
            }));
            next += 1;
        }
        all
    }
}

fn is_downloaded(package: &Package) -> bool {
    let mut names = package.path.split('/');
    seaworthy_base::files::is_download(&package.path) || names.any(|name| name.ends_with(".tgz"))
}
