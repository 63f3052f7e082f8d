//! Reads YAML nodes into typed settings. Each type has a reader, a description and a JSON Schema.

use std::sync::Arc;

use seaworthy_base::files::Locator;
use seaworthy_base::finding::Problem;
use seaworthy_base::span::Span;
use seaworthy_base::value::near::nearest;
use seaworthy_yaml::{Kind, Node, Scalar};
use serde_json::{Value, json};

/// A type that a configuration can hold.
pub(super) trait Read: Sized {
    /// Describes the type for messages.
    fn noun() -> Noun;

    /// The JSON Schema (draft-07) of such a value.
    fn schema() -> Value;

    /// Reads a node. If it is invalid, records the problem and returns `None`.
    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self>;
}

/// The singular and plural description of a type.
pub(super) struct Noun {
    /// `a word`
    pub(super) one: String,
    /// `words`
    pub(super) many: String,
}

impl Noun {
    pub(super) fn new(one: impl Into<String>, many: impl Into<String>) -> Self {
        Self {
            one: one.into(),
            many: many.into(),
        }
    }
}

/// The definition of one key of a mapping.
pub(super) struct KeyDefinition<T> {
    /// As written in the file.
    pub(super) name: &'static str,
    /// Its documentation: one paragraph of Markdown.
    pub(super) doc: &'static str,
    /// Whether the key is required.
    pub(super) required: bool,
    /// The description of its type.
    pub(super) noun: Noun,
    /// The JSON Schema of its value.
    pub(super) schema: Value,
    read: Box<ReadInto<T>>,
}

type ReadInto<T> = dyn Fn(Node<'_>, &mut ConfigReader<'_>, &mut T);

/// A key whose value goes into a field.
pub(super) fn key<T: 'static, V: Read + 'static>(
    name: &'static str,
    doc: &'static str,
    field: fn(&mut T) -> &mut V,
) -> KeyDefinition<T> {
    let read = move |node: Node<'_>, reader: &mut ConfigReader<'_>, target: &mut T| {
        if let Some(value) = V::read(node, reader) {
            *field(target) = value;
        }
    };
    KeyDefinition {
        name,
        doc,
        required: false,
        noun: V::noun(),
        schema: V::schema(),
        read: Box::new(read),
    }
}

impl<T> KeyDefinition<T> {
    /// Makes the key required.
    pub(super) fn required(self) -> Self {
        Self {
            required: true,
            ..self
        }
    }
}

/// A mapping with a closed list of keys.
pub(super) trait Keyed: Default {
    /// Its name in messages, such as `the configuration`.
    const NAME: &'static str;

    /// Its keys, in the order in which they are explained.
    fn keys() -> Vec<KeyDefinition<Self>>;

    /// Reads every key there is. A null is an absent value, unknown keys and missing ones are problems.
    fn read_keys(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        if node.kind() != Kind::Mapping {
            reader.wrong_type(node, "a mapping");
            return None;
        }
        let keys = Self::keys();
        let mut target = Self::default();
        let nulls = node.nulls();
        for value in node.entries().chain(nulls) {
            let name = value.key_text().unwrap_or_default();
            match keys.iter().find(|key| key.name == name) {
                Some(key) if !value.is_null() => (key.read)(value, reader, &mut target),
                Some(_) => {}
                None => reader.unknown_key(value, Self::NAME, keys.iter().map(|key| key.name)),
            }
        }
        for key in keys.iter().filter(|key| key.required) {
            if node.get(key.name).is_none() {
                let first = node.entries_written().find_map(Node::key);
                let message = format!("{} has no `{}`", Self::NAME, key.name);
                let problem = reader.problem(first.unwrap_or(node).span(), message);
                problem.help = Some(format!("add `{}`, {}", key.name, key.noun.one));
            }
        }
        Some(target)
    }

