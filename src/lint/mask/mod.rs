//! Masks secrets in the finished report. Every format, the baseline and the editor see only the result.

mod diff;
mod find;

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use aho_corasick::AhoCorasick;
use rustc_hash::FxHashMap;
use seaworthy_base::finding::{Changes, Finding, Report, ResolvedLocation};
use seaworthy_base::span::Span;
use seaworthy_rules::credentials_by_form;

pub(super) use diff::{find_parts, secrets_in_objects, secrets_in_text};

/// Shorter values occur in messages by chance.
const MIN_QUOTED: usize = 6;
/// Longer lines are searched for in parts.
const MAX_QUOTED: usize = 1024;
pub(super) const STARS: &str = "***";

/// The secrets of some file sets.
#[derive(Clone, Debug, Default)]
pub(super) struct Secrets {
    /// The bytes that are never shown, by file. They are sorted and apart, except between [`Self::add`] and [`Self::mask`].
    spans: FxHashMap<Arc<str>, Vec<Span>>,
    /// The texts that a message might quote.
    values: BTreeMap<String, MaskReason>,
}

/// The reason to mask a text where a message has it, weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum MaskReason {
    /// The name of its field suggests a secret.
    Name,
    /// It is in a Secret, but is a word that can also name something else.
    Word,
    /// It is in a Secret, and is not a word.
    Password,
}

impl Secrets {
    /// Adds the secrets of another set.
    pub(super) fn add(&mut self, other: Self) {
        for (path, spans) in other.spans {
            self.spans.entry(path).or_default().extend(spans);
        }
        for (value, evidence) in other.values {
            self.add_value(value, evidence);
        }
    }

    /// The texts of the secrets, without their places. The changes show objects of an earlier commit.
    pub(super) fn only_values(&self) -> Self {
        Self {
            values: self.values.clone(),
            ..Self::default()
        }
    }

    /// Whether one of these bytes is never shown.
    pub(super) fn touches(&self, path: &str, span: Span) -> bool {
        self.within(path, span).next().is_some()
    }

    /// Masks excerpts, messages, gaps and changes, and removes the fixes whose edits would show a secret.
    ///
    /// `earlier` are the secrets of the commit that the changes start from.
    pub(super) fn mask(mut self, report: &mut Report, earlier: Option<&Self>) {
        self.spans.values_mut().for_each(merge_overlapping);
        let masker = Masker {
            secrets: &self,
            searcher: OnceCell::new(),
        };
        // The gap of a failed build repeats the message of its finding.
        let mut quoted: FxHashMap<Arc<str>, String> = FxHashMap::default();
        for finding in &mut report.findings {
            let marked = self.marked_by(finding);
            masker.mask_finding(finding, marked.as_deref());
            quoted.extend(
                marked
                    .filter(|_| finding.object.is_none())
                    .map(|text| (finding.place.path.clone(), text)),
            );
        }
        for entry in &mut report.coverage.entries {
            mask_quoted(
                &mut entry.reason,
                quoted.get(&entry.path).map(String::as_str),
            );
            masker.mask_text(&mut entry.reason, Some(MaskReason::Password));
        }
        if let Some(changes) = &mut report.changes {
            self.add(earlier.cloned().unwrap_or_default());
            self.mask_changes(changes);
        }
    }

    fn mask_changes(&self, changes: &mut Changes) {
        let masker = Masker {
            secrets: self,
            searcher: OnceCell::new(),
        };
        for change in changes.sets.values_mut().flatten() {
            masker.mask_diff(change);
            for field in &mut change.fields {
                let values = field.old.iter_mut().chain(&mut field.new);
                for text in values.chain([&mut field.path]) {
                    masker.mask_text(text, Some(MaskReason::Password));
                }
            }
        }
    }

    /// The secret that a finding marks, which its message might quote. Rules about secrets never do.
    fn marked_by(&self, finding: &Finding) -> Option<String> {
        let (place, span) = (&finding.place, finding.place.span());
        let secret = self.within(&place.path, span).next()?;
        // A rule can mark a harmless setting of a configuration file in a Secret.
        let is_whole =
            finding.object.is_none() || span.contains(*secret) || span.len() + 2 >= secret.len();
        // In a template, it marks code.
        let before = place
            .excerpt
            .text
            .get(..span.start.checked_sub(place.excerpt.start)? as usize)?;
        let is_code = before.rfind("{{") > before.rfind("}}");
        let text = place.marked()?.trim_matches(['"', '\'']);
        (is_whole && !is_code && *finding.group != *"secrets" && !is_dummy(text))
            .then(|| text.to_owned())
    }

