//! Prints an object for a diff: as YAML with sorted keys, so that comments, quotes and order make no difference.

use std::borrow::Cow;

use seaworthy_base::budget::Budget;
use seaworthy_base::span::Span;
use seaworthy_model::Object;
use seaworthy_model::change::is_secret_key;
use seaworthy_yaml::write::{QuoteStyle, literal, style_of};
use seaworthy_yaml::{Kind, Node, Scalar};

use super::marks::{SetMarks, TextMarks};
use crate::lint::mask::{STARS, overlapping, secrets_in_text};

const GENERATED: &str = "(generated)";
const MAX_DEPTH: usize = 100;

/// The labels that change with each version of a chart: <https://helm.sh/docs/chart_best_practices/labels/>.
const CHART_LABELS: [&str; 3] = ["helm.sh/chart", "chart", "app.kubernetes.io/version"];

/// The text of an object. It has secrets, so only [`Self::shown_lines`] can go into a report.
#[derive(Default)]
pub(super) struct PrintedObject {
    pub(super) text: String,
    secret: Vec<Span>,
}

impl PrintedObject {
    /// `None` if it is too large or too deep.
    pub(super) fn of(object: &Object<'_>, marks: &SetMarks, budget: &Budget) -> Option<Self> {
        let mut printer = ObjectPrinter {
            out: Self::default(),
            marks: marks.get(object.source),
            budget,
            is_schema: object.is("apiextensions.k8s.io", "CustomResourceDefinition"),
        };
        printer.node(object.root, NodePosition::default())?;
        Some(printer.out)
    }

    /// Each line, with stars for its secrets.
    pub(super) fn shown_lines(&self) -> Vec<String> {
        let (secret, mut start) = (secrets_in_text(&self.text, &self.secret), 0);
        let show = |line: &str| {
            let end = start + line.len();
            let mut from = end - line.trim_start_matches(' ').len();
            let mut shown = self.text[start..from].to_owned();
            for span in overlapping(&secret, Span::new(from, end)) {
                shown += self.text.get(from..span.start as usize).unwrap_or_default();
                shown += STARS;
                from = end.min(span.end as usize);
            }
            start = end + 1;
            shown + self.text.get(from..end).unwrap_or_default()
        };
        self.text.split_terminator('\n').map(show).collect()
    }
}

struct ObjectPrinter<'a> {
    out: PrintedObject,
    marks: &'a TextMarks,
    budget: &'a Budget,
    /// Whether its keys only describe fields.
    is_schema: bool,
}

/// Where a node is in its object.
#[derive(Clone, Copy, Default)]
struct NodePosition<'k> {
    depth: usize,
    /// The column of its keys or dashes.
    column: usize,
    /// The two nearest keys above it, the outer one first.
    keys: [&'k str; 2],
    /// Whether it is below a key such as `secrets`.
    is_secret: bool,
}

