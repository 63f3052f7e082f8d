//! Assesses production readiness, as far as the files show it.

use super::area::Question;
use super::area_report::AreaReport;

/// The verdict on an area or on the whole cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Verdict {
    /// Something is broken or dangerous as written.
    NotFit,
    /// The files contain nothing about it.
    Unknown,
    /// A competent reviewer would not let it pass as it is.
    Reserved,
    /// There are no findings, but there are gaps or unanswered questions.
    Open,
    /// There are no findings and no gaps.
    Fit,
    /// The area is optional and not used.
    Absent,
}

impl Verdict {
    /// Returns the short label.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::NotFit => "not fit",
            Self::Unknown => "unknown",
            Self::Reserved => "reservations",
            Self::Open => "open questions",
            Self::Fit => "no findings",
            Self::Absent => "not used",
        }
    }

    /// Returns the headline of the survey.
    #[must_use]
    pub const fn sentence(self) -> &'static str {
        match self {
            Self::NotFit => "Not fit for production",
            Self::Unknown | Self::Absent => "Production readiness is unknown",
            Self::Reserved => "Not yet fit for production",
            Self::Open => "No findings, but open questions",
            Self::Fit => "Fit for production, as far as the files show",
        }
    }
}

/// A verdict with its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assessment {
    /// The verdict.
    pub verdict: Verdict,
    /// The reason, in one line.
    pub reason: String,
}

/// The counts for one area.
#[derive(Clone, Debug, Default)]
pub(super) struct AreaCounts {
    pub(super) errors: usize,
    pub(super) warnings: usize,
    pub(super) answers: usize,
    /// Required questions without an answer.
    pub(super) unanswered: Vec<Question>,
    pub(super) gaps: usize,
    pub(super) is_optional: bool,
}

/// Assesses one area.
pub(super) fn assess_area(tally: &AreaCounts) -> Assessment {
    let verdict = match tally {
        AreaCounts { errors: 1.., .. } => Verdict::NotFit,
        AreaCounts { warnings: 1.., .. } => Verdict::Reserved,
        AreaCounts {
            answers: 0,
            gaps: 0,
            is_optional: true,
            ..
        } => Verdict::Absent,
        AreaCounts { answers: 0, .. } => Verdict::Unknown,
        AreaCounts { gaps: 1.., .. } => Verdict::Open,
        AreaCounts { unanswered, .. } if !unanswered.is_empty() => Verdict::Open,
        AreaCounts { .. } => Verdict::Fit,
    };
    Assessment {
        verdict,
        reason: reason(verdict, tally),
    }
}

fn reason(verdict: Verdict, tally: &AreaCounts) -> String {
    let mut parts = Vec::new();
    if tally.errors + tally.warnings > 0 {
        parts.push(counts(tally.errors, tally.warnings));
    }
    match verdict {
        Verdict::Unknown => parts.push("not found in the checked files".to_owned()),
        Verdict::Absent => parts.push("this area is optional".to_owned()),
        _ => {
            let open = tally.unanswered.len();
            parts
                .extend((open > 0).then(|| number(open, "question is", "questions are") + " open"));
            let gaps = tally.gaps;
            parts.extend(
                (gaps > 0).then(|| number(gaps, "chart was", "charts were") + " not rendered"),
            );
        }
    }
    if parts.is_empty() {
        parts.push("its questions are answered".to_owned());
    }
    parts.join("; ")
}

fn number(count: usize, one: &str, many: &str) -> String {
    match count {
        1 => format!("1 {one}"),
        count => format!("{count} {many}"),
    }
}

/// `2 errors, 1 warning`.
fn counts(errors: usize, warnings: usize) -> String {
    let both = [
        (errors, "error", "errors"),
        (warnings, "warning", "warnings"),
    ];
    let some = both.into_iter().filter(|(count, ..)| *count > 0);
    let words: Vec<_> = some
        .map(|(count, one, many)| number(count, one, many))
        .collect();
    words.join(", ")
}

/// Assesses the whole cluster.
pub(super) fn assess_cluster(
    chapters: &[AreaReport<'_>],
    objects: usize,
    is_all_seen: bool,
) -> Assessment {
    let titles = |verdict: Verdict| {
        let same = chapters
            .iter()
            .filter(|chapter| chapter.assessment.verdict == verdict);
        same.map(|chapter| chapter.area.title()).collect::<Vec<_>>()
    };
    let errors = chapters.iter().map(|chapter| chapter.errors()).sum();
    let warnings = chapters.iter().map(|chapter| chapter.warnings()).sum();
    let unknown = titles(Verdict::Unknown);
    let open = titles(Verdict::Open);
    let (verdict, reason) = if errors > 0 {
        let areas = titles(Verdict::NotFit).join(", ");
        let mut reason = format!("{} ({areas})", counts(errors, 0));
        if warnings > 0 {
            reason += &format!(", {}", counts(0, warnings));
        }
        (Verdict::NotFit, reason)
    } else if objects == 0 {
        let reason = "the checked files contain no Kubernetes objects".to_owned();
        (Verdict::Unknown, reason)
    } else if !unknown.is_empty() {
        let mut reason = format!("no information on {}", unknown.join(", "));
        if warnings > 0 {
            reason += &format!("; {}", counts(0, warnings));
        }
        (Verdict::Unknown, reason)
    } else if warnings > 0 {
        let areas = titles(Verdict::Reserved).join(", ");
        let mut reason = format!("{} to resolve ({areas})", counts(0, warnings));
        if !open.is_empty() {
            reason += &format!("; incomplete information on {}", open.join(", "));
        }
        (Verdict::Reserved, reason)
    } else if !open.is_empty() {
        (
            Verdict::Open,
            format!("incomplete information on {}", open.join(", ")),
        )
    } else if !is_all_seen {
        (Verdict::Open, "not everything could be checked".to_owned())
    } else {
        (
            Verdict::Fit,
            "all areas were checked without findings".to_owned(),
        )
    };
    Assessment { verdict, reason }
}