    fn add_value(&mut self, value: String, evidence: MaskReason) {
        let known = self.values.entry(value).or_insert(evidence);
        *known = evidence.max(*known);
    }

    /// Records each line of a secret, and what follows its key. `is_certain` says whether more than its name marks it.
    fn add_lines(&mut self, text: &str, is_certain: bool) {
        let lines = text
            .lines()
            .filter(|line| !line.trim_start().starts_with("# "));
        let parts = lines.flat_map(|line| {
            let value = line.split_once(": ").or(line.split_once('='));
            [line].into_iter().chain(value.map(|(_, value)| value))
        });
        for part in parts {
            let mut rest = part.trim().trim_matches(['"', '\'', ',']);
            while rest.len() >= MIN_QUOTED && (rest.len() > MAX_QUOTED || !is_dummy(rest)) {
                let mut ends = rest.char_indices().map(|(at, _)| at);
                let value;
                (value, rest) = rest.split_at(ends.nth(MAX_QUOTED).unwrap_or(rest.len()));
                let is_word = |c: char| c.is_ascii_lowercase() || " -_./:".contains(c);
                let evidence = match is_certain {
                    false => MaskReason::Name,
                    true if value.chars().skip(1).all(is_word) => MaskReason::Word,
                    true => MaskReason::Password,
                };
                self.add_value(value.to_owned(), evidence);
            }
        }
    }

    fn within(&self, path: &str, span: Span) -> impl Iterator<Item = &Span> {
        let spans = self.spans.get(path).map_or(&[][..], Vec::as_slice);
        overlapping(spans, span).iter()
    }
}

struct Masker<'s> {
    secrets: &'s Secrets,
    /// Finds the values, with the evidence for each. Most runs never need it.
    searcher: OnceCell<(Option<AhoCorasick>, Vec<MaskReason>)>,
}

