//! Writes values as go-yaml v2 does, with the origin of each key and scalar.
//!
//! The exact quotes matter: Flux replaces variables in this text.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt::Write as _;
use std::iter;

use rustc_hash::FxHashMap;

use super::{Data, Entry, Removal, ScalarKind, Value};
use crate::span::{Location, OriginId, RenderedText, Span};
use crate::yaml::Scalar;

/// Long scalars continue on the next line at the first space after this column.
const WIDTH: usize = 80;
/// Longer keys are written after `? `.
const KEY_LENGTH: usize = 128;

pub(super) type RemovedKeys = FxHashMap<OriginId, Vec<(String, Location)>>;

/// Whether kustomize writes this string without quotes.
#[must_use]
pub fn is_plain(text: &str) -> bool {
    style_of(text) == Style::Plain
}

/// Appends the objects to `output`, and returns where the removed keys would be.
pub(super) fn documents(
    objects: &[Value],
    removed: &RemovedKeys,
    output: &mut RenderedText,
) -> Vec<Removal> {
    let mut writer = Writer {
        output,
        removed,
        removals: Vec::new(),
        is_embedded: false,
    };
    for (index, object) in objects.iter().enumerate() {
        writer
            .output
            .text
            .push_str(if index == 0 { "" } else { "---\n" });
        writer.value(object, 0);
        writer.new_line(0);
    }
    writer.mark(None);
    writer.removals
}

/// YAML inside a string, which keeps the order of its keys and its quotes.
pub(super) fn embedded_yaml(value: &Value) -> String {
    let (output, removed) = (&mut RenderedText::default(), &RemovedKeys::default());
    Writer {
        output,
        removed,
        removals: Vec::new(),
        is_embedded: true,
    }
    .value(value, 0);
    output.text.trim().to_owned()
}

pub(super) fn to_json(value: &Value) -> serde_json::Value {
    match &value.data {
        Data::List(items) => items.iter().map(to_json).collect(),
        Data::Map(entries) => entries
            .iter()
            .map(|entry| (&*entry.key, to_json(&entry.value)))
            .collect(),
        Data::Scalar(_) => match resolve(value) {
            Scalar::Null => serde_json::Value::Null,
            Scalar::Bool(flag) => flag.into(),
            Scalar::Int(number) => number.into(),
            Scalar::UInt(number) => number.into(),
            Scalar::Float(number) => number.into(),
            Scalar::Str(text) => text.into(),
        },
    }
}

/// JSON with the order and the escapes of Go's encoder.
pub(super) fn go_json(value: &Value, is_indented: bool) -> String {
    let mut json = to_json(value);
    json.sort_all_objects();
    let text = if is_indented {
        format!("{json:#}")
    } else {
        json.to_string()
    };
    let escape =
        |text: String, character| text.replace(character, &format!("\\u{:04x}", character as u32));
    ['<', '>', '&', '\u{2028}', '\u{2029}']
        .into_iter()
        .fold(text, escape)
}

/// The RFC 3339 form of a text that go-yaml reads as a timestamp.
pub(super) fn timestamp(text: &str) -> Option<String> {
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
    crate::value::Date::parse(&date)?;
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

fn resolve(value: &Value) -> Scalar<'_> {
    let text = value.text();
    if value.is_string() {
        return Scalar::Str(text.into());
    }
    timestamp(text).map_or_else(|| Scalar::of_plain(text), |time| Scalar::Str(time.into()))
}

struct Writer<'w> {
    output: &'w mut RenderedText,
    removed: &'w RemovedKeys,
    removals: Vec<Removal>,
    is_embedded: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    Plain,
    Single,
    Double,
    Literal,
}

