//! The findings about a chart's templates that do not stop its rendering.

use std::collections::BTreeSet;
use std::sync::Arc;

use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::Location;
use seaworthy_helm::{ErrorCause, TemplateMistake, TemplateMistakeKind, TemplateReview};
use seaworthy_yaml::Tree;

use super::chart_findings::{self, Locate};
use super::{RENDER_FAILED, RenderProblem, paths};

/// Adds the mistakes of all branches. Returns the locations of the errors that rendering has not reported.
///
/// `has_parent` says whether another chart depends on this one, and so can define its helpers.
pub(super) fn add_review(
    review: &TemplateReview,
    has_parent: bool,
    problems: &mut Vec<RenderProblem>,
    locate: &mut Locate<'_>,
) -> Vec<Location> {
    let mut unreached = Vec::new();
    let errors = review.errors.iter();
    for error in errors.filter(|error| !has_parent || error.cause != ErrorCause::UndefinedTemplate)
    {
        let problem = chart_findings::error_problem(error, Location::default(), locate);
        let is_same = |known: &RenderProblem| {
            known.rule == RENDER_FAILED && known.location == problem.location
        };
        if !problems.iter().any(is_same) {
            unreached.push(problem.location);
            problems.push(problem);
        }
    }
    problems.extend(mistake_problems(&review.mistakes, locate));
    unreached
}

pub(super) fn mistake_problems(
    mistakes: &[TemplateMistake],
    locate: &mut Locate<'_>,
) -> Vec<RenderProblem> {
    let problem = |mistake: &TemplateMistake| {
        let (rule, message) = match &mistake.kind {
            TemplateMistakeKind::DefaultTrue => (
                "chart-template-doubtful/default-true",
                "switch cannot be turned off, because `default` turns it on again".to_owned(),
            ),
            TemplateMistakeKind::BracesMissing => (
                "chart-template-doubtful/braces-missing",
                "`{{` and `}}` are missing, so the path is printed as text".to_owned(),
            ),
            TemplateMistakeKind::FileMissing(name) => (
                "chart-template-doubtful/file-missing",
                format!("the chart has no file `{name}`, so the result is empty"),
            ),
            TemplateMistakeKind::GoText => (
                "chart-template-doubtful/go-text",
                "a mapping is printed as Go text, such as `map[key:value]`".to_owned(),
            ),
            TemplateMistakeKind::Exponent => (
                "chart-template-doubtful/exponent",
                "a large number is printed with an exponent, such as `1e+06`".to_owned(),
            ),
        };
        let location = locate(&mistake.place);
        let value = mistake.value.iter();
        RenderProblem {
            related: value
                .map(|value| (locate(value), "value set here".to_owned()))
                .collect(),
            ..RenderProblem::new(rule, location, message, None)
        }
    };
    mistakes.iter().map(problem).collect()
}

/// The directories that charts name as `file://` dependencies. Their parents can supply globals and helpers.
pub(super) fn local_dependencies(
    files: &dyn ProjectFiles,
    charts: &[Arc<str>],
) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for chart in charts {
        let texts = ["Chart.yaml", "requirements.yaml"]
            .into_iter()
            .filter_map(|name| files.text(&paths::below(chart, name)));
        for text in texts.filter(|text| text.contains("file://")) {
            let tree = Tree::from_yaml(&text);
            let root = tree.documents().find_map(|document| document.root());
            let entries = root
                .into_iter()
                .flat_map(|root| root.items_at("dependencies"));
            found.extend(entries.filter_map(|entry| {
                paths::join(chart, entry.text_at("repository")?.strip_prefix("file://")?)
            }));
        }
    }
    found
}
