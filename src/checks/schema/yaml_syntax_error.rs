//! Documents that no parser can read.

use crate::finding::Label;
use crate::manifest::{is_for_substitution, is_template};
use crate::rule::SetContext;
use crate::span::Location;

pub(crate) fn check(context: &SetContext) {
    let mut template = None;
    for (source, document) in &context.documents {
        let Some(error) = document.error() else {
            continue;
        };
        if is_for_another_program(document.source_text(), &error.message)
            || is_for_substitution(document)
        {
            continue;
        }
        let at = |span| Location {
            source: *source,
            span,
        };
        // What is applied as it stands has nobody who fills it in.
        if is_template(document) && !context.is_unbuilt {
            // One template, one finding.
            if template.replace(*source) == Some(*source) {
                continue;
            }
            let (case, message) = if context.objects.is_empty() {
                ("template", "a template is no YAML before it is filled in")
            } else {
                let message =
                    "a template stands among manifests, and is no YAML before it is filled in";
                ("template-applied", message)
            };
            context.report(at(error.span), message).case(case);
            continue;
        }
        let opened = error
            .opened
            .filter(|opened| opened.start != error.span.start);
        let opened = opened.map(|span| Label {
            location: at(span),
            message: "opened here".to_owned(),
        });
        context
            .report(at(error.span), error.message.clone())
            .help(error.hint.as_deref().map(str::to_owned))
            .labels(opened);
    }
}

/// What other programs read, and no tool of Kubernetes: JSON with comments or a comma too many, as editors keep their settings, JSON that a
/// template fills in or that is none, YAML that makes objects of Python, and templates of Terraform. What was not understood is counted all the same.
fn is_for_another_program(text: &str, message: &str) -> bool {
    // The manifest of a plugin of `kubectl`, a template until it is released.
    if text.contains("krew.googlecontainertools.github.com/") {
        return true;
    }
    let is_comment = |line: &str| line.trim_start().starts_with("//");
    // A comment behind a value.
    let is_commented = message.starts_with("invalid character '/'");
    let start = text.trim_start();
    // The words of a reader of JSON.
    let is_called_json = message.contains(" looking for beginning of ");
    let is_json =
        start.starts_with(['{', '[', '/']) && (is_called_json || !start.starts_with("{{"));
    let is_loose_json = is_json
        && (is_commented
            || text.lines().any(is_comment)
            || text.contains("{{")
            || has_trailing_comma(text));
    let is_no_json = is_called_json && !is_json;
    (is_loose_json || is_no_json || text.contains("!!python/") || text.contains("%{"))
        && !text.contains("apiVersion")
}

/// `{"a": 1,}`
fn has_trailing_comma(text: &str) -> bool {
    let mut after = text.split(',').skip(1);
    after.any(|rest| rest.trim_start().starts_with(['}', ']']))
}
