//! How go-yaml writes strings and orders keys. Both Helm and kustomize use it.

use std::cmp::Ordering;

use super::Scalar;

/// go-yaml v2 folds a scalar at the first space after this column.
const WIDTH: usize = 80;

/// How a string is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuoteStyle {
    /// Without quotes.
    Plain,
    /// In `'`.
    Single,
    /// In `"`.
    Double,
    /// After `|`.
    Literal,
}

impl QuoteStyle {
    /// The character before and after the string.
    #[must_use]
    pub fn quote(self) -> &'static str {
        match self {
            Self::Single => "'",
            Self::Double => "\"",
            Self::Plain | Self::Literal => "",
        }
    }

    /// Returns a function that takes each character of `text` in turn, and returns its escape or a fold, if it needs one.
    ///
    /// `output` is what has been written before. Without an `indent` for further lines, the string stays on one line.
    pub fn escaper<'t>(
        self,
        text: &'t str,
        output: &str,
        indent: Option<usize>,
    ) -> impl FnMut(char) -> Option<String> + use<'t> {
        let mut column = output
            .rsplit('\n')
            .next()
            .map_or(0, |line| line.chars().count());
        let (mut following, mut previous, escapes_all) =
            (text.chars().skip(1), ' ', text.starts_with('\u{feff}'));
        move |c| {
            let (before, after) = (std::mem::replace(&mut previous, c), following.next());
            let protects_space = after == Some(' ');
            let can_fold = c == ' '
                && before != ' '
                && after.is_some()
                && (self == Self::Double || !protects_space);
            if let Some(indent) = indent.filter(|_| can_fold && column > WIDTH) {
                column = indent + usize::from(protects_space);
                return Some(format!(
                    "\n{}{}",
                    " ".repeat(indent),
                    if protects_space { "\\" } else { "" }
                ));
            }
            let escaped = match self {
                Self::Single if c == '\'' => Some("''".to_owned()),
                Self::Double
                    if escapes_all
                        || !is_printable(c)
                        || is_break(c)
                        || matches!(c, '"' | '\\') =>
                {
                    Some(escape(c))
                }
                _ => None,
            };
            column += escaped.as_ref().map_or(1, String::len);
            escaped
        }
    }
}

/// The header of a literal block, such as `|-`, and the text of its lines.
#[must_use]
pub fn literal(text: &str) -> (String, &str) {
    let (body, chomping) = match text.strip_suffix('\n') {
        None => (text, "-"),
        Some(body) if body.is_empty() || body.ends_with('\n') => (body, "+"),
        Some(body) => (body, ""),
    };
    let indicator = if text.starts_with([' ', '\n']) {
        "2"
    } else {
        ""
    };
    (format!("|{indicator}{chomping}"), body)
}

/// The RFC 3339 form of a text that go-yaml reads as a timestamp.
#[must_use]
pub fn timestamp(text: &str) -> Option<String> {
    fn numbers(text: &str, separator: char) -> Option<[u16; 3]> {
        let parts = text
            .split(separator)
            .map(|part| part.parse().ok().filter(|_| !part.starts_with('+')));
        parts.collect::<Option<Vec<_>>>()?.try_into().ok()
    }
    if text.as_bytes().get(4) != Some(&b'-')
        || !text.starts_with(|first: char| first.is_ascii_digit())
    {
        return None;
    }
    let (date, time) = text.split_once(['T', 't', ' ']).unwrap_or((text, "0:0:0"));
    let [year, month, day] = numbers(date, '-')?;
    let (time, zone) = if text.contains(['T', 't']) {
        time.split_at(time.find(['Z', '+', '-'])?)
    } else {
        (time, "Z")
    };
    let (time, fraction) = time.split_at(time.find('.').unwrap_or(time.len()));
    let [hour, minute, second] = numbers(time, ':')?;
    let date = format!("{year:04}-{month:02}-{day:02}");
    date.parse::<jiff::civil::Date>().ok()?;
    let is_valid = hour < 24
        && minute < 60
        && second < 60
        && (zone == "Z" || zone.len() == "+00:00".len())
        && fraction.bytes().skip(1).all(|byte| byte.is_ascii_digit());
    let (fraction, zone) = (
        fraction.trim_end_matches('0').trim_end_matches('.'),
        zone.replace("+00:00", "Z"),
    );
    is_valid.then(|| format!("{date}T{hour:02}:{minute:02}:{second:02}{fraction}{zone}"))
}

