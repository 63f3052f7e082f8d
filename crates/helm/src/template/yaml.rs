//! `toYaml` and `toYamlPretty`: the output of go-yaml v2 and v3, character for character, because charts hash it.

use seaworthy_yaml::write::{self, QuoteStyle, compare_keys, is_break, style_of};

use super::heap::Heap;
use super::text::{TextBuilder, TracedText};
use super::value::{GoData, GoValue};
use super::{format, json};

/// The YAML of a finite value, without the final line break.
pub(super) fn to_yaml<'a>(heap: &'a Heap, value: GoValue<'a>, is_pretty: bool) -> TextBuilder {
    let mut emitter = Emitter {
        heap,
        out: TextBuilder::default(),
        is_pretty,
    };
    emitter.node(value, 0, YamlPosition::Root);
    emitter.out
}

#[derive(Clone, Copy, PartialEq)]
enum YamlPosition {
    Root,
    /// After `key:`.
    Value,
    /// After `- `, `? ` or `: `.
    Item,
}

struct Emitter<'a> {
    heap: &'a Heap,
    out: TextBuilder,
    is_pretty: bool,
}

impl<'a> Emitter<'a> {
    fn new_line(&mut self, indent: usize) {
        self.out.push_str("\n");
        (0..indent / 2).for_each(|_| self.out.push_str("  "));
    }

    /// `indent` is the column of the node's own entries or continuation lines.
    fn node(&mut self, value: GoValue<'a>, indent: usize, position: YamlPosition) {
        let value = json::marshal(self.heap, value);
        let follows_key = position == YamlPosition::Value;
        match value.data {
            _ if self.out.is_full() => {}
            GoData::List(list) if value.is_true() => {
                // go-yaml v2 does not indent a list under its key. Version 3 does.
                let indent = if follows_key && !self.is_pretty {
                    indent - 2
                } else {
                    indent
                };
                for (index, item) in list.items.iter().enumerate() {
                    if index > 0 || follows_key {
                        self.new_line(indent);
                    }
                    self.out.push_str("- ");
                    self.node(*item, indent + 2, YamlPosition::Item);
                }
            }
            GoData::Map(map) if value.is_true() => {
                let mut entries = map.json_entries();
                entries.sort_by(|a, b| compare_keys(a.key, b.key));
                for (index, entry) in entries.iter().enumerate() {
                    if index > 0 || follows_key {
                        self.new_line(indent);
                    }
                    // go-yaml writes a key after `? ` if it has a line break or more than 128 bytes.
                    let is_simple = entry.key.len() <= 128 && !entry.key.contains(is_break);
                    self.out.push_str(if is_simple { "" } else { "? " });
                    self.string(&entry.key_text(), indent + 2, !is_simple);
                    if !is_simple {
                        self.new_line(indent);
                    }
                    self.out.push_str(if is_simple { ":" } else { ": " });
                    self.node(
                        entry.value,
                        indent + 2,
                        if is_simple {
                            YamlPosition::Value
                        } else {
                            YamlPosition::Item
                        },
                    );
                }
            }
            _ => {
                self.out.push_str(if follows_key { " " } else { "" });
                match value.as_text() {
                    Some(text) => self.string(&text, indent.max(2), true),
                    None => self.out.push_from(&self.atom(value), value.source),
                }
            }
        }
    }

    fn atom(&self, value: GoValue<'a>) -> String {
        match value.data {
            GoData::List(_) => "[]".to_owned(),
            GoData::Map(_) => "{}".to_owned(),
            // `toYaml` goes through JSON, from which a whole number comes back as an integer.
            GoData::Float(number) => match json::atom(value).parse::<i128>() {
                Ok(whole)
                    if !self.is_pretty && (i64::MIN.into()..=u64::MAX.into()).contains(&whole) =>
                {
                    whole.to_string()
                }
                _ => format::shortest(number, 6),
            },
            _ => json::atom(value),
        }
    }

    fn string(&mut self, text: &TracedText<'_>, indent: usize, can_fold: bool) {
        // go-yaml v3 allows tabs in a block.
        let has_block_tabs = self.is_pretty && text.text.contains('\n');
        match if has_block_tabs {
            style_of(&text.text.replace('\t', "x"))
        } else {
            style_of(text.text)
        } {
            QuoteStyle::Literal => self.literal(text, indent),
            QuoteStyle::Plain if !text.text.contains(' ') => self.out.push(text),
            style => {
                self.out.push_from(style.quote(), text.quote_source());
                let escaper = style.escaper(
                    text.text,
                    &self.out.text,
                    (can_fold && !self.is_pretty).then_some(indent),
                );
                self.out.push_escaped(text, escaper);
                self.out.push_from(style.quote(), text.quote_source());
            }
        }
    }

    fn literal(&mut self, text: &TracedText<'_>, indent: usize) {
        let (header, body) = write::literal(text.text);
        self.out.push_from(&header, text.source);
        for line in body.split('\n') {
            self.new_line(if line.is_empty() { 0 } else { indent });
            self.out.push_range(text, text.range_of(line));
        }
    }
}
