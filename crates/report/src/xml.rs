//! Text inside XML and HTML.

use std::borrow::Cow;

use super::visible;

/// One line for an attribute or a text: nothing in it is markup, and every character is one that XML 1.0 has.
pub fn line(text: &str) -> String {
    escaped(&visible::line(text))
}

/// Several lines for a text.
pub(crate) fn lines(text: &str) -> String {
    escaped(&visible::lines(text))
}

/// Escapes one line for HTML and turns backticks into code.
pub fn prose(text: &str) -> String {
    let pieces: Vec<_> = text.split('`').collect();
    if pieces.len() % 2 == 0 {
        return line(text);
    }
    let piece = |(index, piece): (usize, &&str)| match index % 2 {
        0 => line(piece),
        _ => format!("<code>{}</code>", line(piece)),
    };
    pieces.iter().enumerate().map(piece).collect()
}

/// Escapes the five markup characters, and replaces the two that XML 1.0, section 2.2, forbids.
fn escaped(text: &str) -> String {
    let one = |c| match c {
        '&' => Cow::Borrowed("&amp;"),
        '<' => Cow::Borrowed("&lt;"),
        '>' => Cow::Borrowed("&gt;"),
        '"' => Cow::Borrowed("&quot;"),
        '\'' => Cow::Borrowed("&#39;"),
        '\u{fffe}' | '\u{ffff}' => Cow::Borrowed("\u{fffd}"),
        c => Cow::Owned(String::from(c)),
    };
    text.chars().map(one).collect()
}

/// Returns an HTML link, or only its text if there is no address.
pub fn link(text: &str, url: Option<&str>) -> String {
    match url {
        Some(url) => format!("<a href=\"{}\">{}</a>", line(url), line(text)),
        None => line(text),
    }
}
