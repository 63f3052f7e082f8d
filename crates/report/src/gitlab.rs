//! GitLab Code Quality: <https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format>.
//!
//! GitLab has no columns, does not show the rule, and needs unique fingerprints. Suppressed findings are left out.

use std::io;

use seaworthy_base::finding::{Finding, Report, Severity};
use serde_json::{Value, json};

use super::fingerprint::fingerprints;
use super::{Lazy, View, message_with_template, relative, title, visible, write_json};

/// Writes an array of the shown findings.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let findings = report.findings.iter().zip(fingerprints(report));
    let issues: Vec<_> = findings
        .filter(|(finding, _)| view.writes(finding) && finding.hidden.is_none())
        .map(|(finding, fingerprint)| Lazy(move || issue(finding, &fingerprint)))
        .collect();
    write_json(&issues, out)
}

fn issue(finding: &Finding, fingerprint: &str) -> Value {
    let (place, message) = (&finding.place, message_with_template(finding));
    json!({
        "description": format!("{}: {}", title(finding), visible::line(&message)),
        "check_name": title(finding),
        "fingerprint": fingerprint,
        "severity": match finding.severity {
            Severity::Error => "critical",
            Severity::Warning => "major",
            Severity::Info => "info",
        },
        "location": {
            "path": relative(&place.path),
            "lines": {"begin": place.start.line, "end": place.end.line.max(place.start.line)},
        },
    })
}
