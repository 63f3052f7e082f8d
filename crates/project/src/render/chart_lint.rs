//! Reports what `helm lint` rejects in a chart that the project maintains.

use seaworthy_base::budget::Budget;
use seaworthy_base::span::Location;
use seaworthy_helm::{Chart, LintError};

use super::{RenderProblem, Rendering};

/// The ID of the rule that reports what `helm lint` rejects. Without a case, the finding is the same for all values.
pub const LINT_FAILED: &str = "chart-lint-failed";

/// Adds the errors in the output, and those in the files if `checks_files`. Call it after everything else was added.
pub(super) fn add_lint_errors(
    rendering: &mut Rendering,
    chart: &Chart,
    in_output: Vec<LintError>,
    checks_files: bool,
    budget: &Budget,
) {
    if is_download(rendering.directory.as_deref().unwrap_or_default(), chart) {
        return;
    }
    let in_files = checks_files.then(|| chart.lint(budget));
    let in_files = in_files.into_iter().flatten().map(|it| (LINT_FAILED, it));
    let in_output = in_output
        .into_iter()
        .map(|it| ("chart-lint-failed/output", it));
    let used = rendering.output.files.len();
    for (rule, error) in in_files.chain(in_output) {
        let location = Location {
            source: rendering.output.add_file(&error.place.path),
            span: error.place.span,
        };
        let help = Some(error.help.to_owned());
        let problem = RenderProblem::new(rule, location, error.message, help);
        rendering.warnings.push(problem);
    }
    rendering.only_marked = rendering.output.files.len() - used;
}

/// Whether the chart is an archive, or is where kustomize unpacks its downloads.
fn is_download(directory: &str, chart: &Chart) -> bool {
    let (name, version) = (chart.name(), chart.version().trim_start_matches('v'));
    let is_of_kustomize = |prefix| directory.ends_with(&format!("{name}-{prefix}{version}/{name}"));
    directory.ends_with(".tgz") || ["", "v"].into_iter().any(is_of_kustomize)
}
