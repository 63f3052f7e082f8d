//! `overrides`: severities, parameters and suppressions for some files and objects.

use std::borrow::Cow;
use std::path::Path;
use std::sync::Arc;

use seaworthy_base::span::Span;
use seaworthy_base::value::{Date, glob};
use seaworthy_model::Object;
use seaworthy_project::source::Globs;
use seaworthy_yaml::{Kind, Node};
use serde_json::{Value, json};

use super::read::{ConfigReader, KeyDefinition, Keyed, Noun, Read, key, mark};
use super::setting::RuleSetting;
use super::values::{Glob, Paths, Word, WordTable};
use super::word_index::RequiredWords;

/// Conditions and the settings that apply if all of them match. An absent condition matches everything.
#[derive(Clone, Debug, Default)]
pub struct Override {
    paths: Paths,
    kind: Wildcards,
    name: Wildcards,
    namespace: Wildcards,
    labels: WordTable<Wildcard>,
    container: Wildcards,
    /// Severities and parameters.
    pub rules: WordTable<RuleSetting>,
    /// The findings to suppress.
    pub ignore: Vec<Ignore>,
    files: Globs,
}

/// A suppression in the configuration.
#[derive(Clone, Debug, Default)]
pub struct Ignore {
    /// Ids, cases (`id/case`) and groups.
    pub rules: Vec<Word>,
    /// The user's reason.
    pub reason: Arc<str>,
    /// The last day on which it applies.
    pub until: Option<Day>,
}

/// A day, and where it is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Day {
    /// The day.
    pub date: Date,
    /// Its bytes in the file.
    pub span: Span,
}

impl Override {
    /// Returns an override without settings for the files that `globs` match.
    pub(super) fn for_paths(globs: &[Glob], files: &Globs) -> Self {
        Self {
            paths: Paths(globs.to_vec()),
            files: files.clone(),
            ..Self::default()
        }
    }

    /// Whether `paths` matches the file.
    #[must_use]
    pub fn matches_file(&self, file: &Path) -> bool {
        self.paths.0.is_empty() || self.files.matches(file)
    }

    /// Whether the other conditions match an object and container.
    #[must_use]
    pub fn matches_object(&self, object: Option<&Object<'_>>, container: Option<&str>) -> bool {
        let kind = object.map(|object| &*object.kind);
        let name = object.map(|object| &*object.name);
        let namespace = object.and_then(|object| object.namespace.as_deref());
        let label = |name: &str| {
            let labels = object?.root.get("metadata")?.get("labels")?;
            labels.get(name).map(Node::text)
        };
        let mut labels = self.labels.0.iter();
        self.kind.matches(kind)
            && self.name.matches(name)
            && self.namespace.matches(namespace)
            && self.container.matches(container)
            && labels.all(|(name, pattern)| {
                label(&name.text).is_some_and(|value| glob::matches(&pattern.0, &value))
            })
    }

    /// The words in `paths`; `None` if it has no paths.
    pub(super) fn path_words(&self) -> Option<RequiredWords<'_>> {
        let globs = self.paths.0.iter().map(|glob| {
            // The text in brackets is optional, and a backslash depends on the system.
            let start = glob
                .as_ref()
                .split(['[', '{', '\\'])
                .next()
                .unwrap_or_default();
            start
                .split(['*', '?', '/'])
                .filter(|word| !matches!(*word, "" | "."))
                .collect()
        });
        (!self.paths.0.is_empty()).then(|| globs.collect())
    }

    /// The words in the conditions on [`texts_of`] an object, and in `container`.
    pub(super) fn object_words(&self) -> Vec<RequiredWords<'_>> {
        fn split_words(pattern: &Arc<str>) -> Vec<&str> {
            pattern.split('*').filter(|word| !word.is_empty()).collect()
        }
        let names = [&self.name, &self.namespace, &self.container, &self.kind];
        let names = names.into_iter().filter(|patterns| !patterns.0.is_empty());
        let labels = self
            .labels
            .0
            .iter()
            .map(|(_, pattern)| vec![split_words(&pattern.0)]);
        names
            .map(|patterns| patterns.0.iter().map(split_words).collect())
            .chain(labels)
            .collect()
    }

    /// Compiles the globs.
    pub(super) fn finish(&mut self, matcher: impl FnOnce(&[Glob]) -> Globs) {
        self.files = matcher(&self.paths.0);
    }
}

/// The kind, name, namespace and label values of an object.
pub(super) fn texts_of<'o>(object: &'o Object<'_>) -> impl Iterator<Item = Cow<'o, str>> {
    let names = [&*object.kind, &*object.name]
        .into_iter()
        .chain(object.namespace.as_deref());
    let labels = object.root.entries_at("/metadata/labels");
    names
        .map(Cow::Borrowed)
        .chain(labels.map(|label| Cow::Owned(label.text().into_owned())))
}

