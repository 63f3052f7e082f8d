//! Recognises manifests that are forms: a script replaces their markers, or a reader fills in their empty fields.

use super::{Evidence, has_word};
use crate::value::placeholder;

/// What the lines of a file show.
#[derive(Clone, Debug)]
pub(super) struct FormSigns {
    has_marker: bool,
    has_different_markers: bool,
    /// It has a line such as `image: # add your image here`, with nothing indented below.
    has_blank: bool,
}

impl FormSigns {
    pub(super) fn of(text: &str) -> Self {
        let mut markers = text.lines().filter(|line| has_marker(line)).map(str::trim);
        let first = markers.next();
        let depth = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
        let is_request = |(code, comment): (&str, &str)| {
            code.trim_end().ends_with(':') && has_word(comment, "edit fill insert your")
        };
        let mut pairs = text.lines().zip(text.lines().skip(1).chain([""]));
        Self {
            has_marker: first.is_some(),
            // Scripts and SQL also have lines with one word in capitals.
            has_different_markers: markers
                .any(|other| Some(other) != first && other.contains([':', '<'])),
            has_blank: pairs.any(|(line, next)| {
                line.split_once('#').is_some_and(is_request) && depth(next) <= depth(line)
            }),
        }
    }
}

impl Evidence<'_, '_> {
    /// Whether filling in the form would resolve the violation. One marker alone can be a typo.
    pub(super) fn is_in_form(&self) -> bool {
        let form = &self.file.form;
        let is_habit = || self.triage.habits(self.rendered.project).renders_manifests;
        let is_scripted = || form.has_different_markers || form.has_marker && is_habit();
        if self.is_of("yaml-syntax-error") {
            let is_action = self.line().starts_with("{{") && !self.line().contains(".Values");
            let is_marker = self.line().starts_with("%%")
                || self.purpose.is_sample && placeholder::is_blank(self.whole_line());
            return is_marker || is_scripted() || is_action && is_habit();
        }
        let is_at_marker =
            self.is_of("field-unknown schema-violated") && has_marker(self.whole_line());
        let lacks_value = self.is_of("value-null")
            || self.is_gap()
                && (self.violation.missing.is_some()
                    || self.is_empty()
                    || self.whole_line().trim_end().ends_with(':'));
        (is_at_marker || lacks_value) && is_scripted() || lacks_value && form.has_blank
    }

    /// Whether the marked line has a variable such as `{{NAMESPACE}}`, which only a script can replace.
    pub(super) fn has_variable(&self) -> bool {
        let mut names = self
            .line()
            .split(['{', '}'])
            .map(str::trim)
            .filter(|name| name.len() > 2);
        self.line().contains("}}")
            && names.any(|name| {
                name.bytes()
                    .all(|byte| byte.is_ascii_uppercase() || byte == b'_')
            })
    }
}

/// Matches the lines `DATE_LABEL`, `<EXTRA_LABELS>`, `name: %%GATEWAY%%` and `name: {gateway}`.
pub(super) fn has_marker(line: &str) -> bool {
    let start = line
        .split('|')
        .next()
        .unwrap_or_default()
        .trim_matches([' ', '<', '>']);
    let value = line.split_once(": ").map_or("", |(_, value)| value.trim());
    let field = value
        .strip_prefix('{')
        .and_then(|rest| rest.strip_suffix('}'))
        .map(str::trim);
    start.contains('_')
        && start
            .bytes()
            .all(|byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_'))
        || value.starts_with(['%', '@']) && placeholder::is_unknown(value)
        || field.is_some_and(|name| {
            !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || c == '_')
        })
}
