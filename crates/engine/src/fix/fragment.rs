//! The text of a new or moved value, in the style of the place where it goes.

use seaworthy_yaml::{Kind, Style};
use serde_json::Value;

use super::layout::{Layout, LayoutEntry, is_block};
use super::model::APPEND;
use super::{Draft, FixBudget};

/// A value in both styles.
pub(super) struct Fragment {
    /// The text after the colon of a key at column 0, including comments.
    block: String,
    /// The value inside brackets; `None` for text that needs its indentation.
    flow: Option<String>,
}

impl Fragment {
    /// The value of an entry as it is written.
    pub(super) fn from_entry(layout: &Layout<'_>, entry: &LayoutEntry<'_>) -> Self {
        let value = layout.text[entry.indicator..entry.end].trim_ascii();
        if entry.is_flow() {
            return Self::inline(value.to_owned());
        }
        let rest = &layout.text[entry.indicator..layout.line_end(entry.end)];
        let start = entry.value_span().start as usize;
        let block = if is_block(entry.value) && !layout.starts_line(start) {
            layout.break_to(start) + rest.trim_ascii_start()
        } else {
            rest.to_owned()
        };
        Self {
            flow: (!block.contains('\n')).then(|| value.to_owned()),
            block: reindent(&block, layout.column(entry.start), 0),
        }
    }

    pub(super) fn from_value(layout: &Layout<'_>, value: &Value) -> Self {
        let of = |value| Self::from_value(layout, value);
        match value {
            Value::Array(items) if !items.is_empty() => {
                let items: Vec<_> = items.iter().map(|item| (APPEND, of(item))).collect();
                Self::collection(layout, Kind::Sequence, &items)
            }
            Value::Object(entries) if !entries.is_empty() => {
                let entries: Vec<_> = entries
                    .iter()
                    .map(|(key, value)| (&**key, of(value)))
                    .collect();
                Self::collection(layout, Kind::Mapping, &entries)
            }
            Value::String(text) => Self::inline(quote(layout, text, Style::Plain)),
            _ => Self::inline(value.to_string()),
        }
    }

    /// Wraps the value in one collection for each segment of a path.
    pub(super) fn nested(self, layout: &Layout<'_>, path: &[String]) -> Self {
        path.iter().rfold(self, |inner, key| {
            let kind = if key == APPEND {
                Kind::Sequence
            } else {
                Kind::Mapping
            };
            Self::collection(layout, kind, &[(key, inner)])
        })
    }

    /// Returns what follows the colon or dash of an entry at a column.
    pub(super) fn block_value(&self, is_item: bool, column: usize) -> String {
        let body = self.block.trim_ascii_start();
        let space = &self.block[..self.block.len() - body.len()];
        match space.rsplit_once('\n') {
            Some((_, indent)) if is_item => {
                format!(" {}", reindent(body, indent.len(), column + 2))
            }
            _ => reindent(&self.block, 0, column),
        }
    }

    pub(super) fn flow_value(&self) -> Option<&str> {
        self.flow.as_deref()
    }

    pub(super) fn block_entry(&self, layout: &Layout<'_>, key: &str, column: usize) -> String {
        match key {
            APPEND => format!("-{}", self.block_value(true, column)),
            _ => format!(
                "{}:{}",
                quote(layout, key, Style::Plain),
                self.block_value(false, column)
            ),
        }
    }

    pub(super) fn flow_entry(&self, layout: &Layout<'_>, key: &str) -> Option<String> {
        match key {
            APPEND => self.flow.clone(),
            _ => Some(format!(
                "{}: {}",
                quote(layout, key, Style::Plain),
                self.flow_value()?
            )),
        }
    }

    fn inline(text: String) -> Self {
        Self {
            block: format!(" {text}"),
            flow: Some(text),
        }
    }

    fn collection(layout: &Layout<'_>, kind: Kind, entries: &[(&str, Self)]) -> Self {
        let (open, close, indent) = match kind {
            Kind::Sequence => ('[', ']', layout.list_indent),
            _ => ('{', '}', layout.mapping_indent),
        };
        let line_break = format!("{}{:indent$}", layout.newline, "");
        let block = entries
            .iter()
            .map(|(key, value)| line_break.clone() + &value.block_entry(layout, key, indent));
        let flow: Option<Vec<_>> = entries
            .iter()
            .map(|(key, value)| value.flow_entry(layout, key))
            .collect();
        Self {
            block: block.collect(),
            flow: flow.map(|entries| format!("{open}{}{close}", entries.join(", "))),
        }
    }
}

/// Writes a string in a style, or in double quotes if that style would change its meaning.
pub(super) fn quote(layout: &Layout<'_>, text: &str, style: Style) -> String {
    let is_plain = || {
        let list = Draft::new(format!("[{text}]"), &mut FixBudget::for_text(text.len()));
        list.is_some_and(|list| list.value == Value::from([text]))
    };
    match style {
        Style::Single if !text.contains(char::is_control) => {
            format!("'{}'", text.replace('\'', "''"))
        }
        Style::Plain if !layout.is_json && is_plain() => text.to_owned(),
        _ => Value::from(text).to_string(),
    }
}

/// Moves all lines but the first from one column to another. Empty lines stay empty.
pub(super) fn reindent(text: &str, from: usize, to: usize) -> String {
    let mut lines = text.split_inclusive('\n');
    let mut result = lines.next().unwrap_or_default().to_owned();
    for line in lines {
        let spaces = line.len() - line.trim_start_matches(' ').len();
        let line = &line[spaces.min(from)..];
        if !line.starts_with(['\r', '\n']) {
            result.push_str(&" ".repeat(to));
        }
        result.push_str(line);
    }
    result
}
