//! Suppressions in comments and annotations, including those written for other linters.

mod annotation;
mod comment;
mod index;
mod wording;

use seaworthy_base::finding::Violation;
use seaworthy_base::span::{Location, SourceId, Span};
use seaworthy_base::value::Date;
use seaworthy_engine::Rule;
use seaworthy_model::ObjectSet;
use seaworthy_rules::has_peer_id;
use seaworthy_yaml::Tree;

pub use comment::in_template;
pub use index::DirectiveIndex;

/// A comment or annotation that suppresses findings.
#[derive(Clone, Debug)]
pub struct Directive {
    /// The comment, or the annotation's value.
    pub location: Location,
    /// The part of the file that it applies to.
    scope: DirectiveScope,
    /// The rules that it suppresses.
    pub words: Vec<RuleSelector>,
    /// The user's reason; can be empty.
    pub reason: String,
    /// The last day on which it applies.
    pub until: Option<Until>,
    /// The other linter that it was written for, as named in `peers`.
    pub peer: Option<&'static str>,
}

/// A directive applies to the findings that start in its scope.
#[derive(Clone, Copy, Debug)]
enum DirectiveScope {
    Bytes(Span),
    File,
}

/// A rule ID, a case (`id/case`), a group or another linter's ID.
#[derive(Clone, Debug)]
pub struct RuleSelector {
    /// The name. If it is empty, it selects all checks of the other linter.
    pub text: String,
    /// Its range in the source.
    pub span: Span,
}

/// The value of `until=`.
#[derive(Clone, Debug)]
pub struct Until {
    /// As written.
    pub text: String,
    /// `None` if the date is invalid.
    pub date: Option<Date>,
}

/// Collects the directives of a set: comments first, then annotations. `compat` includes those for other linters.
#[must_use]
pub fn marks(set: &ObjectSet<'_>, texts: &[(&str, &Tree)], compat: bool) -> Vec<Directive> {
    let mut marks = Vec::new();
    for (index, (text, tree)) in texts.iter().enumerate() {
        comment::marks(SourceId(index as u32), text, tree, set, &mut marks);
    }
    for index in 0..set.objects.len() {
        annotation::marks(set, index, &mut marks);
    }
    marks.retain(|directive| compat || directive.peer.is_none());
    marks
}

impl Directive {
    /// Whether the directive has expired. An invalid date counts as expired.
    #[must_use]
    pub fn is_expired(&self, today: Date) -> bool {
        let until = self.until.as_ref();
        until.is_some_and(|until| until.date.is_none_or(|date| date < today))
    }

    /// The words of it that silence a violation. `covered` is its location, and for rendered text the places that it came from.
    pub fn silencing<'m>(
        &'m self,
        rule: &'m Rule,
        violation: &'m Violation,
        covered: &[Location],
    ) -> impl Iterator<Item = usize> + use<'m> {
        let is_there = covered.iter().any(|at| {
            at.source == self.location.source
                && match self.scope {
                    DirectiveScope::File => true,
                    DirectiveScope::Bytes(span) => {
                        span.start <= at.span.start && at.span.start <= span.end
                    }
                }
        });
        let words = self.words.iter().enumerate().filter(move |_| is_there);
        let named = words.filter(|(_, word)| match self.peer {
            Some(peer) => is_peers(peer, &word.text, rule),
            None => is_named(&word.text, rule, violation.case.as_deref()),
        });
        named.map(|(index, _)| index)
    }
}

/// Gitleaks has no check IDs: its directive applies to the group `secrets`.
const GITLEAKS: &str = "gitleaks";

/// Whether a selector matches a rule, or this case of it.
fn is_named(word: &str, rule: &Rule, case: Option<&str>) -> bool {
    let (id, wanted) = split(word);
    let is_rule = is_called(rule, id) || *rule.group == *word;
    is_rule && wanted.is_none_or(|wanted| case == Some(wanted))
}

/// Whether a selector matches a rule, one of its cases, or its group.
#[must_use]
pub fn names(word: &str, rule: &Rule) -> bool {
    match split(word) {
        (id, Some(case)) => is_called(rule, id) && rule.case(case).is_some(),
        (id, None) => is_called(rule, id) || *rule.group == *word,
    }
}

fn is_called(rule: &Rule, id: &str) -> bool {
    *rule.id == *id
        || rule.file.combines.iter().any(|part| part == id)
        || has_peer_id(&rule.file, id)
}

fn split(word: &str) -> (&str, Option<&str>) {
    word.split_once('/')
        .map_or((word, None), |(id, case)| (id, Some(case)))
}

/// Whether another linter's ID matches the rule. An empty ID matches all checks of that linter.
fn is_peers(peer: &str, id: &str, rule: &Rule) -> bool {
    if peer == GITLEAKS {
        return *rule.group == *"secrets";
    }
    let ids = rule.file.peers.get(peer);
    ids.is_some_and(|ids| id.is_empty() || ids.iter().any(|own| own.eq_ignore_ascii_case(id)))
}
