//! Serializes merged values to a single line, and records the origin of each part.

use seaworthy_base::span::Span;
use seaworthy_yaml::Tree;

use super::merge::{MergedContent, MergedField, MergedValue};
use super::{ChartValues, GeneratedPart, NodeOrigin};

impl ChartValues {
    /// Serializes the values and parses them as one document.
    pub(super) fn of(values: Option<&MergedValue>, is_whole: bool) -> Self {
        let mut written = Self {
            is_whole,
            ..Self::default()
        };
        if let Some(values) = values {
            written.value(values);
        }
        let tree = Tree::from_yaml(&written.text);
        Self { tree, ..written }
    }

    fn value(&mut self, value: &MergedValue) {
        let begun = self.begin(value.origin);
        match &value.content {
            MergedContent::Plain(text) => self.text += text,
            MergedContent::Text(lines) => {
                self.text.push('"');
                for (at, (line, start)) in lines.iter().enumerate() {
                    if at > 0 {
                        self.text += "\\n";
                    }
                    self.line(line, *start, value.origin);
                }
                self.text.push('"');
            }
            MergedContent::List(items) => {
                self.text.push('[');
                for item in items {
                    self.value(item);
                    self.text += ", ";
                }
                self.text.push(']');
            }
            MergedContent::Map(fields) => self.fields(fields),
            MergedContent::Path(field) => self.fields(std::slice::from_ref(field)),
        }
        self.end(begun);
    }

    fn fields(&mut self, fields: &[MergedField]) {
        self.text.push('{');
        for field in fields {
            let key = self.begin(field.origin);
            self.text += &quoted(&field.key);
            self.end(key);
            self.text += ": ";
            self.value(&field.value);
            self.text += ", ";
        }
        self.text.push('}');
    }

    /// Writes one line of a string. Without escapes, each byte maps to the file.
    fn line(&mut self, line: &str, start: Option<u32>, mut origin: NodeOrigin) {
        let escaped = quoted(line);
        let inner = &escaped[1..escaped.len() - 1];
        let begin = self.text.len();
        self.text += inner;
        if let (Some(start), true) = (start, inner == line && !line.is_empty()) {
            let start = start as usize;
            origin.location.span = Span::new(start, start + line.len());
            self.parts.push(GeneratedPart {
                span: Span::new(begin, self.text.len()),
                origin,
                is_same: true,
            });
        }
    }

    /// Starts a part and returns its index.
    fn begin(&mut self, origin: NodeOrigin) -> usize {
        let start = self.text.len();
        self.parts.push(GeneratedPart {
            span: Span::new(start, start),
            origin,
            is_same: false,
        });
        self.parts.len() - 1
    }

    fn end(&mut self, begun: usize) {
        self.parts[begun].span.end = self.text.len() as u32;
    }
}

/// The text as JSON writes it.
fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
