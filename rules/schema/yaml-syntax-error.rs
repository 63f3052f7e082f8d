//! Documents that no parser can read.

use seaworthy_base::finding::Label;
use seaworthy_base::span::Location;
use seaworthy_engine::SetContext;
use seaworthy_model::{is_for_substitution, is_template};
use seaworthy_yaml::Document;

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
        // A file that is applied directly is never rendered.
        if is_template(document) && !is_applied_unrendered(context, document) && !context.is_unbuilt
        {
            // One template, one finding.
            if template.replace(*source) == Some(*source) {
                continue;
            }
            let (case, message) = if context.objects.is_empty() {
                (
                    "template",
                    "template is not valid YAML until it is rendered",
                )
            } else {
                let message = "unrendered template is in a directory with plain manifests";
                ("template-applied", message)
            };
            context.report(at(error.span), message).case(case);
            continue;
        }
        let message = if is_template(document) {
            "unquoted template is not valid YAML"
        } else {
            &*error.message
        };
        let opened = error
            .opened
            .filter(|opened| opened.start != error.span.start);
        let opened = opened.map(|span| Label {
            location: at(span),
            message: "opened here".to_owned(),
        });
        context
            .report(at(error.span), message)
            .help(error.hint.as_deref().map(str::to_owned))
            .labels(opened);
    }
}

/// Whether the file is for another tool: JSON with comments or trailing commas, JSON templates, Python-tagged YAML or
/// Terraform templates. It still counts as not checked.
fn is_for_another_program(text: &str, message: &str) -> bool {
    // A Krew plugin manifest is a template until it is released, and a shell script prints its manifest.
    if text.starts_with("#!/") && text.contains("<<")
        || text.contains("krew.googlecontainertools.github.com/")
    {
        return true;
    }
    let is_comment = |line: &str| line.trim_start().starts_with("//");
    // A comment after a value.
    let is_commented = message.starts_with("invalid character '/'");
    let start = text.trim_start();
    // The JSON parser's error text.
    let is_called_json = message.contains(" looking for beginning of ");
    let is_json =
        start.starts_with(['{', '[', '/']) && (is_called_json || !start.starts_with("{{"));
    let is_loose_json = is_json
        && (is_commented
            || text.lines().any(is_comment)
            || text.contains("{{")
            || has_trailing_comma(text));
    let is_invalid_json = is_called_json && !is_json;
    (is_loose_json || is_invalid_json || text.contains("!!python/") || text.contains("%{"))
        && !text.contains("apiVersion")
}

/// `{"a": 1,}`
fn has_trailing_comma(text: &str) -> bool {
    let mut after = text.split(',').skip(1);
    after.any(|rest| rest.trim_start().starts_with(['}', ']']))
}

/// Whether the `{{ }}` in a document is a mistake: an ApplicationSet must be YAML before Argo CD fills it in, and a reference to
/// values among plain manifests was copied from a chart.
fn is_applied_unrendered(context: &SetContext, document: &Document) -> bool {
    let text = document
        .source_text()
        .get(document.span().range())
        .unwrap_or_default();
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    let is_copied = !context.objects.is_empty()
        && has(&[".Values.", ".Release.", ".Chart."])
        && has(&["apiVersion:"]);
    (is_copied || has(&["kind: ApplicationSet"])) && !has(&["{{-", "{{ end", "{%"])
}
