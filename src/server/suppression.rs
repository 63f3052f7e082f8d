//! Finds a line for a suppression comment that does not change the meaning of the file.

use std::path::Path;

use seaworthy_base::finding::Finding;
use seaworthy_base::span::Span;
use seaworthy_engine::fix::descend;
use seaworthy_project::source::{shown, syntax_of};
use seaworthy_yaml::{Kind, Syntax, Tree};

/// A line to insert. The reason goes between its two parts.
pub(super) struct SuppressionLine {
    pub(super) at: Span,
    pub(super) before: String,
    pub(super) after: String,
}

/// Returns the comment that suppresses a finding. `None` in JSON, in invalid YAML, and inside a template action.
pub(super) fn comment(path: &Path, text: &str, finding: &Finding) -> Option<SuppressionLine> {
    let mut start = line_start(text, finding.place.start.byte)?;
    let (mut open, mut close, mut directive) = ("#", "", "ignore");
    if is_template(path) {
        let above = &text[..start];
        if above.rfind("{{") > above.rfind("}}") {
            return None;
        }
        // The dashes remove the new line from the output, and keep the effect of a dash in the line above.
        open = "{{- /*";
        close = if above.trim_end().ends_with("-}}") {
            " */ -}}"
        } else {
            " */}}"
        };
    } else {
        let span = finding.place.span();
        let tree = Tree::from_yaml(text);
        let document = tree
            .documents()
            .find(|document| document.span().contains(span))?;
        let root = document.root().filter(|root| root.kind() != Kind::Scalar)?;
        if document.error().is_some()
            || syntax_of(&shown(path)) != Syntax::Yaml
            || root.raw().starts_with('{')
        {
            return None;
        }
        // Inside a string of several lines, a comment would become part of the string.
        let value = descend(root, span).last()?;
        if value.kind() == Kind::Scalar && (value.span().start as usize) < start {
            directive = if root.get("metadata").is_some() {
                "ignore-object"
            } else {
                "ignore-file"
            };
            start = line_start(text, root.span().start)?;
        }
    }
    let indent: String = text[start..].chars().take_while(|c| *c == ' ').collect();
    let newline = if text.contains("\r\n") { "\r\n" } else { "\n" };
    Some(SuppressionLine {
        at: Span::new(start, start),
        before: format!("{indent}{open} seaworthy: {directive}[{}] ", finding.rule),
        after: format!("{close}{newline}"),
    })
}

/// Returns whether a file is a template of a Helm chart.
pub(super) fn is_template(path: &Path) -> bool {
    path.ancestors()
        .any(|above| above.ends_with("templates") && above.with_file_name("Chart.yaml").exists())
}

fn line_start(text: &str, byte: u32) -> Option<usize> {
    Some(
        text.get(..byte as usize)?
            .rfind('\n')
            .map_or(0, |end| end + 1),
    )
}