/// Follows `yaml_emitter_analyze_scalar` and `yaml_emitter_select_scalar_style`.
#[must_use]
pub fn style_of(text: &str) -> QuoteStyle {
    // Most texts are one line of ASCII, which is much faster to test by bytes.
    let is_ascii_line = text.bytes().all(|byte| matches!(byte, b' '..=b'~'));
    if !is_ascii_line && text.contains(|c| !is_printable(c)) {
        return QuoteStyle::Double;
    }
    if !is_ascii_line && text.contains('\n') {
        return if text.ends_with(' ') || text.contains(" \n") {
            QuoteStyle::Double
        } else {
            QuoteStyle::Literal
        };
    }
    if !matches!(Scalar::from_plain(text), Scalar::Str(_))
        || timestamp(text).is_some()
        || is_sexagesimal(text)
    {
        return QuoteStyle::Double;
    }
    let starts_with_indicator = match text.as_bytes() {
        [b'-' | b'?']
        | [b'-' | b'?', b' ', ..]
        | [b'-', b'-', b'-', ..]
        | [b'.', b'.', b'.', ..] => true,
        bytes => bytes
            .first()
            .is_some_and(|first| b" #,[]{}&*!|>'\"%@`".contains(first)),
    };
    let has_indicator = text.ends_with([' ', ':'])
        || text
            .as_bytes()
            .windows(2)
            .any(|pair| matches!(pair, b": " | b" #"));
    if starts_with_indicator || has_indicator || !is_ascii_line && text.contains(is_break) {
        QuoteStyle::Single
    } else {
        QuoteStyle::Plain
    }
}

/// Whether YAML 1.1 reads it as a number in base 60, such as `1:30`.
fn is_sexagesimal(text: &str) -> bool {
    let text = text.strip_prefix(['-', '+']).unwrap_or(text);
    if !text.starts_with(|c: char| c.is_ascii_digit()) {
        return false;
    }
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    whole.split_once(':').is_some_and(|(first, rest)| {
        first
            .bytes()
            .chain(fraction.bytes())
            .all(|byte| byte.is_ascii_digit() || byte == b'_')
            && rest
                .split(':')
                .all(|part| matches!(part.as_bytes(), [b'0'..=b'9'] | [b'0'..=b'5', b'0'..=b'9']))
    })
}

fn is_printable(c: char) -> bool {
    matches!(c, '\n' | ' '..='~' | '\u{a0}'..='\u{fffd}') && c != '\u{feff}'
}

/// Whether YAML 1.1 takes it as a line break.
#[must_use]
pub fn is_break(c: char) -> bool {
    matches!(c, '\n' | '\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

fn escape(c: char) -> String {
    let mut short = "\0\x07\x08\t\n\x0b\x0c\r\x1b\"\\\u{85}\u{a0}\u{2028}\u{2029}"
        .chars()
        .zip("0abtnvfre\"\\N_LP".chars());
    match (short.find(|(known, _)| *known == c), u32::from(c)) {
        (Some((_, letter)), _) => format!("\\{letter}"),
        (_, code @ ..=0xFF) => format!("\\x{code:02X}"),
        (_, code @ ..=0xFFFF) => format!("\\u{code:04X}"),
        (_, code) => format!("\\U{code:08X}"),
    }
}

/// The key order of go-yaml: other characters, then runs of digits by their value, then letters.
#[must_use]
pub fn compare_keys(a: &str, b: &str) -> Ordering {
    fn parts(mut rest: &str) -> impl Iterator<Item = (bool, u64, usize, char)> {
        std::iter::from_fn(move || {
            let first = rest.chars().next()?;
            let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
            let number = rest[..digits].parse().unwrap_or_default();
            rest = &rest[digits.max(first.len_utf8())..];
            Some((first.is_alphabetic(), number, digits, first))
        })
    }
    parts(a).cmp(parts(b))
}

/// Formats a finite number as Go's `%g` does, with the fewest digits.
pub fn float(number: impl std::fmt::LowerExp + ToString) -> String {
    let scientific = format!("{number:e}");
    let (digits, exponent) = scientific.split_once('e').unwrap_or((&scientific, "0"));
    match exponent.parse::<i32>().unwrap_or_default() {
        -4..6 => number.to_string(),
        exponent => format!("{digits}e{exponent:+03}"),
    }
}
