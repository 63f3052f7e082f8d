//! SARIF 2.1.0, for code scanning and editors.
//!
//! <https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/sarif-v2.1.0-errata01-os-complete.html>, narrowed to what GitHub code
//! scanning, SonarQube, DefectDojo and the viewers read. Nothing depends on the time or the machine.
//!
//! GitHub's own fingerprint, `primaryLocationLineHash`, is left out where it could give a secret away; `upload-sarif` adds it there.

mod results;
mod rules;
mod uri;

use std::cmp::Reverse;
use std::io;

use seaworthy_base::finding::{FileCoverage, Finding, Outcome, Report};
use serde::Serialize;
use serde_json::{Value, json};

use super::fingerprint::fingerprints;
use super::{HOME, Lazy, View, without_empty, write_json};

const SCHEMA: &str =
    "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

/// GitHub's limit for the results of one run:
/// <https://docs.github.com/en/code-security/reference/code-scanning/sarif-files/sarif-support-for-code-scanning>.
const MAX_RESULTS: usize = 25_000;

/// The rule and case for an unreadable input.
const UNREAD: (&str, Option<&str>) = ("yaml-syntax-error", Some("unreadable"));

/// Writes the shown findings. If they exceed one run, the first run gets the most severe ones.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let findings = report.findings.iter().zip(fingerprints(report));
    let mut findings: Vec<_> = findings
        .filter(|(finding, _)| view.writes(finding))
        .collect();
    if findings.len() > MAX_RESULTS {
        findings.sort_by_key(|(finding, _)| Reverse(finding.severity));
    }
    let mut results = findings
        .iter()
        .map(|(finding, fingerprint)| Lazy(move || results::result(finding, fingerprint, report)));
    let runs = (1..=findings.len().div_ceil(MAX_RESULTS).max(1)).map(|number| SarifRun {
        header: header(report, number),
        results: results.by_ref().take(MAX_RESULTS).collect(),
    });
    let log = Log {
        schema: SCHEMA,
        version: "2.1.0",
        runs: runs.collect(),
    };
    write_json(&log, out)
}

/// The file. SARIF recommends that `version` comes before `runs`.
#[derive(Serialize)]
struct Log<R> {
    #[serde(rename = "$schema")]
    schema: &'static str,
    version: &'static str,
    runs: Vec<SarifRun<R>>,
}

#[derive(Serialize)]
struct SarifRun<R> {
    #[serde(flatten)]
    header: Value,
    results: Vec<R>,
}

/// The fields of a run except its results. Runs count from 1, and the first lists the inputs that could not be checked.
fn header(report: &Report, number: usize) -> Value {
    let entries = report.coverage.entries.iter();
    let unchecked = entries.filter(|entry| number == 1 && entry.outcome == Outcome::NotChecked);
    let is_unread = |finding: &Finding| (&*finding.rule, finding.case.as_deref()) == UNREAD;
    let mut driver = without_empty(json!({
        "name": "seaworthy",
        "version": env!("CARGO_PKG_VERSION"),
        "semanticVersion": env!("CARGO_PKG_VERSION"),
        "informationUri": HOME,
    }));
    driver["rules"] = report.rules.iter().map(rules::rule).collect();
    without_empty(json!({
        // GitHub accepts one run per category, which is the text before the last slash.
        "automationDetails": (number > 1).then(|| json!({"id": format!("seaworthy/{number}/")})),
        "tool": {"driver": driver},
        "invocations": [{
            "executionSuccessful": !report.findings.iter().any(is_unread),
            "toolExecutionNotifications": Value::from_iter(unchecked.map(notification)),
        }],
        // The base has no address, so the report does not reveal the local directory.
        "originalUriBaseIds": {
            "%SRCROOT%": {"description": {"text": "The directory in which seaworthy ran."}},
        },
        "columnKind": "utf16CodeUnits",
    }))
}

fn notification(entry: &FileCoverage) -> Value {
    json!({
        "level": "warning",
        "message": {"text": results::sentence(&format!("not checked: {}", entry.reason))},
        "locations": [{"physicalLocation": {"artifactLocation": uri::artifact(&entry.path)}}],
    })
}
