//! Writes values as go-yaml v2 does, with the origin of each key and scalar.
//!
//! The exact quotes matter: Flux replaces variables in this text.

use rustc_hash::FxHashMap;
use seaworthy_base::span::{Location, OriginId, RenderedText, Span};
use seaworthy_yaml::Scalar;
use seaworthy_yaml::write::{self, QuoteStyle, compare_keys, style_of, timestamp};

use super::{MappingEntry, Removal, ScalarKind, Value, ValueContent};

/// Longer keys are written after `? `.
const KEY_LENGTH: usize = 128;

const SPACES: &str = "                                ";

pub(super) type RemovedKeys = FxHashMap<OriginId, Vec<(String, Location)>>;

/// Whether kustomize writes this string without quotes.
#[must_use]
pub fn is_plain(text: &str) -> bool {
    style_of(text) == QuoteStyle::Plain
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

/// Converts a value to JSON, with the types that go-yaml gives its scalars.
#[must_use]
pub fn to_json(value: &Value) -> serde_json::Value {
    match &value.data {
        ValueContent::List(items) => items.iter().map(to_json).collect(),
        ValueContent::Map(entries) => entries
            .iter()
            .map(|entry| (&*entry.key, to_json(&entry.value)))
            .collect(),
        ValueContent::Scalar(_) => resolve(value).into(),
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

fn resolve(value: &Value) -> Scalar<'_> {
    let text = value.text();
    if value.is_string() {
        return Scalar::Str(text.into());
    }
    // Kustomize writes its output through JSON, which turns `2001-01-01` into the string `2001-01-01T00:00:00Z`.
    timestamp(text).map_or_else(|| Scalar::from_plain(text), |time| Scalar::Str(time.into()))
}

struct Writer<'w> {
    output: &'w mut RenderedText,
    removed: &'w RemovedKeys,
    removals: Vec<Removal>,
    is_embedded: bool,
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
        for start in (0..indent).step_by(SPACES.len()) {
            self.push(&SPACES[..SPACES.len().min(indent - start)]);
        }
    }

    /// Writes a value from the current column on. Its further lines start at `indent`.
    fn value(&mut self, value: &Value, indent: usize) {
        let start = self.output.text.len();
        self.mark(None);
        match &value.data {
            ValueContent::List(items) if items.is_empty() => self.push("[]"),
            ValueContent::Map(entries) if entries.is_empty() => self.push("{}"),
            ValueContent::List(items) => {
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
            ValueContent::Map(entries) => self.entries(entries, indent),
            ValueContent::Scalar(scalar) => match resolve(value) {
                Scalar::Str(text) => {
                    let keeps_quotes = self.is_embedded
                        && scalar.kind == ScalarKind::Quoted
                        && !text.contains('\n');
                    let style = if keeps_quotes {
                        QuoteStyle::Double
                    } else {
                        style_of(&text)
                    };
                    self.string(&text, style, Some(indent));
                }
                // Kustomize writes its output through JSON, from which `1.0` comes back as an integer.
                Scalar::Float(number) => match number.to_string() {
                    whole if whole.parse::<u64>().is_ok() => self.push(&whole),
                    _ => self.push(&write::float(number)),
                },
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

    fn entries(&mut self, entries: &[MappingEntry], indent: usize) {
        let mut entries: Vec<&MappingEntry> = entries.iter().collect();
        if !self.is_embedded {
            entries.sort_by(|one, other| compare_keys(&one.key, &other.key));
        }
        for (index, MappingEntry { key, origin, value }) in entries.into_iter().enumerate() {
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
                if is_word {
                    QuoteStyle::Plain
                } else {
                    style_of(key)
                },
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
    fn string(&mut self, text: &str, style: QuoteStyle, indent: Option<usize>) {
        match style {
            QuoteStyle::Literal => return self.literal(text, indent.unwrap_or_default()),
            QuoteStyle::Plain if !text.contains(' ') => return self.push(text),
            _ => self.push(style.quote()),
        }
        let mut escape = style.escaper(
            text,
            &self.output.text,
            indent.filter(|_| !self.is_embedded),
        );
        for character in text.chars() {
            match escape(character) {
                Some(escaped) => self.push(&escaped),
                None => self.output.text.push(character),
            }
        }
        self.push(style.quote());
    }

    fn literal(&mut self, text: &str, indent: usize) {
        let (header, body) = write::literal(text);
        self.push(&header);
        for line in body.split('\n') {
            self.new_line(if line.is_empty() { 0 } else { indent });
            self.push(line);
        }
    }
}
