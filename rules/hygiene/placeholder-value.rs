//! Unfilled placeholders.

use seaworthy_engine::ObjectContext;
use seaworthy_model::is_template;
use seaworthy_yaml::{Kind, Node};

/// Go template output for a missing or mistyped value.
const TEMPLATE: &[&str] = &["<no value>", "%!s(", "%!d(", "%!v(", "%!q("];

/// Fields that never hold a template on purpose.
const NAMES: &[&str] = &["host", "hosts", "image", "name", "namespace", "path"];

/// A common name for to-do list applications.
const PROGRAM: &str = "todo";

/// Fields whose text is meant for other software.
const FREE_TEXT_FIELDS: &[&str] = &[
    "annotations",
    "args",
    "binaryData",
    "command",
    "data",
    "description",
    "stringData",
];

pub(crate) fn check(context: &ObjectContext) {
    // An aliased node is checked at its anchor.
    let is_seen = context.node.alias().is_some();
    if context.object.is_builtin() && context.object.kind != "CustomResourceDefinition" && !is_seen
    {
        let words = Words::of(context.params.strings("words"));
        if context
            .node
            .entries()
            .any(|value| !is_free_text(value) && might_have_one(value, &words))
        {
            walk(context, &words, context.node);
        }
    }
}

/// The placeholder words.
struct Words<'s> {
    all: Vec<&'s str>,
    /// One bit per word length, to reject most values quickly.
    lengths: u64,
}

impl<'s> Words<'s> {
    fn of(words: impl Iterator<Item = &'s str>) -> Self {
        let mut all = Vec::with_capacity(32);
        all.extend(words);
        let lengths = all.iter().fold(0, |bits, word| bits | length(word));
        Self { all, lengths }
    }

    #[inline]
    fn has(&self, text: &str) -> bool {
        self.lengths & length(text) != 0
            && self.all.iter().any(|word| word.eq_ignore_ascii_case(text))
    }
}

/// The bit for a length; all long ones share the last.
fn length(text: &str) -> u64 {
    1 << text.len().min(63)
}

/// A fast test that spares most objects the walk. Escapes and merges can hide a placeholder from it, so they count as one.
fn might_have_one(root: Node, words: &Words) -> bool {
    let raw = root.raw().as_bytes();
    let starts_one = |at: usize| matches!(raw.get(at..at + 2), Some(b"<n" | b"<<" | b"%!" | b"{{"));
    memchr::memchr3_iter(b'<', b'%', b'{', raw).any(starts_one)
        || memchr::memchr(b'\\', raw).is_some()
        || root.scalars_within().any(|node| words.has(&node.text()))
}

fn walk(context: &ObjectContext, words: &Words, root: Node) {
    let mut pending = vec![root];
    while let Some(node) = pending.pop() {
        // A mapping has no items, and a list no entries.
        for value in node.entries().chain(node.items()) {
            let is_scalar = value.kind() == Kind::Scalar;
            let is_checked = !is_scalar || words.has(&value.text()) || is_marked(&value.text());
            if !is_checked || value.alias().is_some() || is_free_text(value) {
                continue;
            }
            if is_scalar {
                evaluate(context, words, node, value);
            } else {
                pending.push(value);
            }
        }
    }
}

fn is_free_text(value: Node) -> bool {
    let key = value.key_text().unwrap_or_default();
    !key.is_empty() && FREE_TEXT_FIELDS.contains(&&*key)
}

/// Whether the text has a template character. Most values are too short to benefit from a vectorized search.
fn is_marked(text: &str) -> bool {
    text.bytes().any(|byte| matches!(byte, b'<' | b'%' | b'{'))
}

/// Reports a placeholder scalar. List items are named after their list.
fn evaluate(context: &ObjectContext, words: &Words, parent: Node, node: Node) -> Option<()> {
    let text = node.as_str()?;
    let (is_word, is_marked) = (words.has(&text), is_marked(&text));
    let key = node.key_text().or_else(|| parent.key_text())?;
    let (case, why) = if is_marked && TEMPLATE.iter().any(|mark| text.contains(mark)) {
        ("template", "an empty template value")
    } else if is_marked && text.contains("{{") && text.contains("}}") && NAMES.contains(&&*key) {
        // Next to other templates, this is a template that happens to be valid YAML.
        if context
            .documents
            .iter()
            .any(|(_, document)| is_template(document))
        {
            return None;
        }
        ("braces", "an unrendered template")
    } else if is_word && key != "name" && text != PROGRAM {
        ("word", "a placeholder")
    } else {
        return None;
    };
    let message = format!("`{key}` of {} is {why}: `{text}`", context.object);
    // These labels only describe an object.
    context
        .report(node, message)
        .case(case)
        .info_if(case == "word" && key.starts_with("app.kubernetes.io/"));
    Some(())
}
