//! Reads the settings of a component.

use std::borrow::Cow;

use seaworthy_base::span::Span;
use seaworthy_base::value::placeholder;
use seaworthy_yaml::{Kind, Node};

use super::name;

/// One setting of a component.
#[derive(Clone, Debug)]
pub struct Setting<'t> {
    /// The normalized flag name: `anonymous-auth`.
    pub name: Cow<'t, str>,
    /// The name in the source: `--anonymous-auth`, `anonymousAuth`.
    pub written: Cow<'t, str>,
    /// The value. List items are joined with commas, and a mapping is empty.
    pub value: Cow<'t, str>,
    /// The value, or the text that holds it.
    pub node: Node<'t>,
    /// The range in that text.
    pub span: Option<Span>,
}

/// One entry of a value that is a mapping, or a list of `name=value` or `name<value`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pair<'t> {
    /// Its name.
    pub name: Cow<'t, str>,
    /// Its value.
    pub value: Cow<'t, str>,
}

impl<'t> Setting<'t> {
    /// Returns whether the value is a placeholder.
    #[must_use]
    pub fn is_placeholder(&self) -> bool {
        placeholder::is_placeholder(&self.value) || self.value.starts_with('$')
    }

    /// Returns whether the value parses as this boolean (Go's `strconv.ParseBool`).
    #[must_use]
    pub fn is_bool(&self, wanted: bool) -> bool {
        let words: &[&str] = if wanted {
            &["1", "t", "T", "true", "TRUE", "True"]
        } else {
            &["0", "f", "F", "false", "FALSE", "False"]
        };
        words.contains(&&*self.value)
    }

    /// Returns the items of a comma-separated list.
    pub fn items(&self) -> impl Iterator<Item = &str> {
        let items = self.value.split(',').map(str::trim);
        items.filter(|item| !item.is_empty())
    }

    /// The entries of a mapping, or of a text like `a=b,c<d`.
    #[must_use]
    pub fn pairs(&self) -> Vec<Pair<'t>> {
        if self.span.is_none() && self.node.kind() == Kind::Mapping {
            let entries = self.node.entries();
            return entries
                .map(|entry| Pair {
                    name: entry.key_text().unwrap_or_default(),
                    value: entry.text(),
                })
                .collect();
        }
        let items = self.items().filter_map(|item| item.split_once(['=', '<']));
        items
            .map(|(name, value)| Pair {
                name: Cow::Owned(name.trim().to_owned()),
                value: Cow::Owned(value.trim().to_owned()),
            })
            .collect()
    }
}

/// Reads extra arguments: a mapping by name, a list of `{name, value}`, or a list of `name=value`.
pub(super) fn argument_settings(node: Node<'_>) -> Vec<Setting<'_>> {
    if node.kind() == Kind::Mapping {
        return node
            .entries()
            .filter_map(|entry| named(entry.key_text()?, entry))
            .collect();
    }
    let items = node.items().filter_map(|item| match item.get("name") {
        Some(name) => named(name.text(), item.get("value")?),
        None if item.kind() == Kind::Scalar => Some(word_setting(item)),
        None => None,
    });
    items.collect()
}

/// `name=value`, with dashes or without.
fn word_setting(item: Node<'_>) -> Setting<'_> {
    let text = item.text();
    let bare = text.trim_start_matches('-');
    let (name, value) = bare.split_once('=').unwrap_or((bare, "true"));
    Setting {
        name: Cow::Owned(name::normalize_flag(name)),
        written: Cow::Owned(name.to_owned()),
        value: Cow::Owned(value.to_owned()),
        node: item,
        span: None,
    }
}

fn named<'t>(written: Cow<'t, str>, value: Node<'t>) -> Option<Setting<'t>> {
    Some(Setting {
        name: Cow::Owned(name::normalize_flag(written.trim_start_matches('-'))),
        written,
        value: text_of(value),
        node: value,
        span: None,
    })
}

/// Reads the fields of a configuration file, or of a definition that names flags as a file does.
pub(super) fn field_settings(node: Node<'_>) -> Vec<Setting<'_>> {
    let mut found = Vec::new();
    add_fields(node, "", &mut found);
    found
}

/// The maximum depth of named fields: `authentication.x509.clientCAFile`.
const DEPTH: usize = 3;

fn add_fields<'t>(node: Node<'t>, path: &str, found: &mut Vec<Setting<'t>>) {
    for entry in node.entries() {
        let Some(key) = entry.key_text() else {
            continue;
        };
        let path = if path.is_empty() {
            key.to_string()
        } else {
            format!("{path}.{key}")
        };
        let is_deep = entry.kind() == Kind::Mapping && !name::is_whole(&path);
        if is_deep && path.matches('.').count() + 1 < DEPTH {
            add_fields(entry, &path, found);
        } else {
            found.push(Setting {
                name: Cow::Owned(name::flag_for_field(&path)),
                value: text_of(entry),
                written: Cow::Owned(path),
                node: entry,
                span: None,
            });
        }
    }
}

fn text_of(node: Node<'_>) -> Cow<'_, str> {
    match node.kind() {
        Kind::Scalar => node.text(),
        Kind::Sequence => {
            let items: Vec<_> = node.items().map(|item| item.text()).collect();
            Cow::Owned(items.join(","))
        }
        Kind::Mapping => Cow::Borrowed(""),
    }
}
