//! The facts about one violation that can hide its finding: the purpose of its place, and its suppression.

use seaworthy_base::finding::{
    FilePurpose, Purpose, RuleClass, Suppression, SuppressionKind, Violation,
};
use seaworthy_base::span::Location;
use seaworthy_base::value::placeholder;
use seaworthy_engine::Rule;
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::{Kind, Node};

use super::FindingBuilder;

/// Marks input for kustomize or kpt that never reaches a cluster: <https://kubernetes.io/docs/reference/labels-annotations-taints/>.
const LOCAL_CONFIG: &str = "config.kubernetes.io/local-config";

/// Marks a value that a setter of kpt replaces: <https://catalog.kpt.dev/apply-setters/v0.2/>.
const SETTER: &str = "# kpt-set:";

impl FindingBuilder<'_, '_> {
    /// The purpose that counts for a located violation, and whether its field is still to be filled in.
    ///
    /// In a file for production, one value or object can have a purpose of its own.
    pub(super) fn purpose(
        &self,
        rule: &Rule,
        object: Option<&Object<'_>>,
        violation: &Violation,
        pointer: &str,
        in_chart: Option<FilePurpose>,
    ) -> (FilePurpose, bool) {
        let at = violation.location;
        let file = &self.texts[self.policies.map.shared(at).source.0 as usize];
        let here = |purpose, because| {
            FilePurpose::new(
                purpose,
                because,
                file.path.clone(),
                Some(file.lines.positions(at.span).0.line),
            )
        };
        let own = &self.inputs[at.source.0 as usize].purpose;
        let after = file.text.get(at.span.end as usize..).unwrap_or_default();
        let is_local = |object: &Object<'_>| {
            object.is("", "ConfigMap") && object.annotation(LOCAL_CONFIG).as_deref() == Some("true")
        };
        let special = match in_chart {
            _ if !own.is_production() => None,
            Some(purpose) => Some(purpose),
            None if after.trim_start_matches(' ').starts_with(SETTER) => Some(here(
                Purpose::Template,
                "a setter of kpt replaces the value",
            )),
            None if object.is_some_and(is_local) => Some(here(
                Purpose::Unused,
                "the ConfigMap is marked as `local-config`",
            )),
            None => None,
        };
        if let Some(purpose) = special {
            return (purpose, true);
        }
        let is_empty = |node: Node<'_>| {
            node.is_null()
                || node.kind() != Kind::Scalar && node.is_empty()
                || node.as_str().is_some_and(|text| text.is_empty())
        };
        let lacks_value = matches!(rule.file.class, Some(RuleClass::Value | RuleClass::Name))
            && (violation.missing.is_some()
                || object
                    .and_then(|object| object.root.at(pointer))
                    .is_some_and(is_empty));
        let marked = file
            .text
            .get(at.span.range())
            .filter(|_| violation.missing.is_none());
        (
            own.clone(),
            lacks_value || marked.is_some_and(placeholder::might_be_marker),
        )
    }

    /// The entry of the configuration or the directive that suppresses a violation.
    pub(super) fn suppression(
        &self,
        set: &ObjectSet<'_>,
        index: usize,
        violation: &Violation,
        covered: &[Location],
    ) -> Option<Suppression> {
        let linter = self.linter;
        let mut marks = self.marks.borrow_mut();
        let mut first = None;
        // Every matching directive counts as used.
        for near in self.directive_index.near(covered) {
            let tracked = &mut marks[near];
            let is_suppressed =
                tracked.suppresses(&linter.rules[index], violation, covered, linter.today);
            if is_suppressed && first.is_none() {
                first = Some(near);
            }
        }
        let by_mark = first
            .map(|near| &marks[near].directive)
            .map(|directive| Suppression {
                place: self.place(directive.location),
                reason: directive.reason.clone(),
                peer: directive.peer,
                kind: SuppressionKind::InSource,
            });
        let accepted = self.accepted(set, index, violation);
        accepted.or(by_mark)
    }

    /// The entry of the configuration that suppresses a violation.
    fn accepted(
        &self,
        set: &ObjectSet<'_>,
        index: usize,
        violation: &Violation,
    ) -> Option<Suppression> {
        let linter = self.linter;
        let own = self.policies.at(violation.location);
        let about = own.about(set, violation);
        let mut accepting = own
            .policy
            .accepting(index, linter.rules, about, linter.today)
            .peekable();
        let (accepted, word) = *accepting.peek()?;
        let words = accepting.map(|(_, word)| (word.place.path.clone(), word.place.start.byte));
        self.accepting.borrow_mut().extend(words);
        Some(Suppression {
            place: word.place.clone(),
            reason: accepted.reason.to_string(),
            peer: None,
            kind: SuppressionKind::Configuration,
        })
    }
}
