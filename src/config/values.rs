//! The value types of a configuration: names, globs, versions and external objects.

use std::path::Path;
use std::sync::Arc;

use seaworthy_base::finding::Severity;
use seaworthy_base::span::Span;
use seaworthy_base::value::{Version, version};
use seaworthy_model::{ClusterRole, External};
use seaworthy_project::source::Globs;
use seaworthy_yaml::{Kind, Node, Scalar};
use serde_json::{Value, json};

use super::read::{Choice, ConfigReader, Noun, Read, mark};

/// A string with its location, such as a rule ID or a path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Word {
    /// The word.
    pub text: String,
    /// Its bytes in the file.
    pub span: Span,
}

impl Read for Word {
    fn noun() -> Noun {
        Noun::new("a name", "names")
    }

    fn schema() -> Value {
        json!({"type": "string", "minLength": 1})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let text = reader.string(node, "a name")?.into_owned();
        let span = mark(node);
        Some(Self { text, span })
    }
}

/// A mapping whose keys are words, in the order written.
#[derive(Clone, Debug, PartialEq)]
pub struct WordTable<V>(pub Vec<(Word, V)>);

impl<V> Default for WordTable<V> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<V: Read> Read for WordTable<V> {
    fn noun() -> Noun {
        let Noun { many, .. } = V::noun();
        Noun::new(
            format!("a mapping to {many}"),
            format!("mappings to {many}"),
        )
    }

    fn schema() -> Value {
        json!({"type": "object", "additionalProperties": V::schema()})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        if node.kind() != Kind::Mapping {
            reader.wrong_type(node, &Self::noun().one);
            return None;
        }
        let entry = |value: Node<'_>| {
            let word = Word {
                text: value.key_text()?.into_owned(),
                span: value.key()?.span(),
            };
            Some((word, V::read(value, reader)?))
        };
        Some(Self(node.entries().filter_map(entry).collect()))
    }
}

/// A severity, or `off`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfiguredLevel {
    /// The rule does not run.
    Off,
    /// Every finding of it has this severity.
    At(Severity),
}

impl Choice for ConfiguredLevel {
    const WORDS: &'static [(&'static str, Self)] = &[
        ("error", Self::At(Severity::Error)),
        ("warning", Self::At(Severity::Warning)),
        ("info", Self::At(Severity::Info)),
        ("off", Self::Off),
    ];
}

/// The lowest severity that fails the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailOn {
    /// This one.
    At(Severity),
    /// Findings never fail the run.
    Never,
}

impl Choice for FailOn {
    const WORDS: &'static [(&'static str, Self)] = &[
        ("error", Self::At(Severity::Error)),
        ("warning", Self::At(Severity::Warning)),
        ("info", Self::At(Severity::Info)),
        ("never", Self::Never),
    ];
}

impl Choice for ClusterRole {
    const WORDS: &'static [(&'static str, Self)] = &[
        ("production", Self::Production),
        ("staging", Self::Staging),
        ("development", Self::Development),
        ("tools", Self::Tools),
        ("monitoring", Self::Monitoring),
    ];
}

/// A glob, relative to the configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Glob(pub String);

impl AsRef<str> for Glob {
    fn as_ref(&self) -> &str {
        &self.0
    }
}

impl Read for Glob {
    fn noun() -> Noun {
        Noun::new("a glob", "globs")
    }

    fn schema() -> Value {
        json!({"type": "string", "minLength": 1, "not": {"pattern": r"^(!|/|(\./)*\.\.(/|$))"}})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let glob = reader.string(node, "a glob")?.into_owned();
        match fault(&glob) {
            None => Some(Self(glob)),
            Some((message, help)) => {
                reader.problem(mark(node), message).help = help.map(str::to_owned);
                None
            }
        }
    }
}

/// A directory with custom rules, relative to the configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleDirectory(pub Word);

impl Read for RuleDirectory {
    fn noun() -> Noun {
        Noun::new("a directory", "directories")
    }

    fn schema() -> Value {
        Word::schema()
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let text = reader.string(node, "a directory")?.into_owned();
        let span = mark(node);
        Some(Self(Word { text, span }))
    }
}

/// Globs, at least one.
#[derive(Clone, Debug, Default)]
pub(super) struct Paths(pub(super) Vec<Glob>);

impl Read for Paths {
    fn noun() -> Noun {
        Vec::<Glob>::noun()
    }

    fn schema() -> Value {
        let mut schema = Vec::<Glob>::schema();
        schema["minItems"] = 1.into();
        schema
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let globs = Vec::read(node, reader)?;
        if node.is_empty() {
            let key = node.key_text().unwrap_or_default();
            let problem = reader.problem(mark(node), format!("`{key}` is empty"));
            problem.help = Some("add at least one glob; `**` matches everything".to_owned());
        }
        Some(Self(globs))
    }
}

/// Returns the message and help for a glob that can never match.
fn fault(glob: &str) -> Option<(String, Option<&'static str>)> {
    if glob.starts_with('!') {
        let message = format!("negated globs such as `{glob}` are not supported");
        return Some((message, Some("list the paths that should match")));
    }
    if glob.starts_with('/') {
        let message = format!("`{glob}` is an absolute path");
        return Some((message, Some("write the glob relative to this file")));
    }
    if glob.trim_start_matches("./").split('/').next() == Some("..") {
        let message = format!("`{glob}` is outside the directory of this file");
        return Some((
            message,
            Some("move the setting to a configuration in a parent directory"),
        ));
    }
    let error = Globs::new(Path::new(""), &[glob]).err()?;
    Some((error.to_string(), None))
}

/// Versions of Kubernetes, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Versions(pub Vec<Version>);

