//! Reads suppressions from comments: `# seaworthy: ignore[id] reason`, and the forms of other linters.

use seaworthy_base::span::{Location, SourceId, Span};
use seaworthy_base::value::near;
use seaworthy_model::ObjectSet;
use seaworthy_rules::canonical_peer_id;
use seaworthy_yaml::Tree;

use super::{Directive, DirectiveScope, RuleSelector, wording};

/// Collects the directives in the comments of a file.
pub(super) fn marks(
    source: SourceId,
    text: &str,
    tree: &Tree,
    set: &ObjectSet<'_>,
    marks: &mut Vec<Directive>,
) {
    // The comments above a line share it.
    let mut line = Span::default();
    for &span in tree.comments() {
        let Some(whole) = text.get(span.range()) else {
            continue;
        };
        let comment = whole.trim_start_matches('#').trim();
        let start = comment.as_ptr() as usize - whole.as_ptr() as usize + span.start as usize;
        let comment = Comment {
            text: comment,
            start,
            location: Location { source, span },
        };
        let read = comment.own().or_else(|| comment.peer_directive());
        let Some((reach, directive)) = read else {
            continue;
        };
        let mut own_line = || {
            if line.start <= span.start {
                line = target_line(text, span);
            }
            line
        };
        let scope = match reach {
            CommentScope::Line => DirectiveScope::Bytes(own_line()),
            CommentScope::File => DirectiveScope::File,
            CommentScope::Object => DirectiveScope::Bytes(
                object_around(set, source, text, span).unwrap_or_else(own_line),
            ),
        };
        marks.push(Directive { scope, ..directive });
    }
}

/// The directives in a Helm template: `{{/* seaworthy: ignore[id] reason */}}`, or a YAML comment.
#[must_use]
pub fn in_template(source: SourceId, text: &str) -> Vec<Directive> {
    if !text.contains("seaworthy") {
        return Vec::new();
    }
    let offset = |part: &str| part.as_ptr().addr() - text.as_ptr().addr();
    let separators: Vec<_> = text.match_indices("\n---").map(|(at, _)| at).collect();
    let directives = text.lines().filter_map(|line| {
        let (before, rest) = line.split_at(line.find("seaworthy")?);
        let (before, words) = match before.trim_end().strip_suffix("/*") {
            Some(before) => (
                before.trim_end_matches([' ', '-']).strip_suffix("{{")?,
                rest.split("*/").next()?,
            ),
            None => (before.trim_end().strip_suffix('#')?, rest),
        };
        let span = Span::new(offset(line) + before.len(), offset(line) + line.len());
        let comment = Comment {
            text: words.trim_end(),
            start: offset(rest),
            location: Location { source, span },
        };
        let (reach, directive) = comment.own()?;
        let (above, below) =
            separators.split_at(separators.partition_point(|at| *at < offset(line)));
        let scope = match reach {
            CommentScope::Line => DirectiveScope::Bytes(target_line(text, span)),
            CommentScope::Object => DirectiveScope::Bytes(Span::new(
                *above.last().unwrap_or(&0),
                *below.first().unwrap_or(&text.len()),
            )),
            CommentScope::File => DirectiveScope::File,
        };
        Some(Directive { scope, ..directive })
    });
    directives.take(MAX_IN_TEMPLATE).collect()
}

/// Upper limit for one template. Finding the line of each comment can read all comments below it.
const MAX_IN_TEMPLATE: usize = 1000;

/// The scope that a comment asks for.
#[derive(Clone, Copy)]
enum CommentScope {
    Line,
    Object,
    File,
}

/// The keyword for each scope.
const SCOPES: [(&str, CommentScope); 3] = [
    ("ignore", CommentScope::Line),
    ("ignore-object", CommentScope::Object),
    ("ignore-file", CommentScope::File),
];

/// Words that show that a comment is meant to suppress a finding.
const VERBS: [&str; 7] = [
    "allow", "disable", "ignore", "nolint", "noqa", "skip", "suppress",
];

struct Comment<'t> {
    /// Without the `#` and the spaces around.
    text: &'t str,
    /// The byte offset of `text` in its source.
    start: usize,
    location: Location,
}

