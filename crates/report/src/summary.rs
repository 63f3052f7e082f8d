//! Counts findings. Every format uses these numbers.

use std::collections::{BTreeMap, BTreeSet};

use seaworthy_base::files::RemoteKind;
use seaworthy_base::finding::{Coverage, Reason, Report, Severity};

use super::View;

/// The findings of a report, as a view writes them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Summary {
    /// The errors that count.
    pub(super) errors: usize,
    /// The warnings that count.
    pub(super) warnings: usize,
    /// The written findings of severity `info`.
    pub(super) info: usize,
    /// The findings that are written although they are hidden.
    pub(super) hidden: usize,
    /// The others, by their reason. `None` is for those of severity `info` that nothing hides.
    pub(super) not_shown: BTreeMap<Option<Reason>, NotShown>,
}

/// The findings that are not written for one reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct NotShown {
    pub(super) findings: usize,
    /// How many of them are errors.
    pub(super) errors: usize,
}

impl Summary {
    pub(super) fn of(report: &Report, view: &View) -> Self {
        let mut summary = Self::default();
        for finding in &report.findings {
            let reason = finding.hidden.as_ref().map(|hidden| hidden.reason());
            match (reason, finding.severity) {
                _ if !view.writes(finding) => {
                    let counts = summary.not_shown.entry(reason).or_default();
                    counts.findings += 1;
                    counts.errors += usize::from(finding.severity == Severity::Error);
                }
                (Some(_), _) => summary.hidden += 1,
                (None, Severity::Error) => summary.errors += 1,
                (None, Severity::Warning) => summary.warnings += 1,
                (None, Severity::Info) => summary.info += 1,
            }
        }
        summary
    }

    /// The findings that are not written, each with the word that `--show` takes.
    pub(super) fn not_shown(&self) -> impl Iterator<Item = (&'static str, NotShown)> {
        self.not_shown
            .iter()
            .map(|(reason, counts)| (reason.map_or("info", Reason::name), *counts))
    }
}

/// One sentence for all gaps that a download would close.
pub(super) fn pending_downloads(coverage: &Coverage) -> Option<String> {
    let entries = coverage.entries.iter();
    let pending: BTreeSet<_> = entries.filter_map(|entry| entry.pending.as_ref()).collect();
    let kinds = [
        (RemoteKind::Chart, "chart", "charts"),
        (RemoteKind::Repository, "Git repository", "Git repositories"),
        (RemoteKind::File, "remote file", "remote files"),
    ];
    let counted = |(kind, one, many)| match pending.iter().filter(|it| it.kind == kind).count() {
        0 => None,
        1 => Some(format!("1 {one}")),
        count => Some(format!("{count} {many}")),
    };
    let counts: Vec<_> = kinds.into_iter().filter_map(counted).collect();
    let subject = match counts.split_last()? {
        (only, []) => only.clone(),
        (last, others) => format!("{} and {last}", others.join(", ")),
    };
    let verb = if pending.len() == 1 { "is" } else { "are" };
    Some(format!("{subject} {verb} not downloaded; add `--download`"))
}
