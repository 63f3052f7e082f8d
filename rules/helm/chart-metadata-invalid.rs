//! Invalid fields in `Chart.yaml`.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, DocumentContext};
use seaworthy_yaml::{Node, Style};

use super::chart_file;

pub(crate) fn check(context: &DocumentContext) {
    let chart = context.node;
    if !chart_file::is_one(chart) {
        return;
    }
    for field in ["name", "version"] {
        if chart.get(field).is_none() {
            let mark = Anchor::missing(chart, field);
            let message = format!("chart is missing the required field `{field}`");
            context.report(mark, message);
        }
    }
    let known = |field| {
        let node = chart.get(field)?;
        let text = node.text();
        (!placeholder::is_placeholder(&text)).then_some((node, text))
    };
    if let Some((node, version)) = known("version").filter(|(_, version)| !is_version(version)) {
        let message = format!("chart version `{version}` is not a semantic version");
        context.report(node, message);
    }
    if let Some((node, kind)) = known("type")
        && !matches!(&*kind, "application" | "library")
    {
        let message = format!("chart type `{kind}` is invalid");
        context.report(node, message);
    }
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

/// Whether Helm accepts the version (`semver.NewVersion`). Minor and patch are optional.
fn is_version(text: &str) -> bool {
    let text = text.strip_prefix('v').unwrap_or(text);
    let end = text.find(['-', '+']).unwrap_or(text.len());
    let (numbers, rest) = text.split_at(end);
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    let is_rest = |it: u8| it.is_ascii_alphanumeric() || matches!(it, b'-' | b'.' | b'+');
    numbers.split('.').count() <= 3
        && numbers.split('.').all(is_number)
        && rest.len() != 1
        && rest.bytes().all(is_rest)
}

/// Returns the value that Helm reads from an unquoted version, if it differs.
fn misread(node: Node, text: &str) -> Option<String> {
    let is_fraction = text.bytes().all(|it| it.is_ascii_digit() || it == b'.');
    let is_plain = node.style() == Style::Plain && is_fraction && text.contains('.');
    let number: f64 = text.parse().ok().filter(|_| is_plain)?;
    let read = number.to_string();
    (read != text).then_some(read)
}
