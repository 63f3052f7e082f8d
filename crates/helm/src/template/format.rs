//! Go's `fmt`. All values must be finite (see [`Heap::spend_walk`]).

use super::functions::{duration_text, time_text};
use super::heap::Heap;
use super::text::{TextBuilder, TextSource, TracedText, raw_byte, to_bytes};
use super::value::{GoData, GoMap, GoValue, MapKind};

/// The value as `%v` prints it.
pub(super) fn display<'a>(heap: &'a Heap, value: GoValue<'a>) -> TracedText<'a> {
    value.as_text().unwrap_or_else(|| {
        let mut out = TextBuilder::default();
        Verb {
            letter: 'v',
            ..Verb::default()
        }
        .write(heap, &mut out, value, true);
        heap.text(&out).as_text().unwrap_or_default()
    })
}

pub(super) fn printf<'a>(
    heap: &'a Heap,
    format: &TracedText<'_>,
    args: &[GoValue<'a>],
) -> TextBuilder {
    let mut out = TextBuilder::default();
    let mut reader = FormatReader {
        rest: format.text,
        args,
        next: 0,
        is_reordered: false,
    };
    while let Some((before, after)) = reader.rest.split_once('%').filter(|_| !out.is_full()) {
        out.push_range(format, format.range_of(before));
        reader.rest = after;
        match reader.verb() {
            None => out.push_str("%!(NOVERB)"),
            Some(Verb { letter: '%', .. }) => out.push_str("%"),
            Some(verb) => match reader.argument() {
                Some(value) if heap.spend_walk(value, 0) => verb.write(heap, &mut out, value, true),
                _ => out.push_str(&format!(
                    "%!{}({})",
                    verb.letter,
                    if reader.is_reordered {
                        "BADINDEX"
                    } else {
                        "MISSING"
                    }
                )),
            },
        }
    }
    out.push_range(format, format.range_of(reader.rest));
    // Go's `fmt` does not report extra arguments if the format has an index such as `%[1]s`.
    if !reader.is_reordered && reader.next < args.len() {
        for (index, extra) in args[reader.next..].iter().enumerate() {
            out.push_str(if index == 0 { "%!(EXTRA " } else { ", " });
            Verb::default().write_with_type(heap, &mut out, *extra);
        }
        out.push_str(")");
    }
    out
}

/// The escape that `strconv.Quote` writes for a character.
pub(super) fn escape(c: char) -> Option<String> {
    let code = u32::from(c);
    Some(match c {
        '"' | '\\' => format!("\\{c}"),
        ' '..='~' => return None,
        '\x07'..='\r' => format!("\\{}", char::from(b"abtnvfr"[code as usize - 7])),
        _ if c.is_ascii() || raw_byte(c).is_some() => format!("\\x{:02x}", code & 0xFF),
        _ if is_printable(c) => return None,
        _ => format!("\\u{code:04x}"),
    })
}

pub(super) fn is_printable(c: char) -> bool {
    let is_invisible = matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{e000}'..='\u{f8ff}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}');
    c == ' ' || !(c.is_control() || c.is_whitespace() || is_invisible)
}

/// The shortest digits of a float, with an exponent if that is below -4 or at least `limit`.
pub(super) fn shortest(value: f64, limit: i32) -> String {
    if !value.is_finite() {
        return if value.is_nan() {
            "NaN"
        } else if value > 0.0 {
            "+Inf"
        } else {
            "-Inf"
        }
        .to_owned();
    }
    let (text, exponent) = with_go_exponent(&format!("{value:e}"));
    if (-4..limit).contains(&exponent) {
        value.to_string()
    } else {
        text
    }
}

fn with_go_exponent(scientific: &str) -> (String, i32) {
    let (digits, exponent) = scientific.split_once('e').unwrap_or((scientific, "0"));
    let exponent: i32 = exponent.parse().unwrap_or_default();
    (format!("{digits}e{exponent:+03}"), exponent)
}

struct FormatReader<'f, 'a> {
    rest: &'f str,
    args: &'f [GoValue<'a>],
    next: usize,
    is_reordered: bool,
}