    /// The JSON Schema of the mapping.
    fn schema_of_keys() -> Value {
        let keys = Self::keys();
        let property = |key: &KeyDefinition<Self>| {
            let mut schema = key.schema.clone();
            schema["description"] = key.doc.into();
            (key.name.to_owned(), schema)
        };
        let properties: serde_json::Map<_, _> = keys.iter().map(property).collect();
        let mut schema =
            json!({"type": "object", "properties": properties, "additionalProperties": false});
        let required = keys.iter().filter(|key| key.required);
        let required: Vec<_> = required.map(|key| key.name).collect();
        if !required.is_empty() {
            schema["required"] = json!(required);
        }
        schema
    }
}

/// A file being read, and its problems so far.
pub(super) struct ConfigReader<'t> {
    pub(super) places: Locator<'t>,
    /// The file's description in messages.
    pub(super) name: &'static str,
    /// The key of the innermost list.
    list: Option<String>,
    /// In the order found.
    pub(super) problems: Vec<Problem>,
}

impl<'t> ConfigReader<'t> {
    pub(super) fn new(places: Locator<'t>) -> Self {
        Self {
            places,
            name: "the file",
            list: None,
            problems: Vec::new(),
        }
    }

    /// Adds a problem. The caller can add help to it.
    pub(super) fn problem(&mut self, span: Span, message: impl Into<String>) -> &mut Problem {
        self.problems.push(self.places.problem(span, message));
        let last = self.problems.len() - 1;
        &mut self.problems[last]
    }

    /// Reports a value of the wrong type.
    pub(super) fn wrong_type(&mut self, node: Node<'_>, wanted: &str) -> &mut Problem {
        let subject = match (node.key_text(), &self.list) {
            (Some(key), _) => format!("`{key}`"),
            (None, Some(list)) => format!("an item of `{list}`"),
            (None, None) => self.name.to_owned(),
        };
        let message = format!("{subject} is {}, not {wanted}", found(node));
        let span = mark(node);
        let problem = self.problem(span, message);
        problem.help = remedy(node, wanted);
        problem
    }

    /// The string a node holds; anything else is a problem.
    pub(super) fn string<'n>(
        &mut self,
        node: Node<'n>,
        wanted: &str,
    ) -> Option<std::borrow::Cow<'n, str>> {
        let string = node.as_str().filter(|string| !string.is_empty());
        if string.is_none() {
            self.wrong_type(node, wanted);
        }
        string
    }

    fn unknown_key<'k>(
        &mut self,
        value: Node<'_>,
        of: &str,
        known: impl Iterator<Item = &'k str> + Clone,
    ) {
        let name = value.key_text().unwrap_or_default();
        let span = value.key().map_or(value.span(), Node::span);
        let help = suggestion(&name, known.clone())
            .unwrap_or_else(|| format!("the keys are {}", listed(known)));
        self.problem(span, format!("unknown key `{name}` in {of}"))
            .help = Some(help);
    }
}

/// The bytes to point at: the scalar itself, or the key that leads to a collection.
pub(super) fn mark(node: Node<'_>) -> Span {
    let own = node.alias().unwrap_or(node.span());
    match (node.kind(), node.key()) {
        (Kind::Mapping | Kind::Sequence, Some(key)) => key.span(),
        _ => own,
    }
}

/// Suggests a name that is similar to `word` or starts with it.
pub(super) fn suggestion<'w>(
    word: &str,
    words: impl Iterator<Item = &'w str> + Clone,
) -> Option<String> {
    let is_begun = |known: &&str| word.len() > 2 && known.starts_with(word);
    let near = nearest(word, words.clone()).or_else(|| words.clone().find(is_begun));
    near.map(|near| format!("did you mean `{near}`?"))
}

/// `` `a`, `b` and `c` ``.
pub(super) fn listed<'w>(words: impl Iterator<Item = &'w str>) -> String {
    let quoted: Vec<_> = words.map(|word| format!("`{word}`")).collect();
    match quoted.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => quoted.concat(),
    }
}

