//! Findings as diagnostics and hover text.

use std::path::Path;

use seaworthy_base::finding::{Concern, Finding, Related, Severity};
use seaworthy_report::markdown::cell;
use seaworthy_rules::embedded;
use serde_json::{Value, json};

use super::client::{Client, LspRange, Overlap};
use super::suppression::is_template;
use super::workspace::{OpenProject, Workspace};

const SCHEMA_RULES: [&str; 3] = ["field-unknown", "schema-violated", "scalar-type-ambiguous"];

/// `DiagnosticTag.Deprecated`: editors strike the text through.
const DEPRECATED: u8 = 2;

pub(super) fn file_diagnostics(workspace: &Workspace, client: &Client, path: &Path) -> Vec<Value> {
    let Some((project, file)) = workspace.result(path) else {
        return Vec::new();
    };
    let text = workspace.document(path).map(|document| &*document.text);
    let covered = text.map_or(Overlap::Off, |text| overlap(client, path, text));
    let shown: Vec<_> = project
        .findings(file)
        .filter(|finding| client.shows(finding))
        .collect();
    let findings = shown.iter().filter(|finding| !is_covered(finding, covered));
    let mut items: Vec<_> = findings
        .map(|finding| finding_diagnostic(workspace, client, project, finding))
        .collect();
    items.extend(file.problems.iter().map(|problem| {
        let lines: Vec<_> = [&*problem.message]
            .into_iter()
            .chain(problem.help.as_deref())
            .collect();
        diagnostic(
            client.range(&problem.place),
            Severity::Error,
            &lines.join("\n"),
        )
    }));
    if let Some(reason) = file
        .skipped
        .as_ref()
        .filter(|_| text.is_some() && shown.is_empty())
    {
        let start = client.range_between(Default::default());
        items.push(diagnostic(
            start,
            Severity::Info,
            &format!("not checked: {reason}"),
        ));
    }
    items
}

pub(super) fn finding_diagnostic(
    workspace: &Workspace,
    client: &Client,
    project: &OpenProject,
    finding: &Finding,
) -> Value {
    let mut item = diagnostic(
        client.range(&finding.place),
        finding.severity,
        &finding.message,
    );
    item["code"] = json!(*finding.rule);
    // Editors show it as a link in the hover, and the address of a custom rule can come from a stranger.
    if let Some(url) = finding.url.as_deref().filter(|_| !finding.facts.is_custom) {
        item["codeDescription"] = json!({"href": url});
    }
    if *finding.group == *"deprecation" {
        item["tags"] = json!([DEPRECATED]);
    }
    if client.has_related_information && !finding.related.is_empty() {
        let related = |Related { place, message }: &Related| {
            let uri = workspace.uri(&project.file(&place.path));
            json!({"location": {"uri": uri, "range": client.range(place)}, "message": message})
        };
        item["relatedInformation"] = finding.related.iter().map(related).collect();
    }
    item
}

/// Explains the findings under the cursor. Everywhere else, hovering is left to other servers.
pub(super) fn hover(
    workspace: &Workspace,
    client: &Client,
    path: &Path,
    at: LspRange,
) -> Option<Value> {
    let (project, file) = workspace.result(path)?;
    let is_here =
        |finding: &&Finding| client.shows(finding) && client.range(&finding.place).touches(at);
    let mut findings: Vec<_> = project.findings(file).filter(is_here).collect();
    findings.dedup_by_key(|finding| finding.rule.clone());
    let sections = findings.iter().filter_map(|finding| {
        let rule = project
            .report
            .rules
            .iter()
            .find(|rule| rule.id == finding.rule)?;
        if client.has_markdown && finding.facts.is_custom {
            let help = paragraph(finding.help.as_deref().unwrap_or_default());
            let (summary, id) = (cell(&rule.summary), cell(&rule.id));
            let docs = paragraph(&rule.docs);
            return Some(format!("**{summary}** ({id})\n\n{help}\n\n{docs}"));
        }
        // The help quotes the manifest. As a code block it cannot contain links or images.
        let help = finding
            .help
            .iter()
            .flat_map(|help| help.split(['\r', '\n']));
        let help: String = help.flat_map(|line| ["    ", line, "\n"]).collect();
        let title = if client.has_markdown {
            format!("**{}** (`{}`)", rule.summary, rule.id)
        } else {
            format!("{} ({})", rule.summary, rule.id)
        };
        // A run does not load the explanations of built-in rules.
        let built_in = embedded::whole(&rule.id).ok();
        let docs = built_in.as_ref().map_or(&rule.docs, |file| &file.docs);
        Some(format!("{title}\n\n{help}\n{}", docs.trim_end()))
    });
    let text = sections.collect::<Vec<_>>().join("\n\n---\n\n");
    let kind = if client.has_markdown {
        "markdown"
    } else {
        "plaintext"
    };
    Some(
        json!({"contents": {"kind": kind, "value": text}, "range": client.range(&findings.first()?.place)}),
    )
}

/// Escapes the lines of a custom rule, which can come from a stranger, and keeps their indentation.
fn paragraph(text: &str) -> String {
    let lines = text.trim_end().lines().map(|line| {
        let words = line.trim_start_matches(' ');
        "&nbsp;".repeat(line.len() - words.len()) + &cell(words)
    });
    lines.collect::<Vec<_>>().join("  \n")
}

fn diagnostic(range: LspRange, severity: Severity, message: &str) -> Value {
    let severity = match severity {
        Severity::Error => 1,
        Severity::Warning => 2,
        Severity::Info => 3,
    };
    json!({"range": range, "severity": severity, "source": "seaworthy", "message": message})
}

/// Returns what yaml-language-server reports in an open file. It cannot see what a chart renders.
fn overlap(client: &Client, path: &Path, text: &str) -> Overlap {
    let is_yaml = path
        .extension()
        .is_some_and(|extension| extension == "yaml" || extension == "yml");
    let is_values = || path.with_file_name("Chart.yaml").exists();
    match client.settings.yaml_language_server {
        Overlap::Off => Overlap::Off,
        _ if !is_yaml || is_template(path) => Overlap::Off,
        _ if is_values() => Overlap::Syntax,
        _ if text.contains("yaml-language-server: $schema=") => Overlap::Schema,
        setting => setting,
    }
}

fn is_covered(finding: &Finding, overlap: Overlap) -> bool {
    let is_schema = overlap == Overlap::Schema && SCHEMA_RULES.contains(&&*finding.rule);
    finding.template.is_none()
        && (overlap != Overlap::Off && finding.facts.concern == Concern::Syntax || is_schema)
}
