//! Applies `enforce`: findings of these rules count even if a comment, an annotation or the baseline suppresses them.

use std::path::Path;

use super::Linter;
use crate::finding::{Related, Report, Suppression, SuppressionKind};

impl Linter<'_> {
    /// Lifts the suppressions of enforced rules. Call it again after applying a baseline.
    pub fn enforce(&self, report: &mut Report) {
        // The policy has already dropped the overrides that are not allowed.
        let is_local =
            |suppression: &Suppression| suppression.kind != SuppressionKind::Configuration;
        for finding in &mut report.findings {
            if finding.suppressed.as_deref().is_some_and(is_local)
                && self.policies[self.policy_of(Path::new(&*finding.place.path))]
                    .enforces(finding, self.rules)
                && let Some(suppression) = finding.suppressed.take()
            {
                finding.related.push(Related {
                    place: suppression.place,
                    message: "enforced rules cannot be suppressed".to_owned(),
                });
            }
        }
    }
}