impl<'f, 'a> FormatReader<'f, 'a> {
    fn verb(&mut self) -> Option<Verb<'f>> {
        let flags = self.take(|c| "+-# 0".contains(c));
        let width = self.number().unwrap_or_default();
        let precision = self.eat('.').then(|| self.number().unwrap_or_default());
        self.index();
        let letter = self.rest.chars().next()?;
        self.eat(letter);
        Some(Verb {
            letter,
            flags: &flags[..flags.len().min(8)],
            width,
            precision,
        })
    }

    fn argument(&mut self) -> Option<GoValue<'a>> {
        let value = *self.args.get(self.next)?;
        self.next += 1;
        Some(value)
    }

    fn eat(&mut self, c: char) -> bool {
        self.rest
            .strip_prefix(c)
            .map(|rest| self.rest = rest)
            .is_some()
    }

    fn take(&mut self, wanted: fn(char) -> bool) -> &'f str {
        let (taken, rest) = self
            .rest
            .split_at(self.rest.find(|c| !wanted(c)).unwrap_or(self.rest.len()));
        self.rest = rest;
        taken
    }

    fn index(&mut self) {
        if self.eat('[') {
            self.is_reordered = true;
            self.next = self
                .take(|c| c.is_ascii_digit())
                .parse()
                .unwrap_or(0_usize)
                .wrapping_sub(1);
            self.eat(']');
        }
    }

    /// A width or precision, limited to what Rust's formatting accepts.
    fn number(&mut self) -> Option<usize> {
        self.index();
        let number = if self.eat('*') {
            self.argument()?.as_int()?.unsigned_abs()
        } else {
            self.take(|c| c.is_ascii_digit()).parse().ok()?
        };
        Some(number.min(60_000) as usize)
    }
}

#[derive(Clone, Copy, Default)]
struct Verb<'f> {
    letter: char,
    flags: &'f str,
    width: usize,
    precision: Option<usize>,
}