/// Describes the type of a node.
fn found(node: Node<'_>) -> &'static str {
    match (node.kind(), node.scalar()) {
        (Kind::Mapping, _) => "a mapping",
        (Kind::Sequence, _) => "a list",
        (_, Scalar::Null) => "nothing",
        (_, Scalar::Bool(_)) => "a boolean",
        (_, Scalar::Int(_) | Scalar::UInt(_) | Scalar::Float(_)) => "a number",
        (_, Scalar::Str(text)) if text.is_empty() => "an empty string",
        (_, Scalar::Str(_)) => "a string",
    }
}

/// Returns the fix, if it is obvious.
fn remedy(node: Node<'_>, wanted: &str) -> Option<String> {
    if node.kind() != Kind::Scalar || node.is_null() {
        return None;
    }
    let is_string = matches!(node.scalar(), Scalar::Str(_));
    let raw = node.raw();
    match node.key_text() {
        Some(key) if wanted.starts_with("a list") && !raw.contains('\n') => {
            Some(format!("write `{key}: [{raw}]`"))
        }
        _ if !is_string && !wanted.starts_with("a mapping") && wanted != "a boolean" => {
            Some(format!("quote it: `\"{raw}\"`"))
        }
        _ => None,
    }
}

/// A word from a closed list.
pub(super) trait Choice: Copy + 'static {
    /// Every word there is.
    const WORDS: &'static [(&'static str, Self)];
}

fn choice_words<T: Choice>() -> impl Iterator<Item = &'static str> + Clone {
    T::WORDS.iter().map(|(word, _)| *word)
}

impl<T: Choice> Read for T {
    fn noun() -> Noun {
        let one = format!("one of {}", listed(choice_words::<T>()));
        Noun::new(one.clone(), one)
    }

    fn schema() -> Value {
        json!({"enum": choice_words::<T>().collect::<Vec<_>>()})
    }

    /// As written: Kubernetes reads an `off` without quotes as a boolean.
    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        if node.kind() != Kind::Scalar || node.is_null() {
            reader.wrong_type(node, &Self::noun().one);
            return None;
        }
        let word = node.text();
        let known = T::WORDS.iter().find(|(known, _)| *known == word);
        if known.is_none() {
            let message = format!("`{word}` is not {}", Self::noun().one);
            let help = suggestion(&word, choice_words::<T>());
            reader.problem(mark(node), message).help = help;
        }
        known.map(|(_, value)| *value)
    }
}

impl<T: Read> Read for Option<T> {
    fn noun() -> Noun {
        T::noun()
    }

    fn schema() -> Value {
        T::schema()
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        T::read(node, reader).map(Some)
    }
}

impl<T: Read> Read for Vec<T> {
    fn noun() -> Noun {
        let Noun { many, .. } = T::noun();
        Noun::new(format!("a list of {many}"), format!("lists of {many}"))
    }

    fn schema() -> Value {
        json!({"type": "array", "items": T::schema()})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        if node.kind() != Kind::Sequence {
            reader.wrong_type(node, &Self::noun().one);
            return None;
        }
        let outer = reader.list.clone();
        if let Some(key) = node.key_text() {
            reader.list = Some(key.into_owned());
        }
        let items = node.items().filter_map(|item| T::read(item, reader));
        let items = items.collect();
        reader.list = outer;
        Some(items)
    }
}

impl Read for bool {
    fn noun() -> Noun {
        Noun::new("a boolean", "booleans")
    }

    fn schema() -> Value {
        json!({"type": "boolean"})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let value = node.as_bool();
        if value.is_none() {
            reader.wrong_type(node, "a boolean");
        }
        value
    }
}

impl Read for u32 {
    fn noun() -> Noun {
        Noun::new("a positive integer", "positive integers")
    }

    fn schema() -> Value {
        json!({"type": "integer", "minimum": 1, "maximum": u32::MAX})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let Some(number) = node.as_f64() else {
            reader.wrong_type(node, "a number");
            return None;
        };
        let count = node.as_i64().and_then(|number| Self::try_from(number).ok());
        let count = count.filter(|count| *count > 0);
        if count.is_none() {
            let message = format!("`{number}` is not {}", Self::noun().one);
            reader.problem(mark(node), message);
        }
        count
    }
}

impl Read for Arc<str> {
    fn noun() -> Noun {
        Noun::new("a string", "strings")
    }

    fn schema() -> Value {
        json!({"type": "string", "minLength": 1})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        reader.string(node, "a string").map(Self::from)
    }
}
