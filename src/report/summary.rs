//! How many findings there are, and how many are not shown.

use serde::Serialize;

use super::{Hidden, View};
use crate::finding::{Finding, Report, Severity};

/// The findings of a report, counted as a view shows them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Summary {
    /// Shown, of severity error.
    pub(super) errors: usize,
    /// Shown, of severity warning.
    pub(super) warnings: usize,
    /// Shown, of severity info.
    pub(super) info: usize,
    /// Shown although suppressed.
    pub(super) suppressed: usize,
    /// The others.
    pub(super) not_shown: NotShown,
}

/// Findings that are not shown, each counted under the first reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct NotShown {
    /// Suppressed.
    pub(super) suppressed: usize,
    /// With low confidence.
    pub(super) possible: usize,
    /// The findings with severity `info`.
    pub(super) info: usize,
}

impl Summary {
    /// Counts the findings of a report.
    pub(super) fn of(report: &Report, view: &View) -> Self {
        Self::count(report.findings.iter(), view)
    }

    /// Counts these findings.
    pub(super) fn count<'f>(findings: impl Iterator<Item = &'f Finding>, view: &View) -> Self {
        let mut summary = Self::default();
        for finding in findings {
            let counter = match view.hides(finding) {
                Some(Hidden::Suppressed) => &mut summary.not_shown.suppressed,
                Some(Hidden::Possible) => &mut summary.not_shown.possible,
                Some(Hidden::Info) => &mut summary.not_shown.info,
                None if finding.suppressed.is_some() => &mut summary.suppressed,
                None => match finding.severity {
                    Severity::Error => &mut summary.errors,
                    Severity::Warning => &mut summary.warnings,
                    Severity::Info => &mut summary.info,
                },
            };
            *counter += 1;
        }
        summary
    }
}
