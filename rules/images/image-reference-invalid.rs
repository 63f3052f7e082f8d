//! Invalid image references.

use seaworthy_base::value::placeholder;
use seaworthy_engine::ContainerContext;
use seaworthy_yaml::Node;

use super::image_missing;

/// Go template output for a missing value.
const NO_VALUE: &str = "<no value>";

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let image = context.node.get("image");
    let text = image.map(Node::text).unwrap_or_default();
    let is_filled_in = placeholder::looks_like_placeholder(&text) && !text.contains(NO_VALUE);
    if text.trim().is_empty() || is_filled_in || image_missing::is_filled_in(context) {
        return None;
    }
    let (image, fault) = image.zip(fault(&text))?;
    let message = format!("invalid image `{text}`: {fault}");
    context.report(image, message);
    Some(())
}

/// Explains how the text violates the grammar of `github.com/distribution/reference`.
fn fault(text: &str) -> Option<&'static str> {
    if text.contains(NO_VALUE) {
        return Some("a template value is missing");
    }
    if text.contains(char::is_whitespace) {
        return Some("it contains whitespace");
    }
    if text.contains("://") {
        return Some("it has a URL scheme");
    }
    let (name, digest) = match text.split_once('@') {
        Some((name, digest)) => (name, Some(digest)),
        None => (text, None),
    };
    if digest.is_some_and(|digest| !is_digest(digest)) {
        return Some("bad digest");
    }
    let (authority, path) = match name.split_once('/') {
        Some((first, rest)) if first.contains(['.', ':']) || first == "localhost" => {
            (Some(first), rest)
        }
        _ => (None, name),
    };
    let (path, tag) = match path.split_once(':') {
        Some((path, tag)) => (path, Some(tag)),
        None => (path, None),
    };
    match tag {
        _ if path.is_empty() || authority == Some("") => Some("the name is empty"),
        Some("") => Some("the tag is empty"),
        Some(tag) if tag.contains(':') => Some("it has more than one tag"),
        Some(tag) if !is_tag(tag) => Some("the tag has invalid characters"),
        _ if path.bytes().any(|byte| byte.is_ascii_uppercase()) => {
            Some("the name must be lowercase")
        }
        _ if !path.split('/').all(is_component) => Some("the name has invalid characters"),
        _ => None,
    }
}

/// `sha256:` needs 64 digits. Other algorithms need at least 32.
fn is_digest(digest: &str) -> bool {
    digest.split_once(':').is_some_and(|(algorithm, hex)| {
        let fits = match algorithm {
            "sha256" => hex.len() == 64,
            "sha384" => hex.len() == 96,
            "sha512" => hex.len() == 128,
            _ => hex.len() >= 32,
        };
        fits && hex.bytes().all(|byte| byte.is_ascii_hexdigit())
    })
}

fn is_tag(tag: &str) -> bool {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    tag.len() <= 128
        && tag.starts_with(is_word)
        && tag.chars().all(|c| is_word(c) || matches!(c, '.' | '-'))
}

/// Lower-case letters and digits, with separators between them.
fn is_component(part: &str) -> bool {
    let is_word = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    part.starts_with(is_word)
        && part.ends_with(is_word)
        && part
            .chars()
            .all(|c| is_word(c) || matches!(c, '.' | '_' | '-'))
}
