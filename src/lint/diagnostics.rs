//! Turns what rendering revealed into violations and gaps.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use seaworthy_base::files::Download;
use seaworthy_base::finding::{FileCoverage, Label, Violation};
use seaworthy_base::span::SourceId;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{RuleViolation, fix, violation_at};
use seaworthy_project::render::{BUILD_FAILED, RenderProblem};

use super::coverage::gap;
use super::source_map::{MappedText, SourceMap};
use super::{Input, Linter};

/// The errors and warnings of all renderings of a set.
pub(super) fn violations(linter: &Linter<'_>, map: &SourceMap<'_>) -> Vec<RuleViolation> {
    let of_text = |text: &MappedText<'_>| {
        let rendering = text.rendering;
        let error = rendering.error.iter().filter(|error| {
            error.rule == seaworthy_project::render::RENDER_FAILED
                || !is_at_placeholder(text, error)
        });
        // The branches of a copied chart that nothing reaches are the concern of its authors.
        let is_relevant = |problem: &&RenderProblem| {
            let mut unreached = rendering.chart.iter().flat_map(|chart| &chart.unreached);
            !unreached.any(|at| *at == problem.location) || !text.is_vendored(problem.location)
        };
        error
            .chain(rendering.warnings.iter().filter(is_relevant))
            .filter_map(|diagnostic| violation(linter, text, diagnostic))
            .collect::<Vec<_>>()
    };
    map.texts.iter().flat_map(of_text).collect()
}

/// One entry for each thing that could not be rendered.
pub(super) fn gaps(map: &SourceMap<'_>, inputs: &[Input]) -> Vec<FileCoverage> {
    let mut entries = Vec::new();
    for text in &map.texts {
        let downloads = text.rendering.download_gaps();
        let pending: FxHashMap<_, _> = downloads
            .filter(|(.., download)| **download == Download::Pending)
            .map(|(gap, remote, _)| (&gap.reason, Arc::new(remote.clone())))
            .collect();
        let gaps = text
            .rendering
            .output
            .gaps
            .iter()
            .map(|gap| (gap.location, gap.reason.clone()));
        let failure = text
            .rendering
            .error
            .iter()
            .map(|error| (error.location, format!("not built: {}", error.message)));
        entries.extend(gaps.chain(failure).map(|(location, reason)| FileCoverage {
            pending: pending.get(&reason).cloned(),
            ..gap(
                &inputs[text.locate(location).source.0 as usize].path,
                &reason,
            )
        }));
    }
    entries
}

/// One entry for each text on which a check ran out of its budget.
pub(super) fn over_budget(
    checks: Vec<(SourceId, String)>,
    inputs: &[Input],
) -> impl Iterator<Item = FileCoverage> {
    checks.into_iter().map(|(source, check)| {
        let reason = format!("{check} is too large for its share of the time and memory budget");
        gap(&inputs[source.0 as usize].path, &reason)
    })
}

/// Whether an error is about a placeholder, which a script fills in before it runs kustomize.
fn is_at_placeholder(text: &MappedText<'_>, error: &RenderProblem) -> bool {
    let written = text
        .text_at(text.locate(error.location))
        .trim_matches(['"', '\'']);
    error.rule == BUILD_FAILED
        && text.part.unit.owner.is_none()
        && !written.contains('\n')
        && placeholder::is_placeholder(written)
}

fn violation(
    linter: &Linter<'_>,
    text: &MappedText<'_>,
    diagnostic: &RenderProblem,
) -> Option<RuleViolation> {
    let base = linter.base.as_ref();
    let dropped = base.and_then(|base| base.upgrades.rule_for(text.part, diagnostic));
    let mut words = dropped.unwrap_or(diagnostic.rule).split('/');
    let id = words.next()?;
    let index = linter.rules.iter().position(|rule| *rule.id == *id)?;
    let labels = diagnostic.related.iter().map(|(location, message)| Label {
        location: text.locate(*location),
        message: message.clone(),
    });
    let at = text.locate(diagnostic.location);
    let fix = (id == super::rewrites::RULE).then(|| fix::fix_deprecated_field(text.file(at), at));
    let violation = Violation {
        fix: fix.flatten(),
        case: words.next().map(Arc::from),
        help: diagnostic.help.clone(),
        labels: labels.collect(),
        ..violation_at(at, &diagnostic.message)
    };
    Some((index, linter.rules[index].with_help(violation, None)))
}
