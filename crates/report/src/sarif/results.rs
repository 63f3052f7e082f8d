//! A finding as SARIF describes it.

use std::collections::BTreeMap;

use seaworthy_base::finding::{
    Edit, Finding, Fix, Related, Report, ResolvedLocation, Severity, Suppression, SuppressionKind,
};
use serde_json::{Value, json};

use super::uri::artifact;
use crate::without_empty;

/// The name of our fingerprint; its number changes when the hash does.
const FINGERPRINT: &str = "seaworthy/v1";

/// The name of the one that GitHub reads.
const GITHUB_FINGERPRINT: &str = "primaryLocationLineHash";

/// GitHub's limit for the related locations of one result.
const MAX_RELATED: usize = 100;

/// The result of a finding of this report.
pub(super) fn result(finding: &Finding, fingerprint: &str, report: &Report) -> Value {
    let related = linked(finding).map(|(id, related)| {
        let mut location = location(&related.place, &related.message);
        location["id"] = id.into();
        location
    });
    let mut primary = location(&finding.place, "");
    primary["logicalLocations"] = Value::from_iter(logical(finding));
    let line_hashes = report.line_hashes.get(&finding.place.path);
    let applicable_fix = finding.fix.as_deref().filter(|fix| !fix.edits.is_empty());
    let hidden = finding
        .hidden
        .as_deref()
        .filter(|_| finding.suppression().is_none());
    let properties = without_empty(
        json!({"case": finding.case.as_deref(), "hidden": hidden.map(|hidden| hidden.reason().name())}),
    );
    without_empty(json!({
        "ruleId": *finding.rule,
        "ruleIndex": report.rules.binary_search_by(|rule| rule.id.cmp(&finding.rule)).ok(),
        // Only a suppression tells a reader that a result does not count.
        "level": if hidden.is_some() { "note" } else { level(finding.severity) },
        "message": {"text": message(finding)},
        "locations": [without_empty(primary)],
        "relatedLocations": Value::from_iter(related),
        "codeFlows": code_flow(finding).as_slice(),
        "partialFingerprints": without_empty(json!({
            FINGERPRINT: fingerprint,
            GITHUB_FINGERPRINT: line_hashes.and_then(|lines| lines.get(&finding.place.start.line)),
        })),
        "fixes": applicable_fix.map(fix).as_slice(),
        "suppressions": finding.suppression().map(suppression).as_slice(),
        "properties": (finding.case.is_some() || hidden.is_some()).then_some(properties),
    }))
}

/// Numbers the related locations from 1, because some readers treat 0 as absent.
fn linked(finding: &Finding) -> impl Iterator<Item = (usize, &Related)> {
    (1..=MAX_RELATED).zip(&finding.related)
}

/// Returns the chain of references that starts at the finding.
fn code_flow(finding: &Finding) -> Option<Value> {
    let step = |place, message| json!({"location": location(place, message)});
    let hops = finding.related.get(..finding.hops)?;
    let first = step(&finding.place, &finding.message);
    let others = hops.iter().map(|hop| step(&hop.place, &hop.message));
    let steps: Value = std::iter::once(first).chain(others).collect();
    (!hops.is_empty()).then(|| json!({"threadFlows": [{"locations": steps}]}))
}

pub(super) fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "note",
    }
}

/// A capital at the beginning, a full stop at the end, names in single quotes.
pub(super) fn sentence(text: &str) -> String {
    let text = capitalised(&plain_message(text.trim()));
    if text.ends_with(['.', '!', '?']) {
        text
    } else {
        text + "."
    }
}

pub(super) fn capitalised(text: &str) -> String {
    let mut rest = text.chars();
    let first = rest.next().into_iter().flat_map(char::to_uppercase);
    first.chain(rest.as_str().chars()).collect()
}