impl Masker<'_> {
    fn mask_finding(&self, finding: &mut Finding, marked: Option<&str>) {
        let is_secret = |place: &ResolvedLocation| self.secrets.touches(&place.path, place.span());
        // A built-in rule quotes only the value that it marks. A custom rule or a build can quote any.
        let least = match (finding.facts.is_custom, &finding.object) {
            (true, Some(_)) => Some(MaskReason::Name),
            (true, None) => Some(MaskReason::Word),
            (false, None) => Some(MaskReason::Password),
            (false, Some(_)) => marked.and(Some(MaskReason::Password)),
        };
        let mask = |text: &mut String| {
            mask_quoted(text, marked);
            self.mask_text(text, least);
        };
        mask(&mut finding.message);
        if is_secret(&finding.place) {
            self.mask_text(&mut finding.pointer, Some(MaskReason::Password));
        }
        if let Some(help) = &mut finding.help
            && (marked.is_some() || !self.find(help, least).is_empty())
        {
            let mut text = help.to_string();
            mask(&mut text);
            *help = text.into();
        }
        finding.fix.take_if(|fix| {
            let quotes = |text: &str| {
                !self
                    .find(text, least.or(Some(MaskReason::Password)))
                    .is_empty()
            };
            quotes(&fix.title)
                || fix
                    .edits
                    .iter()
                    .any(|edit| is_secret(&edit.location) || quotes(&edit.text))
        });
        for related in &mut finding.related {
            mask(&mut related.message);
            self.mask_excerpt(&mut related.place);
        }
        let edits = finding.fix.iter_mut().flat_map(|fix| &mut fix.edits);
        let suppressions = finding
            .facts
            .suppression
            .iter_mut()
            .map(|one| &mut one.place);
        for place in edits
            .map(|edit| &mut edit.location)
            .chain(suppressions)
            .chain([&mut finding.place])
        {
            self.mask_excerpt(place);
        }
    }

    /// Replaces each byte of a secret with `*`, so that positions stay valid. Whitespace is kept.
    fn mask_excerpt(&self, place: &mut ResolvedLocation) {
        let shown = Span::new(0, place.excerpt.text.len()).after(place.excerpt.start);
        let mut spans = self.secrets.within(&place.path, shown).peekable();
        if spans.peek().is_none() {
            return;
        }
        let mut masked = String::with_capacity(shown.len());
        for (at, character) in place.excerpt.text.char_indices() {
            let at = shown.start + at as u32;
            while spans.next_if(|span| span.end <= at).is_some() {}
            if spans.peek().is_some_and(|span| span.start <= at) && !character.is_whitespace() {
                masked.extend(std::iter::repeat_n('*', character.len_utf8()));
            } else {
                masked.push(character);
            }
        }
        Arc::make_mut(&mut place.excerpt).text = masked.into();
    }

    fn mask_text(&self, text: &mut String, least: Option<MaskReason>) {
        for span in self.find(text, least).into_iter().rev() {
            text.replace_range(span.range(), STARS);
        }
    }

    /// Finds the credentials in a text, and the values that have at least this evidence.
    fn find(&self, text: &str, least: Option<MaskReason>) -> Vec<Span> {
        let (mut found, values) = (credentials_by_form(text), &self.secrets.values);
        if let Some(least) = least.filter(|_| !text.is_empty() && !values.is_empty()) {
            found.extend(self.find_values(text, least));
            found.extend(cut_word(text).filter(|word| {
                let word = &text[word.clone()];
                let next = values.range(word.to_owned()..).next();
                next.is_some_and(|(value, evidence)| value.starts_with(word) && *evidence >= least)
            }));
        }
        let mut found = found.into_iter().map(span_of).collect();
        merge_overlapping(&mut found);
        found
    }

    fn find_values(&self, text: &str, least: MaskReason) -> impl Iterator<Item = Range<usize>> {
        let values = &self.secrets.values;
        let (searcher, evidence) = self.searcher.get_or_init(|| {
            (
                AhoCorasick::new(values.keys()).ok(),
                values.values().copied().collect(),
            )
        });
        let matches = searcher
            .iter()
            .flat_map(move |it| it.find_overlapping_iter(text));
        let matches = matches.filter(move |one| evidence[one.pattern().as_usize()] >= least);
        matches.map(|one| one.range())
    }
}

/// Those of the sorted, separate `spans` that share a byte with `span`.
pub(super) fn overlapping(spans: &[Span], span: Span) -> &[Span] {
    let rest = &spans[spans.partition_point(|other| other.end <= span.start)..];
    &rest[..rest.partition_point(|other| other.start < span.end)]
}

/// Replaces a secret in a text: only in quotes if it could also be a part of the sentence.
fn mask_quoted(text: &mut String, secret: Option<&str>) {
    let Some(secret) = secret.filter(|secret| !secret.is_empty()) else {
        return;
    };
    let is_word =
        secret.len() < MIN_QUOTED || secret.bytes().all(|byte| byte.is_ascii_alphabetic());
    for quote in if is_word {
        &["`", "\"", "'"][..]
    } else {
        &[""]
    } {
        *text = text.replace(
            &format!("{quote}{secret}{quote}"),
            &format!("{quote}{STARS}{quote}"),
        );
    }
}

/// Whether a value only asks to be replaced. A message about that has to show it.
fn is_dummy(text: &str) -> bool {
    let letters = text.replace(['-', '_', ' '], "").to_ascii_lowercase();
    matches!(
        &*letters,
        "changeme" | "replaceme" | "placeholder" | "todo" | "fixme"
    )
}

/// The word in which a long message was cut off.
fn cut_word(text: &str) -> Option<Range<usize>> {
    let end = text.rfind('…')?;
    let word = text[..end].rsplit([' ', '`', '"', '=', ':']).next()?;
    (word.len() >= MIN_QUOTED / 2).then_some(end - word.len()..end)
}

fn span_of(range: Range<usize>) -> Span {
    Span::new(range.start, range.end)
}

pub(super) fn merge_overlapping(spans: &mut Vec<Span>) {
    spans.retain(|span| !span.is_empty());
    spans.sort();
    spans.dedup_by(|later, first| {
        let overlaps = later.start < first.end;
        if overlaps {
            first.end = first.end.max(later.end);
        }
        overlaps
    });
}