impl Versions {
    fn add(&mut self, versions: Vec<Version>) {
        self.0.extend(versions);
        self.0.sort();
        self.0.dedup();
    }
}

impl FromIterator<Self> for Versions {
    fn from_iter<I: IntoIterator<Item = Self>>(parts: I) -> Self {
        let mut versions = Self::default();
        for part in parts {
            versions.add(part.0);
        }
        versions
    }
}

impl Read for Versions {
    fn noun() -> Noun {
        let one = "a version such as `1.34`, a range such as `1.31..1.34`, or a list of them";
        Noun::new(one, one)
    }

    fn schema() -> Value {
        let pattern = r"^v?[0-9]+\.[0-9]+(\.[0-9]+)?( *\.\. *v?[0-9]+\.[0-9]+(\.[0-9]+)?)?$";
        let one =
            json!({"type": ["string", "number"], "not": {"type": "integer"}, "pattern": pattern});
        json!({"anyOf": [one, {"type": "array", "items": one}]})
    }

    /// As written, so that `1.30` without quotes is not 1.3.
    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let mut versions = Self::default();
        let list = node.items();
        let single = (node.kind() != Kind::Sequence).then_some(node);
        for item in list.chain(single) {
            if item.kind() != Kind::Scalar || matches!(item.scalar(), Scalar::Bool(_)) {
                reader.wrong_type(item, &Self::noun().one);
                return None;
            }
            match version::range(&item.text()) {
                Ok(range) => versions.add(range),
                Err(message) => {
                    reader.problem(mark(item), message);
                }
            }
        }
        Some(versions)
    }
}

impl Read for External {
    fn noun() -> Noun {
        Noun::new(
            "an object such as `Secret/shop/tls-*`",
            "objects such as `Secret/shop/tls-*`",
        )
    }

    fn schema() -> Value {
        json!({"type": "string", "pattern": r"^(\*|[A-Z][A-Za-z0-9]*)(/[^/]+){1,2}$"})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let text = reader.string(node, &Self::noun().one)?;
        let parts: Vec<_> = text.split('/').collect();
        let (kind, namespace, name) = match parts[..] {
            [kind, namespace, name] => (kind, namespace, name),
            [kind, name] => (kind, "*", name),
            _ => ("", "", ""),
        };
        if !is_kind(kind) || namespace.is_empty() || name.is_empty() {
            let message = format!("invalid object pattern `{text}`");
            reader.problem(mark(node), message).help =
                Some("write `Kind/namespace/name` or `Kind/name`, `*` for any".to_owned());
            return None;
        }
        Some(Self {
            kind: kind.into(),
            namespace: namespace.into(),
            name: name.into(),
        })
    }
}

/// As kinds are written in manifests, or `*` for any.
fn is_kind(kind: &str) -> bool {
    let begins_large = kind.starts_with(|first: char| first.is_ascii_uppercase());
    kind == "*" || begins_large && kind.chars().all(|c| c.is_ascii_alphanumeric())
}

/// The name of a namespace (RFC 1123 label).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamespaceName(pub Arc<str>);

impl Read for NamespaceName {
    fn noun() -> Noun {
        Noun::new("a namespace", "namespaces")
    }

    fn schema() -> Value {
        json!({"type": "string", "pattern": "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let text = reader.string(node, "a namespace")?;
        let is_inner = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        let is_label = text.len() <= 63 && text.chars().all(is_inner);
        if !is_label || text.starts_with('-') || text.ends_with('-') {
            let message = format!("invalid namespace name `{text}`");
            reader.problem(mark(node), message).help =
                Some("use up to 63 lowercase letters, digits and inner dashes".to_owned());
            return None;
        }
        Some(Self(text.into()))
    }
}

/// The value of a rule's parameter: any JSON.
#[derive(Clone, Debug, PartialEq)]
pub struct Param {
    /// The value.
    pub value: Value,
    /// Its range in the file.
    pub span: Span,
}

impl Read for Param {
    fn noun() -> Noun {
        Noun::new("a value", "values")
    }

    fn schema() -> Value {
        json!({})
    }

    fn read(node: Node<'_>, _: &mut ConfigReader<'_>) -> Option<Self> {
        let value = json_of(node);
        let span = mark(node);
        Some(Self { value, span })
    }
}

/// Converts a node to JSON. The parser has already limited alias expansion.
fn json_of(node: Node<'_>) -> Value {
    match (node.kind(), node.scalar()) {
        (Kind::Mapping, _) => {
            let entry =
                |value: Node<'_>| (value.key_text().unwrap_or_default().into(), json_of(value));
            Value::Object(node.entries().map(entry).collect())
        }
        (Kind::Sequence, _) => Value::Array(node.items().map(json_of).collect()),
        (_, scalar) => scalar.into(),
    }
}

/// Paths relative to the extending file. Later files take precedence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Extends(pub(super) Vec<Word>);

impl Read for Extends {
    fn noun() -> Noun {
        let one = "the path of another configuration, or a list of them";
        Noun::new(one, one)
    }

    fn schema() -> Value {
        let one = Word::schema();
        json!({"anyOf": [one, {"type": "array", "items": one}]})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let words = if node.kind() == Kind::Sequence {
            Vec::read(node, reader)?
        } else {
            let text = reader.string(node, &Self::noun().one)?.into_owned();
            let span = mark(node);
            vec![Word { text, span }]
        };
        for word in &words {
            if word.text.contains("://") {
                let message = format!("`{}` is not a file path", word.text);
                reader.problem(word.span, message).help = Some(
                    "seaworthy does not use the network; download the file and pass it with `--config`".to_owned(),
                );
            }
        }
        Some(Self(words))
    }
}