/// Joins the message, the help and links to the related locations. GitHub shows only locations that the message links to.
fn message(finding: &Finding) -> String {
    let mut text = sentence(&crate::message_with_template(finding));
    if let Some(help) = &finding.help {
        let help = if help.contains('\n') {
            capitalised(&plain_message(help))
        } else {
            sentence(help)
        };
        text = format!("{text}\n\n{help}");
    }
    if let Some(hidden) = finding
        .hidden
        .as_deref()
        .filter(|_| finding.suppression().is_none())
    {
        text = format!(
            "{text}\n\n{}",
            sentence(&crate::ending::hidden_note(hidden))
        );
    }
    for (id, related) in linked(finding) {
        let name = match plain_message(&related.message) {
            name if name.is_empty() => format!("line {}", related.place.start.line),
            name => name,
        };
        let name = name
            .replace('\\', "\\\\")
            .replace('[', "\\[")
            .replace(']', "\\]");
        text = format!("{text}\n\nSee [{name}]({id}).");
    }
    text
}

/// Names in single quotes, and nothing that could be taken for a link.
fn plain_message(text: &str) -> String {
    text.replace('`', "'").replace("](", "] (")
}

/// A range of a file, with a message unless that is empty.
fn location(place: &ResolvedLocation, message: &str) -> Value {
    without_empty(json!({
        "physicalLocation": {"artifactLocation": artifact(&place.path), "region": region(place)},
        "message": (!message.is_empty()).then(|| json!({"text": plain_message(message)})),
    }))
}

/// Lines and columns count from 1, and the end column is exclusive.
fn region(place: &ResolvedLocation) -> Value {
    let (start, end) = (place.start, place.end.max(place.start));
    json!({
        "startLine": start.line.max(1),
        "startColumn": start.utf16.max(1),
        "endLine": end.line.max(1),
        "endColumn": end.utf16.max(1),
    })
}

/// Returns a location that does not depend on the file: `apps/v1/Deployment/shop/web#spec.template`.
fn logical(finding: &Finding) -> Option<Value> {
    let object = finding.object.as_deref()?;
    let parts = [
        &object.api_version,
        &object.kind,
        &object.namespace,
        &object.name,
    ];
    let named = parts.iter().filter(|part| !part.is_empty());
    let mut name = named
        .map(|part| part.as_str())
        .collect::<Vec<_>>()
        .join("/");
    let field = field_path(&finding.pointer);
    if !field.is_empty() {
        name = format!("{name}#{field}");
    }
    Some(json!({"fullyQualifiedName": name, "kind": "member"}))
}

/// A JSON pointer as Kubernetes writes the path of a field: `spec.containers[0].image`, `metadata.labels[app.kubernetes.io/name]`.
fn field_path(pointer: &str) -> String {
    let mut path = String::new();
    for token in pointer.split('/').skip(1) {
        let token = token.replace("~1", "/").replace("~0", "~");
        let is_index = seaworthy_base::value::is_digits(&token);
        if is_index || token.contains(['.', '/']) {
            path += &format!("[{token}]");
        } else if path.is_empty() {
            path = token;
        } else {
            path += &format!(".{token}");
        }
    }
    path
}

fn fix(fix: &Fix<Edit>) -> Value {
    let mut files: BTreeMap<&str, Vec<Value>> = BTreeMap::new();
    for edit in &fix.edits {
        files.entry(&edit.location.path).or_default().push(json!({
            "deletedRegion": region(&edit.location),
            "insertedContent": {"text": edit.text},
        }));
    }
    let change = |(path, edits)| json!({"artifactLocation": artifact(path), "replacements": edits});
    let changes: Value = files.into_iter().map(change).collect();
    json!({"description": {"text": sentence(&fix.title)}, "artifactChanges": changes})
}

fn suppression(suppression: &Suppression) -> Value {
    without_empty(json!({
        "kind": match suppression.kind {
            SuppressionKind::InSource => "inSource",
            SuppressionKind::Baseline | SuppressionKind::Configuration => "external",
        },
        "status": "accepted",
        "justification": Some(&suppression.reason).filter(|reason| !reason.is_empty()),
        "location": location(&suppression.place, ""),
    }))
}
