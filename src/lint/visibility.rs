//! Decides which findings count. Only [`hidden`] hides a finding, and it always gives the reason.

use std::sync::Arc;

use seaworthy_base::finding::{
    Concern, Confidence, Evidence, Finding, Hidden, Purpose, Related, Report, Severity,
    Suppression, SuppressionKind,
};

use super::Linter;

/// Fills in [`Finding::hidden`]. `existing` has, for each finding, the evidence that the change under review did not cause it.
pub(super) fn decide(
    linter: &Linter<'_>,
    report: &mut Report,
    existing: Vec<Option<Arc<Evidence>>>,
) {
    let mut in_baseline = Vec::new();
    if let Some(baseline) = linter.baseline {
        (in_baseline, report.stale) = baseline.find(report);
    }
    let (mut in_baseline, mut existing) = (in_baseline.into_iter(), existing.into_iter());
    for finding in &mut report.findings {
        let in_baseline = in_baseline.next().flatten();
        let mut suppression = finding
            .facts
            .suppression
            .as_deref()
            .cloned()
            .or(in_baseline);
        // The policy has already dropped the entries of the configuration that `enforce` forbids.
        let is_forbidden = |one: &mut Suppression| {
            finding.facts.is_enforced && one.kind != SuppressionKind::Configuration
        };
        if let Some(Suppression { place, .. }) = suppression.take_if(is_forbidden) {
            let message = "enforced rules cannot be suppressed".to_owned();
            finding.related.push(Related { place, message });
        }
        finding.hidden = hidden(finding, suppression, existing.next().flatten()).map(Box::new);
    }
}

/// The first reason that applies.
fn hidden(
    finding: &Finding,
    suppression: Option<Suppression>,
    existing: Option<Arc<Evidence>>,
) -> Option<Hidden> {
    let facts = &finding.facts;
    if let Some(suppression) = suppression {
        Some(Hidden::Suppressed(suppression))
    } else if let Some(evidence) = existing {
        Some(Hidden::Existing(evidence))
    } else if finding.confidence == Confidence::Possible {
        Some(Hidden::Possible)
    } else if !matters_in(facts.purpose.purpose, finding) {
        Some(Hidden::Purpose(facts.purpose.clone()))
    } else {
        None
    }
}

/// The table of `docs/how-findings-are-made.md`.
pub(super) fn matters_in(purpose: Purpose, finding: &Finding) -> bool {
    use Concern::{Disclosure, Function, Readiness, Syntax};
    use Purpose::{Production, Sample, Template, TestData, Unused, Vendored};

    finding.facts.is_enforced
        || match (purpose, finding.facts.concern) {
            (Production, _) => true,
            (Sample | Vendored, Syntax | Function) => finding.severity == Severity::Error,
            (Sample | Vendored, Readiness) => false,
            (Template, Syntax) => false,
            (Template, Function) => !finding.facts.is_unfilled,
            (Template, Readiness) => true,
            (Sample | Vendored | Template | Unused, Disclosure) => true,
            (Unused | TestData, _) => false,
        }
}
