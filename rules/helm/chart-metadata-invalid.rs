//! Misread and outdated fields in `Chart.yaml`.

use seaworthy_base::value::placeholder;
use seaworthy_engine::DocumentContext;
use seaworthy_yaml::{Node, Style};

use super::chart_file;

pub(crate) fn check(context: &DocumentContext) {
    let chart = context.node;
    if !chart_file::is_one(chart) {
        return;
    }
    let known = |field| {
        let node = chart.get(field)?;
        let text = node.text();
        (!placeholder::is_placeholder(&text)).then_some((node, text))
    };
    for (node, text) in ["version", "appVersion"].into_iter().filter_map(known) {
        if let Some(read) = misread(node, &text) {
            let message = format!("Helm reads the unquoted version `{text}` as `{read}`");
            context.report(node, message).case("number");
        }
    }
    if let Some((node, _)) = known("apiVersion").filter(|(_, version)| version == "v1") {
        let message = "chart uses the Helm 2 format `apiVersion: v1`";
        context.report(node, message).case("api-version-v1");
    }
}

/// Returns the value that Helm reads from an unquoted version, if it differs.
fn misread(node: Node, text: &str) -> Option<String> {
    let is_fraction = text.bytes().all(|it| it.is_ascii_digit() || it == b'.');
    let is_plain = node.style() == Style::Plain && is_fraction && text.contains('.');
    let number: f64 = text.parse().ok().filter(|_| is_plain)?;
    let read = number.to_string();
    (read != text).then_some(read)
}
