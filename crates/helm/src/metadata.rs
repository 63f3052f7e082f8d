//! What Helm requires of `Chart.yaml` when it loads a chart.

use seaworthy_base::span::Span;
use seaworthy_base::value::SemVer;

use super::template::{WrittenContent, WrittenValue};

/// Returns the first invalid field, with Helm's message.
pub(super) fn validate(
    metadata: &WrittenValue,
    accepts_any_version: bool,
) -> Result<(), (Span, String)> {
    for entry in metadata.entries() {
        let wanted = match (&*entry.key, &entry.value.content) {
            (_, WrittenContent::Null)
            | ("annotations", WrittenContent::Map(_))
            | ("deprecated", WrittenContent::Bool(_)) => continue,
            ("keywords" | "sources" | "maintainers" | "dependencies", content)
                if !matches!(content, WrittenContent::List(_)) =>
            {
                "a list"
            }
            ("annotations", _) => "a mapping",
            ("deprecated", _) => "a boolean",
            (
                "description" | "home" | "icon" | "appVersion" | "kubeVersion" | "tags",
                WrittenContent::List(_) | WrittenContent::Map(_),
            ) => "a string",
            _ => continue,
        };
        return Err((
            entry.key_span,
            format!("cannot load Chart.yaml: `{}` must be {wanted}", entry.key),
        ));
    }
    for key in ["name", "version", "type"] {
        let problem = match (key, metadata.text_at(key).as_str()) {
            ("type", "" | "application" | "library") => continue,
            ("type", _) => "must be application or library".to_owned(),
            // Release scripts often fill it in.
            ("version", _) if accepts_any_version => continue,
            (_, "") => "is required".to_owned(),
            ("name", name) if !name.contains('/') && name.len() <= 250 => continue,
            ("version", version) if SemVer::parse(version).is_some() => continue,
            (_, text) => format!("{text:?} is invalid"),
        };
        return Err((
            metadata.span_at(key),
            format!("validation: chart.metadata.{key} {problem}"),
        ));
    }
    Ok(())
}
