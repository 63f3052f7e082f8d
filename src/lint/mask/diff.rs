//! Finds the secrets in diffs. A diff shows rendered objects, so a secret has to be followed to every place that prints it.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::finding::{ObjectChange, ObjectDiff};
use seaworthy_base::span::{Location, Origin, OriginRole, SourceId, Span};
use seaworthy_model::ObjectSet;
use seaworthy_rules::{credentials_by_form, credentials_by_name};

use super::find::{in_secrets, unparsed_data};
use super::{MaskReason, Masker, STARS, merge_overlapping, overlapping, span_of};
use crate::lint::Input;
use crate::lint::source_map::{MappedText, SourceMap};

/// For each text with objects: the values of its Secrets, and what has the same origin as such a value or as a password.
pub(in crate::lint) fn secrets_in_objects(
    sets: [&ObjectSet<'_>; 2],
    inputs: &[Input],
    map: &SourceMap<'_>,
) -> Vec<(SourceId, Vec<Span>)> {
    let mut all = in_secrets(sets, inputs, map);
    let mut in_files: FxHashMap<&str, Vec<Span>> = FxHashMap::default();
    for ((input, spans), source) in inputs.iter().zip(&all).zip(0..) {
        let text = input.text.as_deref().unwrap_or_default();
        if map.text(SourceId(source)).is_none() && !text.is_empty() {
            let found = in_files.entry(&input.path).or_default();
            found.extend(spans);
            if !input.is_template() {
                found.extend(credentials_by_name(text, false).into_iter().map(span_of));
            }
        }
    }
    in_files.values_mut().for_each(merge_overlapping);
    let objects = &sets[0].objects;
    let names = objects
        .iter()
        .flat_map(|it| it.namespace.iter().chain([&it.name]));
    let names: FxHashSet<&str> = names.map(|name| &**name).collect();
    let texts = objects.chunk_by(|one, next| one.source == next.source);
    let find = |objects: &[seaworthy_model::Object<'_>]| {
        let (source, text) = (objects[0].source, objects[0].root.source_text());
        let mut spans = std::mem::take(&mut all[source.0 as usize]);
        // Reports name the objects, so a part of a name is public even if a Secret has it.
        let is_public = |span: &Span| {
            let value = text.get(span.range()).unwrap_or_default();
            let value = value.trim_matches(['"', '\'', ' ', '\n']);
            let after = objects.partition_point(|it| it.root.span().start <= span.start);
            names.contains(value) || objects[after.saturating_sub(1)].name.contains(value)
        };
        let shared = match map.text(source) {
            Some(text) => printed_from(text, inputs, &in_files),
            None => {
                let own = in_files.get(&*inputs[source.0 as usize].path);
                own.cloned().unwrap_or_default()
            }
        };
        spans.extend(shared.into_iter().filter(|span| !is_public(span)));
        merge_overlapping(&mut spans);
        (source, spans)
    };
    texts.map(find).collect()
}

/// The parts of a rendering that come from these bytes of its files.
fn printed_from(
    text: &MappedText<'_>,
    inputs: &[Input],
    in_files: &FxHashMap<&str, Vec<Span>>,
) -> Vec<Span> {
    let output = &text.rendering.output;
    let files = inputs[text.source.0 as usize + 1..].iter();
    let files = files.take(output.files.len());
    let files: Vec<_> = files
        .map(|file| in_files.get(&*file.path).map_or(&[][..], Vec::as_slice))
        .collect();
    let mut found = Vec::new();
    if files.iter().all(|spans| spans.is_empty()) {
        return found;
    }
    for (range, id) in output.origins.within(Span::new(0, output.text.len())) {
        let is_secret = |origin: &Origin| {
            let Location { source, span } = origin.location;
            !overlapping(files[source.0 as usize], span).is_empty()
        };
        let parts = output.origins.parts(id);
        let parts = parts.filter(|part| output.origins.chain(part.origin).any(is_secret));
        let parts = parts.map(|part| &*part.text);
        found.extend(find_parts(&output.text, range, parts).unwrap_or_else(|| vec![range]));
        // The text of a template is shared by all that a helper prints.
        let origins = output.origins.chain(id);
        let origins =
            origins.filter(|it| !matches!(it.role, OriginRole::Template | OriginRole::Placeholder));
        for from in origins.map(|origin| origin.location) {
            let secret = overlapping(files[from.source.0 as usize], from.span);
            if secret.is_empty() {
                continue;
            }
            let written = text.text_at(text.locate(from));
            let offset = |at: u32| at.clamp(from.span.start, from.span.end) - from.span.start;
            let inside = secret.iter().map(|span| Span {
                start: offset(span.start),
                end: offset(span.end),
            });
            if output.text.get(range.range()) == Some(written) {
                found.extend(inside.map(|span| span.after(range.start)));
            } else {
                // A file or a block gets other indentation, and a value can get other quotes or an encoding.
                let parts = inside.filter_map(|span| written.get(span.range()));
                let places = find_parts(&output.text, range, parts).filter(|it| !it.is_empty());
                found.extend(places.unwrap_or_else(|| vec![range]));
            }
        }
    }
    found
}

/// Every place in a range of a rendering that has a line of one of its parts. `None` if one is not found, or there are too many.
pub(in crate::lint) fn find_parts<'p>(
    text: &str,
    range: Span,
    parts: impl Iterator<Item = &'p str>,
) -> Option<Vec<Span>> {
    let (whole, mut found) = (text.get(range.range())?, Vec::new());
    let lines = parts.flat_map(str::lines);
    let lines = lines.map(|line| line.trim_matches([' ', '"', '\'']));
    for (index, line) in lines.filter(|line| !line.is_empty()).enumerate() {
        let mut places = whole.match_indices(line).peekable();
        places.peek().filter(|_| index < MAX_COMPARED_EACH)?;
        found.extend(places.map(|(at, _)| Span::new(at, at + line.len()).after(range.start)));
    }
    Some(found)
}