/// The condition keys. An override needs at least one.
const PLACES: [&str; 6] = ["paths", "kind", "name", "namespace", "labels", "container"];

impl Keyed for Override {
    const NAME: &'static str = "the override";

    fn keys() -> Vec<KeyDefinition<Self>> {
        vec![
            key("paths", "The files.", |own| &mut own.paths),
            key("kind", "The kinds of the objects.", |own| &mut own.kind),
            key("name", "The names of the objects.", |own| &mut own.name),
            key("namespace", "The namespaces of the objects.", |own| {
                &mut own.namespace
            }),
            key(
                "labels",
                "Labels that the objects must all have. Values can use `*` as a wildcard.",
                |own| &mut own.labels,
            ),
            key(
                "container",
                "The names of the containers. Findings about the whole pod do not match.",
                |own| &mut own.container,
            ),
            key(
                "rules",
                "Works like the top-level `rules`, but cannot enable a rule.",
                |own| &mut own.rules,
            ),
            key(
                "ignore",
                "The findings to suppress. `--show suppressed` lists them.",
                |own| &mut own.ignore,
            ),
        ]
    }
}

impl Read for Override {
    fn noun() -> Noun {
        Noun::new("an override", "overrides")
    }

    fn schema() -> Value {
        let mut schema = Self::schema_of_keys();
        schema["anyOf"] = PLACES.map(|place| json!({"required": [place]})).into();
        schema
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let read = Self::read_keys(node, reader)?;
        if PLACES.iter().all(|place| node.get(place).is_none()) {
            let first = node.entries_written().find_map(Node::key);
            let span = first.map_or_else(|| mark(node), Node::span);
            let problem = reader.problem(span, "the override has no conditions");
            problem.help = Some(
                "add `paths`, `kind`, `name`, `namespace`, `labels` or `container`, or move the settings to the top level"
                    .to_owned(),
            );
        }
        Some(read)
    }
}

impl Keyed for Ignore {
    const NAME: &'static str = "the `ignore` entry";

    fn keys() -> Vec<KeyDefinition<Self>> {
        vec![
            key(
                "rules",
                "Rule IDs, `id/case` or groups.",
                |own: &mut Self| &mut own.rules,
            )
            .required(),
            key(
                "reason",
                "Why you accept the findings.",
                |own: &mut Self| &mut own.reason,
            )
            .required(),
            key(
                "until",
                "The last day of the suppression, such as `2030-12-31`.",
                |own| &mut own.until,
            ),
        ]
    }
}

impl Read for Ignore {
    fn noun() -> Noun {
        Noun::new(
            "rules to ignore with a reason",
            "rules to ignore with their reasons",
        )
    }

    fn schema() -> Value {
        Self::schema_of_keys()
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        Self::read_keys(node, reader)
    }
}

impl Read for Day {
    fn noun() -> Noun {
        Noun::new("a date such as `2030-12-31`", "dates such as `2030-12-31`")
    }

    fn schema() -> Value {
        json!({"type": "string", "pattern": "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let wanted = Self::noun().one;
        let text = reader.string(node, &wanted)?;
        let span = mark(node);
        let date = Date::parse(&text);
        if date.is_none() {
            reader.problem(span, format!("`{text}` is not a {}", &wanted[2..]));
        }
        date.map(|date| Self { date, span })
    }
}

/// Alternative names with `*` as a wildcard. An empty list matches every name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Wildcards(Vec<Arc<str>>);

impl Wildcards {
    fn matches(&self, name: Option<&str>) -> bool {
        let mut patterns = self.0.iter();
        let holds = |name: &str| patterns.any(|pattern| glob::matches(pattern, name));
        self.0.is_empty() || name.is_some_and(holds)
    }
}

impl Read for Wildcards {
    fn noun() -> Noun {
        let one = "a name with `*` as a wildcard, or a list of them";
        Noun::new(one, one)
    }

    fn schema() -> Value {
        let one = Arc::<str>::schema();
        json!({"anyOf": [one, {"type": "array", "items": one, "minItems": 1}]})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        if node.kind() == Kind::Scalar {
            return Some(Self(vec![Arc::read(node, reader)?]));
        }
        let names: Vec<Arc<str>> = Vec::read(node, reader)?;
        if node.is_empty() {
            let key = node.key_text().unwrap_or_default();
            let problem = reader.problem(mark(node), format!("`{key}` is empty"));
            problem.help = Some("add at least one name; `*` matches every name".to_owned());
        }
        Some(Self(names))
    }
}

/// A value with `*` for any run of characters.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Wildcard(Arc<str>);

impl Read for Wildcard {
    fn noun() -> Noun {
        Noun::new(
            "a value with `*` as a wildcard",
            "values with `*` as a wildcard",
        )
    }

    fn schema() -> Value {
        Arc::<str>::schema()
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        Arc::read(node, reader).map(Self)
    }
}
