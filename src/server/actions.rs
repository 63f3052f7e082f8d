//! Code actions: fixes and suppressions.

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

use seaworthy_base::files::Lines;
use seaworthy_base::finding::{Applicability, Finding, Report};
use seaworthy_engine::fix::{self};
use seaworthy_project::source::resolved;
use serde_json::{Value, json};

use super::client::{Client, FIX_ALL, LspRange, QUICK_FIX};
use super::workspace::{OpenProject, Workspace};
use super::{diagnostics, suppression};
use crate::fixer::Fixer;

/// Takes the place of the reason in editors that cannot ask for it.
const PLACEHOLDER: &str = "TODO: give a reason";

/// Returns the actions for the findings on the lines of a range: fixes first, then suppressions.
pub(super) fn quick_fixes(
    workspace: &Workspace,
    client: &Client,
    path: &Path,
    mut range: LspRange,
) -> Vec<Value> {
    let Some((project, file)) = workspace.result(path) else {
        return Vec::new();
    };
    (range.start.character, range.end.character) = (0, u32::MAX);
    let is_here =
        |finding: &&Finding| client.shows(finding) && client.range(&finding.place).touches(range);
    let findings = || project.findings(file).filter(is_here);
    let fixes =
        findings().filter_map(|finding| Some((finding, fix(workspace, client, project, finding)?)));
    let mut seen = HashSet::new();
    let distinct =
        findings().filter(|finding| seen.insert((finding.rule.clone(), finding.place.start.line)));
    let suppressions = distinct
        .filter_map(|finding| Some((finding, suppression(workspace, client, path, finding)?)));
    let complete = |(finding, mut action): (&Finding, Value)| {
        action["kind"] = QUICK_FIX.into();
        action["diagnostics"] = json!([diagnostics::finding_diagnostic(
            workspace, client, project, finding
        )]);
        action
    };
    fixes.chain(suppressions).map(complete).collect()
}

/// Returns the action that does to one file what `--fix` would.
pub(super) fn fix_all(workspace: &mut Workspace, client: &Client, path: &Path) -> Option<Value> {
    let buffers = workspace.buffers();
    let project = workspace.project_mut(path)?;
    let report = project.check(&buffers).ok()?;
    let fixer = Fixer {
        buffers: &buffers,
        find_breakage: &|_| Report::default(),
        applicability: Applicability::Safe,
        is_shown: &|finding| client.shows(finding),
        protection: &|file, _| {
            (resolved(Path::new(file)) != path).then_some("it is in another file")
        },
    };
    let result = fixer
        .fix(&report, &mut |buffers| project.check(buffers))
        .ok()?;
    let file = result.files.values().next()?;
    let lines = Lines::new(&file.old);
    let edits = fix::difference(&file.old, &file.new).into_iter();
    let edits = edits.map(|(span, text)| {
        (
            path.to_owned(),
            client.range_between(lines.positions(span)),
            text,
        )
    });
    Some(
        json!({"title": "Apply all safe seaworthy fixes", "kind": FIX_ALL, "edit": workspace_edit(workspace, client, edits)}),
    )
}

fn fix(
    workspace: &Workspace,
    client: &Client,
    project: &OpenProject,
    finding: &Finding,
) -> Option<Value> {
    let fix = finding.fix.as_ref()?;
    let is_safe = fix.applicability == Applicability::Safe;
    let mut title = fix.title.clone()
        + if is_safe {
            ""
        } else {
            " (might change behavior)"
        };
    if let Some(first) = title.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    let edits = fix.edits.iter().map(|edit| {
        (
            project.file(&edit.location.path),
            client.range(&edit.location),
            edit.text.clone(),
        )
    });
    Some(
        json!({"title": title, "isPreferred": is_safe, "edit": workspace_edit(workspace, client, edits)}),
    )
}

fn suppression(
    workspace: &Workspace,
    client: &Client,
    path: &Path,
    finding: &Finding,
) -> Option<Value> {
    let text = &workspace.document(path)?.text;
    let suppression::SuppressionLine { at, before, after } =
        suppression::comment(path, text, finding)?;
    let range = client.range_between(Lines::new(text).positions(at));
    let title = format!("Ignore `{}` here", finding.rule);
    if client.asks_for_reason {
        let arguments = json!([workspace.uri(path), range.start, before, after]);
        return Some(
            json!({"title": title, "command": {"title": title, "command": "seaworthy.ignore", "arguments": arguments}}),
        );
    }
    let edit = (
        path.to_owned(),
        range,
        format!("{before}{PLACEHOLDER}{after}"),
    );
    Some(json!({"title": title, "edit": workspace_edit(workspace, client, [edit])}))
}

fn workspace_edit(
    workspace: &Workspace,
    client: &Client,
    edits: impl IntoIterator<Item = (PathBuf, LspRange, String)>,
) -> Value {
    let mut files = BTreeMap::<_, Vec<_>>::new();
    for (path, range, text) in edits {
        files
            .entry(path)
            .or_default()
            .push(json!({"range": range, "newText": text}));
    }
    if !client.has_versioned_edits {
        let changes: Value = files
            .into_iter()
            .map(|(path, edits)| (workspace.uri(&path), edits))
            .collect();
        return json!({"changes": changes});
    }
    let changes = files.into_iter().map(|(path, edits)| {
        let version = workspace
            .document(&path)
            .and_then(|document| document.version);
        json!({"textDocument": {"uri": workspace.uri(&path), "version": version}, "edits": edits})
    });
    json!({"documentChanges": changes.collect::<Value>()})
}