impl Verb<'_> {
    fn is_go_syntax(self) -> bool {
        self.letter == 'v' && self.flags.contains('#')
    }

    fn write<'a>(self, heap: &'a Heap, out: &mut TextBuilder, value: GoValue<'a>, is_top: bool) {
        let text = match (value.data, self.letter) {
            _ if out.is_full() => return,
            (_, 'T') => Some(value.type_name().to_owned()),
            (GoData::Nil | GoData::Invalid, _) if !is_top && self.is_go_syntax() => {
                Some("interface {}(nil)".to_owned())
            }
            (GoData::Nil | GoData::Invalid, letter) if letter == 'v' || !is_top => {
                Some("<nil>".to_owned())
            }
            (GoData::Bool(value), 'v' | 't') => Some(value.to_string()),
            (GoData::Time(time), 'v' | 's') => Some(time_text(time)),
            (GoData::Duration(nanos), 'v' | 's') => Some(duration_text(nanos)),
            (GoData::Int(number) | GoData::Int64(number) | GoData::Duration(number), _) => {
                self.integer(number)
            }
            (GoData::Float(number), _) => self.float(number),
            (GoData::Str(text) | GoData::Bytes(text), 'x') => {
                Some(data_encoding::HEXLOWER.encode(&to_bytes(text.text)))
            }
            (GoData::Str(text) | GoData::Bytes(text), 'X') => {
                Some(data_encoding::HEXUPPER.encode(&to_bytes(text.text)))
            }
            (GoData::Str(text), 'v') | (GoData::Str(text) | GoData::Bytes(text), 's' | 'q') => {
                return self.string(
                    out,
                    TracedText {
                        text: text.text,
                        segments: text.segments,
                        source: value.source,
                    },
                );
            }
            (GoData::Bytes(bytes), _) => {
                return self.sequence(
                    out,
                    value,
                    ["[", "]"],
                    to_bytes(bytes.text).iter(),
                    |out, byte| out.push_str(&byte.to_string()),
                );
            }
            (GoData::List(list), _) => {
                return self.sequence(out, value, ["[", "]"], list.items.iter(), |out, item| {
                    self.write(heap, out, *item, false)
                });
            }
            (GoData::Map(map), _) => return self.map(heap, out, value, map),
            _ => None,
        };
        if let Some(text) = text {
            return self.pad(out, &TracedText::new(&text, value.source.derived()));
        }
        out.push_str(&format!("%!{}(", self.letter));
        self.write_with_type(heap, out, value);
        out.push_str(")");
    }

    fn write_with_type<'a>(self, heap: &'a Heap, out: &mut TextBuilder, value: GoValue<'a>) {
        if !value.is_nil() {
            out.push_str(&format!("{}=", value.type_name()));
        }
        // `W` prints like `v`, except that the flag `+` still asks for a sign.
        let is_number = matches!(
            value.data,
            GoData::Int(_) | GoData::Int64(_) | GoData::Float(_)
        );
        Self {
            letter: if is_number { 'W' } else { 'v' },
            ..self
        }
        .write(heap, out, value, true);
    }

    fn sequence<T>(
        self,
        out: &mut TextBuilder,
        value: GoValue<'_>,
        [open, close]: [&str; 2],
        items: impl Iterator<Item = T>,
        write: impl Fn(&mut TextBuilder, T),
    ) {
        let go_open = format!("{}{{", value.type_name());
        let [open, separator, close] = if self.is_go_syntax() {
            [&go_open, ", ", "}"]
        } else {
            [open, " ", close]
        };
        out.push_from(open, value.source);
        for (index, item) in items.enumerate() {
            out.push_str(if index > 0 { separator } else { "" });
            write(out, item);
        }
        out.push_from(close, value.source);
    }

    fn map<'a>(self, heap: &'a Heap, out: &mut TextBuilder, value: GoValue<'a>, map: &GoMap<'a>) {
        let MapKind::Struct(shape) = map.kind.get() else {
            return self.sequence(
                out,
                value,
                ["map[", "]"],
                map.entries().iter(),
                |out, entry| {
                    self.write(heap, out, heap.str(entry.key, entry.key_source), false);
                    out.push_str(":");
                    self.write(heap, out, entry.value, false);
                },
            );
        };
        if let Some(text) = map.get("String") {
            return self.write(heap, out, text, false);
        }
        let fields = shape.fields.iter().filter_map(|(name, _)| map.get(name));
        self.sequence(out, value, ["{", "}"], fields, |out, field| {
            self.write(heap, out, field, false)
        });
    }

    fn string(self, out: &mut TextBuilder, mut text: TracedText<'_>) {
        if let Some((end, _)) = self
            .precision
            .and_then(|precision| text.text.char_indices().nth(precision))
        {
            text.text = &text.text[..end];
        }
        if self.letter != 'q' && !self.is_go_syntax() {
            return self.pad(out, &text);
        }
        let mut quoted = TextBuilder::default();
        quoted.push_quoted("\"", &text, escape);
        self.pad(out, &quoted.as_text());
    }

    fn pad(self, out: &mut TextBuilder, text: &TracedText<'_>) {
        let missing = self.width - text.text.chars().take(self.width).count();
        if missing == 0 || self.flags.contains('-') {
            out.push(text);
            out.push_from(&" ".repeat(missing), TextSource::default());
        } else {
            out.push_str(&if self.flags.contains('0') { "0" } else { " " }.repeat(missing));
            out.push(text);
        }
    }

    fn signed(self, is_negative: bool, digits: &str) -> String {
        let sign = match () {
            () if is_negative => "-",
            () if self.flags.contains('+') && self.letter != 'v' => "+",
            () if self.flags.contains(' ') => " ",
            () => "",
        };
        let has_zeros = self.flags.contains('0') && !self.flags.contains('-');
        let width = if has_zeros {
            self.width.saturating_sub(sign.len())
        } else {
            0
        };
        let text = format!("{sign}{digits:0>width$}");
        if matches!(self.letter, 'X' | 'E' | 'G') {
            text.to_uppercase()
        } else {
            text
        }
    }

    fn integer(self, number: i64) -> Option<String> {
        let (size, width) = (number.unsigned_abs(), self.precision.unwrap_or_default());
        let c = u32::try_from(number)
            .ok()
            .and_then(char::from_u32)
            .unwrap_or(char::REPLACEMENT_CHARACTER);
        let (prefix, digits) = match self.letter {
            'd' | 'v' | 'W' => ("", format!("{size:0width$}")),
            'x' | 'X' => ("0x", format!("{size:0width$x}")),
            'o' => ("0", format!("{size:0width$o}")),
            'b' => ("0b", format!("{size:0width$b}")),
            'c' => return Some(c.to_string()),
            'q' => return Some(format!("'{}'", escape(c).unwrap_or_else(|| c.to_string()))),
            'U' => return Some(format!("U+{number:04X}")),
            _ => return None,
        };
        Some(self.signed(
            number < 0,
            &if self.flags.contains('#') {
                format!("{prefix}{digits}")
            } else {
                digits
            },
        ))
    }

    fn float(self, number: f64) -> Option<String> {
        let (size, precision) = (number.abs(), self.precision.unwrap_or(6));
        let (fraction, exponent) = (
            size.to_bits() & ((1 << 52) - 1),
            (size.to_bits() >> 52) as i32 - 1023,
        );
        let digits = match self.letter {
            _ if !number.is_finite() => return Some(shortest(number, 6)),
            // Go's `%v` uses an exponent from one million on, so the value `1000000` prints as `1e+06`.
            'v' | 'W' | 'g' | 'G' if self.precision.is_none() => shortest(size, 6),
            'v' | 'W' | 'g' | 'G' => shortest(
                format!("{size:.*e}", precision.max(1) - 1).parse().ok()?,
                precision.max(1) as i32,
            ),
            'f' | 'F' => format!("{size:.precision$}"),
            'e' | 'E' => with_go_exponent(&format!("{size:.precision$e}")).0,
            'x' | 'X' if size == 0.0 => "0x0p+00".to_owned(),
            'x' | 'X' => format!(
                "{}p{exponent:+03}",
                format!("0x1.{fraction:013x}")
                    .trim_end_matches('0')
                    .trim_end_matches('.')
            ),
            'b' => format!("{}p{:+}", fraction | 1 << 52, exponent - 52),
            _ => return None,
        };
        Some(self.signed(number.is_sign_negative(), &digits))
    }
}
