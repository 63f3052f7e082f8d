//! Misspelled annotation keys and values.

use seaworthy_base::value::{near, placeholder};
use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_yaml::Node;

use super::known_annotations::{KNOWN, VALUES};

pub(crate) fn check(context: &ObjectContext) {
    for annotation in context.annotations() {
        let key = annotation.key_text().unwrap_or_default();
        key_of(context, annotation, &key).or_else(|| value_of(context, annotation, &key));
    }
}

fn key_of<'c>(
    context: &'c ObjectContext,
    annotation: Node,
    key: &str,
) -> Option<ViolationBuilder<'c>> {
    let near = closest_known(key)?;
    let message = format!("annotation `{key}` looks misspelled");
    Some(
        context
            .report(Anchor::Key(annotation), message)
            .case("key")
            .help(format!("did you mean `{near}`?"))
            .likely(),
    )
}

/// Returns the known key that is closest to an unknown key.
fn closest_known(key: &str) -> Option<String> {
    let (prefix, name) = key.split_once('/')?;
    if let Some((_, names)) = KNOWN.iter().find(|(known, _)| *known == prefix) {
        if names.contains(&name) {
            return None;
        }
        let near = near::within(name, names.iter().copied(), edits(name))?;
        if is_another_word(name, near) {
            return None;
        }
        return Some(format!("{prefix}/{near}"));
    }
    // A misspelled prefix with a correct name.
    let prefixes = KNOWN.iter().filter(|(_, names)| names.contains(&name));
    let near = near::within(prefix, prefixes.map(|(known, _)| *known), 2)?;
    Some(format!("{near}/{name}"))
}

/// Returns the allowed edit distance, which is lower for short words.
fn edits(word: &str) -> usize {
    if word.len() < 8 { 1 } else { 2 }
}

/// Whether the names differ by a whole short word, like `release-time` and `release-name`.
fn is_another_word(name: &str, near: &str) -> bool {
    let (words, near_words) = (name.split('-'), near.split('-'));
    let is_alike = |(word, near): (&str, &str)| near::within(word, [near], edits(word)).is_some();
    words.clone().count() == near_words.clone().count() && !words.zip(near_words).all(is_alike)
}

fn value_of<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    annotation: Node<'t>,
    key: &str,
) -> Option<ViolationBuilder<'c>> {
    let (_, values) = VALUES.iter().find(|(known, _)| *known == key)?;
    let text = annotation.text();
    if placeholder::is_placeholder(&text) {
        return None;
    }
    let (value, near) = text.split(',').map(str::trim).find_map(|value| {
        let is_known = values.iter().any(|known| known.eq_ignore_ascii_case(value));
        let near = near::within(value, values.iter().copied(), edits(value))?;
        (!is_known).then_some((value, near))
    })?;
    let message = format!("invalid value `{value}` for `{key}`");
    Some(
        context
            .report(annotation, message)
            .case("value")
            .help(format!("did you mean `{near}`?")),
    )
}