/// Adds the credentials that their name or form reveals to the `known` secrets of a text, which are sorted.
pub(in crate::lint) fn secrets_in_text(text: &str, known: &[Span]) -> Vec<Span> {
    let found = [credentials_by_form(text), credentials_by_name(text, true)].concat();
    let mut spans: Vec<_> = found.into_iter().map(span_of).collect();
    spans.extend(unparsed_data(text, known).into_iter().map(|span| {
        let value = &text[span.range()];
        Span::new(
            span.end as usize - value.trim_start().len(),
            span.end as usize,
        )
    }));
    spans.extend(known);
    merge_overlapping(&mut spans);
    spans
}

impl Masker<'_> {
    /// Masks the copies of passwords, which have an origin of their own.
    pub(super) fn mask_diff(&self, change: &mut ObjectChange) {
        let ObjectDiff::Hunks(hunks) = &mut change.diff else {
            return;
        };
        // A line such as `port: 8080` is in many objects, and also in a Secret that holds a configuration file.
        let is_password = |span: &Span| {
            let value = &hunks[span.range()];
            !value.contains(": ") && !change.object.name.contains(value)
        };
        let found = self.find_values(hunks, MaskReason::Password).map(span_of);
        let mut found: Vec<_> = found.filter(is_password).collect();
        merge_overlapping(&mut found);
        let (mut masked, mut from) = (String::new(), 0);
        for span in found {
            // The first character of a line is its sign.
            let is_sign = hunks[..span.start as usize].ends_with('\n');
            let sign = usize::from(is_sign && hunks[span.range()].starts_with(['+', '-', '@']));
            masked = masked + &hunks[from..span.start as usize + sign] + STARS;
            from = span.end as usize;
        }
        *hunks = masked + &hunks[from..];
    }
}