impl Writer<'_> {
    /// Gives the text since the last mark an origin.
    fn mark(&mut self, origin: Option<OriginId>) {
        self.output
            .origins
            .extend_to(self.output.text.len(), origin);
    }

    fn push(&mut self, text: &str) {
        self.output.text.push_str(text);
    }

    fn new_line(&mut self, indent: usize) {
        self.output.text.push('\n');
        self.output.text.extend(iter::repeat_n(' ', indent));
    }

    /// Writes a value from the current column on. Its further lines start at `indent`.
    fn value(&mut self, value: &Value, indent: usize) {
        let start = self.output.text.len();
        self.mark(None);
        match &value.data {
            Data::List(items) if items.is_empty() => self.push("[]"),
            Data::Map(entries) if entries.is_empty() => self.push("{}"),
            Data::List(items) => {
                for (index, item) in items.iter().enumerate() {
                    if index > 0 {
                        self.new_line(indent);
                        self.mark(None);
                    }
                    self.push("-");
                    self.mark(Some(item.origin));
                    self.push(" ");
                    self.value(item, indent + 2);
                }
            }
            Data::Map(entries) => self.entries(entries, indent),
            Data::Scalar(scalar) => match resolve(value) {
                Scalar::Str(text) => {
                    let keeps_quotes = self.is_embedded
                        && scalar.kind == ScalarKind::Quoted
                        && !text.contains('\n');
                    let style = if keeps_quotes {
                        Style::Double
                    } else {
                        style_of(&text)
                    };
                    self.string(&text, style, Some(indent));
                }
                Scalar::Float(number) => self.push(&float(number)),
                _ => self.push(&to_json(value).to_string()),
            },
        }
        self.mark(Some(value.origin));
        for (key, location) in self.removed.get(&value.origin).into_iter().flatten() {
            if value.is_map() && value.get(key).is_none() {
                let parent = Span::new(start, self.output.text.len());
                self.removals.push(Removal {
                    parent,
                    key: key.clone(),
                    location: *location,
                });
            }
        }
    }

    fn entries(&mut self, entries: &[Entry], indent: usize) {
        let mut entries: Vec<&Entry> = entries.iter().collect();
        if !self.is_embedded {
            entries.sort_by(|one, other| compare_keys(&one.key, &other.key));
        }
        for (index, Entry { key, origin, value }) in entries.into_iter().enumerate() {
            if index > 0 {
                self.new_line(indent);
            }
            let is_long = key.len() > KEY_LENGTH || key.contains('\n');
            self.push(if is_long { "? " } else { "" });
            self.mark(None);
            let is_word =
                self.is_embedded && !key.is_empty() && key.chars().all(char::is_alphanumeric);
            self.string(
                key,
                if is_word { Style::Plain } else { style_of(key) },
                is_long.then_some(indent + 2),
            );
            self.mark(Some(*origin));
            if is_long {
                self.new_line(indent);
            }
            self.push(":");
            let inner = if value.is_list() && !is_long {
                indent
            } else {
                indent + 2
            };
            if value.is_scalar() || value.is_empty() || is_long {
                self.push(" ");
            } else {
                self.new_line(inner);
            }
            self.value(value, inner);
        }
    }

    /// Writes a string, on one line if there is no `indent`.
    fn string(&mut self, text: &str, style: Style, indent: Option<usize>) {
        let (quote, content): (_, Cow<'_, str>) = match style {
            Style::Literal => return self.literal(text, indent.unwrap_or_default()),
            Style::Plain => ("", text.into()),
            Style::Single => ("'", text.replace('\'', "''").into()),
            Style::Double => ("\"", escape(text).into()),
        };
        self.push(quote);
        match indent.filter(|_| !self.is_embedded && content.contains(' ')) {
            Some(indent) => self.folded(&content, style, indent),
            None => self.push(&content),
        }
        self.push(quote);
    }

    fn folded(&mut self, content: &str, style: Style, indent: usize) {
        let line = self.output.text.rsplit('\n').next().unwrap_or_default();
        let (mut column, mut rest) = (line.chars().count(), content);
        while let Some((word, after)) = rest.split_once(' ') {
            self.push(word);
            column += word.chars().count();
            let is_run = after.starts_with(' ');
            if column > WIDTH
                && !word.is_empty()
                && !after.is_empty()
                && (!is_run || style == Style::Double)
            {
                self.new_line(indent);
                self.push(if is_run { "\\" } else { "" });
                column = indent + usize::from(is_run);
            } else {
                self.push(" ");
                column += 1;
            }
            rest = after;
        }
        self.push(rest);
    }

    fn literal(&mut self, text: &str, indent: usize) {
        self.push(if text.starts_with([' ', '\n']) {
            "|2"
        } else {
            "|"
        });
        let body = text.strip_suffix('\n');
        self.push(match body {
            None => "-",
            Some(body) if body.is_empty() || body.ends_with('\n') => "+",
            Some(_) => "",
        });
        for line in body.unwrap_or(text).split('\n') {
            self.new_line(if line.is_empty() { 0 } else { indent });
            self.push(line);
        }
    }
}

