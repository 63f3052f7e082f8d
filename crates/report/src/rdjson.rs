//! reviewdog's diagnostics: <https://github.com/reviewdog/reviewdog/blob/master/proto/rdf/jsonschema/DiagnosticResult.json>.
//!
//! Columns count UTF-8 bytes, and ends are exclusive. Suppressed findings are left out.

use std::io;

use seaworthy_base::finding::{Edit, Finding, Position, Report, ResolvedLocation};
use serde::Serialize;
use serde_json::{Value, json};

use super::{
    HOME, Lazy, View, message_with_template, relative, shown, title, visible, without_empty,
    write_json,
};

/// Writes the shown findings.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let findings = shown(report, view).filter(|finding| finding.hidden.is_none());
    let document = DiagnosticResult {
        source: without_empty(json!({"name": "seaworthy", "url": HOME})),
        diagnostics: findings.map(|it| Lazy(move || diagnostic(it))).collect(),
    };
    write_json(&document, out)
}

#[derive(Serialize)]
struct DiagnosticResult<D> {
    source: Value,
    diagnostics: Vec<D>,
}

fn diagnostic(finding: &Finding) -> Value {
    let mut message = visible::line(&message_with_template(finding)).into_owned();
    if let Some(help) = &finding.help {
        message = format!("{message}\n\n{}", visible::lines(help));
    }
    without_empty(json!({
        "message": message,
        "severity": super::severity_word(finding.severity).to_uppercase(),
        "location": {"path": relative(&finding.place.path), "range": range(&finding.place)},
        "code": without_empty(json!({"value": title(finding), "url": finding.url.as_deref()})),
        "suggestions": suggestions(finding),
    }))
}

/// Returns the edits of the fix, if they are all in the finding's file.
fn suggestions(finding: &Finding) -> Vec<Value> {
    let edits = finding.fix.iter().flat_map(|fix| &fix.edits);
    let is_here = |edit: &&Edit| edit.location.path == finding.place.path;
    if !edits.clone().all(|edit| is_here(&edit)) {
        return Vec::new();
    }
    edits
        .map(|edit| json!({"range": range(&edit.location), "text": edit.text}))
        .collect()
}

fn range(place: &ResolvedLocation) -> Value {
    let point = |at: Position| json!({"line": at.line, "column": at.utf8});
    json!({"start": point(place.start), "end": point(place.end.max(place.start))})
}