impl ObjectPrinter<'_> {
    /// Writes a node and ends its last line. The output ends with the indentation, a dash or `key:`.
    fn node(&mut self, node: Node<'_>, at: NodePosition<'_>) -> Option<()> {
        let has_key = self.out.text.ends_with(':');
        let children = match node.kind() {
            _ if at.depth > MAX_DEPTH => return None,
            Kind::Scalar => Vec::new(),
            Kind::Sequence => node.items().map(|item| (None, item)).collect(),
            Kind::Mapping => self.fields(node, at),
        };
        self.budget.spend(node.len()).ok()?;
        if children.is_empty() {
            self.write(if has_key { " " } else { "" }, false)?;
            match node.kind() {
                Kind::Scalar => self.scalar(node, at)?,
                Kind::Sequence => self.write("[]", false)?,
                Kind::Mapping => self.write("{}", false)?,
            }
            return self.write("\n", false);
        }
        self.write(if has_key { "\n" } else { "" }, false)?;
        for (index, (key, child)) in children.iter().enumerate() {
            if has_key || index > 0 {
                self.write(&" ".repeat(at.column), false)?;
            }
            let mut below = NodePosition {
                depth: at.depth + 1,
                column: at.column + 2,
                ..at
            };
            if let Some(key) = key {
                let is_secret = child.key().is_some_and(|key| self.is_secret(key.span()));
                // Only a key that has swallowed its value, as in `{pin:1234}`.
                self.write(&quoted(key), is_secret && child.is_null())?;
                self.write(":", false)?;
                below.keys = [at.keys[1], key];
                below.is_secret = match &**key {
                    // These only refer to a Secret, or to its keys.
                    "name" | "namespace" | "secretName" | "items" | "defaultMode" => false,
                    key => {
                        at.is_secret
                            || is_secret_key(key) && child.kind() != Kind::Scalar && !self.is_schema
                    }
                };
            } else {
                self.write("- ", false)?;
            }
            self.node(*child, below)?;
        }
        Some(())
    }

    /// The sorted fields, without those that a chart changes by itself.
    fn fields<'t>(
        &self,
        mapping: Node<'t>,
        at: NodePosition<'_>,
    ) -> Vec<(Option<Cow<'t, str>>, Node<'t>)> {
        let is_noise = |keys: [&str; 2], field: Node<'_>| {
            let key = field.key_text().unwrap_or_default();
            match keys {
                ["metadata", "labels"] => CHART_LABELS.contains(&&*key),
                ["metadata", "annotations"] => is_checksum(&key, &field.text()),
                _ => false,
            }
        };
        let is_left_out = |field: Node<'_>| {
            let keys = [at.keys[1], &field.key_text().unwrap_or_default()];
            let has_only_noise = matches!(keys, ["metadata", "labels" | "annotations"])
                && (field.kind() == Kind::Mapping || field.is_null())
                && field.entries().all(|entry| is_noise(keys, entry));
            self.marks.is_from_chart && (is_noise(at.keys, field) || has_only_noise)
        };
        let fields = mapping.entries_and_nulls();
        let fields = fields.filter(|field| !is_left_out(*field));
        let mut fields: Vec<_> = fields
            .map(|field| (Some(field.key_text().unwrap_or_default()), field))
            .collect();
        fields.sort_by(|one, other| one.0.cmp(&other.0));
        fields
    }

    fn scalar(&mut self, node: Node<'_>, at: NodePosition<'_>) -> Option<()> {
        let is_secret = at.is_secret || self.is_secret(node.span());
        let text = match node.scalar() {
            Scalar::Null => return self.write("null", false),
            Scalar::Bool(value) => {
                return self.write(&value.to_string(), self.is_secret(node.span()));
            }
            Scalar::Str(text) => self.without_generated(node, text),
            _ => return self.write(&node.text(), is_secret),
        };
        if text == GENERATED || text.is_empty() {
            return self.write(&quoted(&text), false);
        }
        let public = if is_secret && !at.is_secret {
            self.public_lines(node)
        } else {
            Vec::new()
        };
        let is_hidden = |line: &str| is_secret && public.binary_search(&line.trim()).is_err();
        if !text.contains('\n') || text.lines().all(is_hidden) && public.is_empty() {
            return self.write(&quoted(&text), is_secret);
        }
        let (header, body) = literal(&text);
        self.write(&header.replace('2', ""), false)?;
        for line in body.split('\n') {
            let indent = if line.is_empty() { 0 } else { at.column };
            self.write(&format!("\n{:indent$}", ""), false)?;
            self.write(line, is_hidden(line))?;
        }
        Some(())
    }

    /// The lines of a block that have no secret, trimmed and sorted.
    fn public_lines<'t>(&self, node: Node<'t>) -> Vec<&'t str> {
        let mut start = node.span().start as usize;
        let lines = node.raw().split_inclusive('\n').filter(|line| {
            start += line.len();
            !self.is_secret(Span::new(start - line.len(), start))
        });
        let lines = lines.map(str::trim);
        let mut lines: Vec<_> = lines.filter(|line| !line.starts_with(['|', '>'])).collect();
        lines.sort_unstable();
        lines
    }

    fn without_generated<'t>(&self, node: Node<'t>, text: Cow<'t, str>) -> Cow<'t, str> {
        let (span, source) = (node.span(), node.source_text());
        let (mut known, mut rest) = (String::new(), &*text);
        for part in overlapping(&self.marks.generated, span) {
            let range = part.start.max(span.start) as usize..part.end.min(span.end) as usize;
            let written = source.get(range).unwrap_or_default();
            for line in written
                .lines()
                .map(|line| line.trim_matches([' ', '"', '\'']))
            {
                if line.is_empty() || line.starts_with(['|', '>']) {
                    continue;
                }
                let Some((before, after)) = rest.split_once(line) else {
                    return text;
                };
                if !(before.trim().is_empty() && known.ends_with(GENERATED)) {
                    known = known + before + GENERATED;
                }
                rest = after;
            }
        }
        match &*known {
            "" => text,
            GENERATED if rest.trim().is_empty() => GENERATED.into(),
            _ => (known + rest).into(),
        }
    }

    fn is_secret(&self, span: Span) -> bool {
        !overlapping(&self.marks.secret, span).is_empty()
    }

    fn write(&mut self, text: &str, is_secret: bool) -> Option<()> {
        self.budget.spend(text.len()).ok()?;
        let start = self.out.text.len();
        self.out.text += text;
        let span = Span::new(start, self.out.text.len());
        self.out.secret.extend(is_secret.then_some(span));
        Some(())
    }
}

/// Whether a path with dots leads to a chart label or a checksum.
pub(super) fn is_chart_noise(path: &str) -> bool {
    let key_in = |parent| path.split_once(parent).map(|(_, key)| key);
    key_in("metadata.labels.").is_some_and(|key| CHART_LABELS.contains(&key))
        || key_in("metadata.annotations.").is_some_and(|key| is_checksum(key, ""))
}

/// A string on one line. Quotes inside it are not escaped, because that would hide a password from the search by name.
fn quoted(text: &str) -> Cow<'_, str> {
    let quote = match style_of(text) {
        QuoteStyle::Plain => return text.into(),
        _ if text.contains('"') => '\'',
        _ => '"',
    };
    format!("{quote}{}{quote}", text.replace('\n', "\\n")).into()
}

/// Whether an annotation only restarts pods when their configuration changes:
/// <https://helm.sh/docs/howto/charts_tips_and_tricks/#automatically-roll-deployments>.
fn is_checksum(key: &str, value: &str) -> bool {
    let is_hex = value.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_hex && (value.len() == 64 || key.to_ascii_lowercase().contains("checksum"))
}