fn style_of(text: &str) -> Style {
    let is_word = text.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if !is_word
        && !text
            .chars()
            .all(|character| character == '\n' || is_printable(character))
    {
        return Style::Double;
    }
    if !is_word && text.contains('\n') {
        return if text.ends_with(' ') || text.contains(" \n") {
            Style::Double
        } else {
            Style::Literal
        };
    }
    if !matches!(Scalar::of_plain(text), Scalar::Str(_))
        || is_base_60(text)
        || timestamp(text).is_some()
    {
        return Style::Double;
    }
    let has_indicator = || {
        text.starts_with(|first| " #,[]{}&*!|>'\"%@`".contains(first))
            || ["---", "...", "- ", "? "]
                .iter()
                .any(|start| text.starts_with(start))
            || matches!(text, "-" | "?")
            || text.ends_with([' ', ':'])
            || text.contains(": ")
            || text.contains(" #")
    };
    if !is_word && has_indicator() {
        Style::Single
    } else {
        Style::Plain
    }
}

/// `1:20` is a number in YAML 1.1.
fn is_base_60(text: &str) -> bool {
    let text = text.strip_prefix(['+', '-']).unwrap_or(text);
    if !text.starts_with(|first: char| first.is_ascii_digit()) {
        return false;
    }
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    whole.split_once(':').is_some_and(|(first, rest)| {
        first
            .bytes()
            .chain(fraction.bytes())
            .all(|byte| matches!(byte, b'0'..=b'9' | b'_'))
            && rest
                .split(':')
                .all(|part| matches!(part.as_bytes(), [b'0'..=b'9'] | [b'0'..=b'5', b'0'..=b'9']))
    })
}

fn is_printable(character: char) -> bool {
    matches!(character, ' '..='~' | '\u{a0}'..='\u{fffd}')
        && !matches!(character, '\u{feff}' | '\u{2028}' | '\u{2029}')
}

fn escape(text: &str) -> String {
    const SHORT: &str = "\0\x07\x08\t\n\x0b\x0c\r\x1b\"\\\u{85}\u{2028}\u{2029}";
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        if is_printable(character) && !matches!(character, '"' | '\\') {
            escaped.push(character);
            continue;
        }
        let short = SHORT
            .chars()
            .zip("0abtnvfre\"\\NLP".chars())
            .find(|(listed, _)| *listed == character);
        // Writing to a string cannot fail.
        let _ = match (short, character as u32) {
            (Some((_, letter)), _) => write!(escaped, "\\{letter}"),
            (_, code @ ..=0xFF) => write!(escaped, "\\x{code:02X}"),
            (_, code @ ..=0xFFFF) => write!(escaped, "\\u{code:04X}"),
            (_, code) => write!(escaped, "\\U{code:08X}"),
        };
    }
    escaped
}

/// Go's `%g` with the fewest digits.
fn float(number: f64) -> String {
    let scientific = format!("{number:e}");
    let (digits, exponent) = scientific.split_once('e').unwrap_or((&scientific, "0"));
    match exponent.parse::<i32>().unwrap_or_default() {
        -4..6 => number.to_string(),
        _ if number.fract() == 0.0 && number.to_string().parse::<u64>().is_ok() => {
            number.to_string()
        }
        exponent => format!("{digits}e{exponent:+03}"),
    }
}

/// Punctuation comes first, then numbers by their value, then letters.
fn compare_keys(one: &str, other: &str) -> Ordering {
    fn tokens(key: &str) -> impl Iterator<Item = (u8, usize, &[u8])> {
        let runs = key
            .as_bytes()
            .chunk_by(|a, b| a.is_ascii_digit() && b.is_ascii_digit());
        runs.map(|run| match run[0] {
            b'0'..=b'9' => (
                1,
                run.iter().skip_while(|&&digit| digit == b'0').count(),
                run,
            ),
            byte if byte.is_ascii_alphabetic() || !byte.is_ascii() => (2, 0, run),
            _ => (0, 0, run),
        })
    }
    tokens(one).cmp(tokens(other))
}