impl Comment<'_> {
    /// Case and spaces do not matter. A comment that is malformed in another way names no rule, and is reported for that.
    fn own(&self) -> Option<(CommentScope, Directive)> {
        let rest = strip_word(self.text, "seaworthy")?.trim_start_matches([':', '-', ' ', '\t']);
        let read = SCOPES.iter().find_map(|(word, reach)| {
            let list = strip_word(rest, word)?.trim_start().strip_prefix('[')?;
            Some((*reach, list.split_once(']')?))
        });
        let Some((reach, (list, rest))) = read else {
            let verb = rest
                .split(|c: char| !c.is_alphabetic())
                .next()?
                .to_ascii_lowercase();
            let is_attempt =
                VERBS.contains(&&*verb) || verb != "ignores" && near::is_typo(&verb, "ignore");
            return is_attempt.then(|| (CommentScope::Line, self.directive(Vec::new(), "", None)));
        };
        let at = self.text.len() - rest.len() - 1 - list.len();
        let (until, reason) = wording::reason(rest);
        let directive = Directive {
            until,
            ..self.directive(
                wording::split_selectors(list, self.start + at),
                &reason,
                None,
            )
        };
        Some((reach, directive))
    }

    /// checkov: <https://www.checkov.io/2.Basics/Suppressing%20and%20Skipping%20Policies.html>, KICS:
    /// <https://docs.kics.io/latest/running-kics/#using_commands_on_scanned_files_as_comments>, trivy:
    /// <https://trivy.dev/latest/docs/configuration/filtering/#by-inline-comments>, gitleaks:
    /// <https://github.com/gitleaks/gitleaks#gitleaksallow>.
    fn peer_directive(&self) -> Option<(CommentScope, Directive)> {
        if let Some(skip) = self.text.strip_prefix("checkov:skip=") {
            let (id, reason) = skip.split_once(':').unwrap_or((skip, ""));
            return Some((CommentScope::Object, self.peer("checkov", id, reason)));
        }
        if let Some(id) = self.text.strip_prefix("trivy:ignore:") {
            let (id, reason) = id.split_once(char::is_whitespace).unwrap_or((id, ""));
            return Some((
                CommentScope::Line,
                self.peer("trivy", &canonical_peer_id(id), reason),
            ));
        }
        if self.text.starts_with("gitleaks:allow") {
            return Some((CommentScope::Line, self.everything(super::GITLEAKS)));
        }
        let kics = self.text.strip_prefix("kics-scan ")?.trim();
        match kics.strip_prefix("disable=") {
            Some(ids) => Some((CommentScope::File, self.peer("kics", ids, ""))),
            None if kics == "ignore" => Some((CommentScope::File, self.everything("kics"))),
            None if kics == "ignore-line" => Some((CommentScope::Line, self.everything("kics"))),
            None => None,
        }
    }

    fn peer(&self, peer: &'static str, ids: &str, reason: &str) -> Directive {
        self.directive(
            wording::split_selectors(ids, self.start),
            reason.trim(),
            Some(peer),
        )
    }

    fn everything(&self, peer: &'static str) -> Directive {
        let all = RuleSelector {
            text: String::new(),
            span: self.location.span,
        };
        self.directive(vec![all], "", Some(peer))
    }

    fn directive(
        &self,
        words: Vec<RuleSelector>,
        reason: &str,
        peer: Option<&'static str>,
    ) -> Directive {
        Directive {
            location: self.location,
            scope: DirectiveScope::File,
            words,
            reason: reason.to_owned(),
            until: None,
            peer,
        }
    }
}

/// Returns the object that contains the comment, or the nearest one in the same document.
fn object_around(set: &ObjectSet<'_>, source: SourceId, text: &str, comment: Span) -> Option<Span> {
    let after = set.objects.partition_point(|object| {
        (object.source, object.root.span().end) <= (source, comment.start)
    });
    let span_of = |index: usize| {
        set.objects
            .get(index)
            .filter(|object| object.source == source)
            .map(|object| object.root.span())
    };
    let (before, next) = (after.checked_sub(1).and_then(span_of), span_of(after));
    // A comment above `---` belongs to the previous document.
    let reaches_next = |next: &Span| {
        let between = text.get(comment.end as usize..next.start as usize);
        let mut lines = between.unwrap_or_default().lines().map(str::trim);
        before.is_none() || lines.all(|line| !line.starts_with("---"))
    };
    next.filter(reaches_next).or(before)
}

/// Returns the line that a comment applies to: its own, or the next line with content.
fn target_line(text: &str, comment: Span) -> Span {
    let own = line_around(text, comment.start as usize);
    let before = &text[own.start as usize..comment.start as usize];
    if !before.trim().is_empty() {
        return own;
    }
    let mut line = own;
    loop {
        let next = next_line(text, line);
        let words = text[next.range()].trim();
        let is_comment = ["#", "{{/*", "{{- /*"]
            .iter()
            .any(|start| words.starts_with(start));
        if next == line || !(words.is_empty() || is_comment) {
            return next;
        }
        line = next;
    }
}

fn line_around(text: &str, at: usize) -> Span {
    let start = text[..at].rfind(['\n', '\r']).map_or(0, |end| end + 1);
    let end = text[at..]
        .find(['\n', '\r'])
        .map_or(text.len(), |end| at + end);
    Span::new(start, end)
}

/// The line below; the same one at the end of the text.
fn next_line(text: &str, line: Span) -> Span {
    let end = line.end as usize;
    let width = if text[end..].starts_with("\r\n") {
        2
    } else {
        1
    };
    if end + width > text.len() {
        return line;
    }
    line_around(text, end + width)
}

/// Removes a prefix in any case.
fn strip_word<'t>(text: &'t str, word: &str) -> Option<&'t str> {
    let (start, rest) = text.split_at_checked(word.len())?;
    start.eq_ignore_ascii_case(word).then_some(rest)
}
