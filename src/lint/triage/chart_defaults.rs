//! Recognises errors that a chart has only with its defaults, and not with the values of a release.

use super::{Evidence, rest_of_line};
use crate::lint::rendered::Part;
use crate::render::RENDER_FAILED;

impl Evidence<'_, '_> {
    /// Whether a chart lacks something that the values of its users or of its parent provide.
    pub(super) fn awaits_values(&self, part: &Part) -> bool {
        let chart = part.unit.rendering.directory.as_deref().unwrap_or_default();
        let is_overridden = self.triage.overridden.contains(chart);
        let says = |words| self.violation.message.contains(words);
        match &*self.rule.id {
            RENDER_FAILED => {
                let mut values = self
                    .whole_line()
                    .split([' ', '(', ')', '{', '}', '|'])
                    .filter_map(|word| word.split_once(".Values."));
                (says("is not set") || says("nil pointer"))
                    && (is_overridden
                        || says("`.Values.global` is")
                        || self.rendered.has_releases
                        || values
                            .any(|(_, path)| self.triage.sets_value(self.rendered.project, path)))
                    || is_overridden && says("template") && says("not defined")
            }
            "hpa-metric-request-missing" | "hpa-range-empty" => true,
            "image-registry-retired" => {
                is_overridden
                    && self
                        .triage
                        .habits(self.rendered.project)
                        .replaces_retired_images
            }
            "gitops-dependency-broken" => self.is_filled_by_action(),
            // The result depends on the values, or on the name of the release.
            "schema-violated" | "selector-labels-mismatched"
                if is_overridden && self.whole_line().contains("{{") =>
            {
                true
            }
            // The namespace of the release is only assumed.
            "resource-duplicate" => {
                self.object
                    .is_some_and(|object| object.namespace.as_deref() == Some("default"))
                    && part.unit.owner.is_none()
                    && self.rendered.has_releases
            }
            // The values in `ci/` are dummies that only have to render.
            _ if self.rule.id.ends_with("-invalid")
                && self.path.rsplit('/').nth(1) == Some("ci") =>
            {
                true
            }
            _ if is_overridden
                && self.path.ends_with("values.yaml")
                && self.is_of("chart-default-credential images registry storage") =>
            {
                true
            }
            _ => {
                self.is_placeholder()
                    || self.is_default_to_replace()
                    || self.is_gap() && self.is_filled_by_action()
            }
        }
    }

    /// Whether an invalid default of a chart is a note such as `yourSecretName` or `Set the tag`.
    fn is_default_to_replace(&self) -> bool {
        let is_note = |value: &str| {
            let is_example = |start| {
                value
                    .strip_prefix(start)
                    .is_some_and(|rest| rest.starts_with(char::is_uppercase))
            };
            value.contains("__")
                || value.starts_with(char::is_uppercase) && value.split(' ').count() > 2
                || ["my", "some", "your", "My", "Some", "Your"]
                    .into_iter()
                    .any(is_example)
        };
        // An image consists of several values, of which only one is marked.
        let image = self
            .violation
            .message
            .split('`')
            .nth(1)
            .filter(|_| self.is_of("image-reference-invalid"));
        self.rule.id.ends_with("-invalid")
            && self.violation.missing.is_none()
            && !self.path.contains("templates/")
            && is_note(image.unwrap_or(self.marked()))
    }

    /// Whether an empty or incomplete field gets its content from an action in the marked line, or from one that starts the next.
    fn is_filled_by_action(&self) -> bool {
        let start = self.violation.location.span.start as usize;
        let line = self.line();
        let next = rest_of_line(self.text, start + line.len() + 1);
        let is_block = line.trim_end().ends_with(':') && next.trim_start().starts_with("{{");
        match self.violation.missing.as_deref() {
            Some("selector") => false,
            Some(field) => {
                is_block
                    || line.starts_with(field)
                    || self.path.ends_with("values.yaml") && line.contains("{}")
            }
            None => self.is_empty() || self.rendered.has_releases && line.contains("}}"),
        }
    }
}
