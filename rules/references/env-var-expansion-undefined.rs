//! `$(NAME)` references to undefined variables.

use std::borrow::Cow;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::span::Span;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ContainerContext, ViolationBuilder};
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

/// Programs that read `$(NAME)` as a command to run.
const SHELLS: &[&str] = &[
    "ash", "bash", "busybox", "dash", "ksh", "make", "pwsh", "sh", "zsh",
];

/// Upper limit for the variables of `envFrom`. Beyond it, any variable might be defined.
const MAX_IMPORTED: usize = 2000;

pub(crate) fn check(context: &ContainerContext) {
    let graph = context.graph();
    // Kustomize variables use the same syntax.
    if !context.node.raw().contains("$(") || graph.is_patched_at(context.index) {
        return;
    }
    let variables = items(context.node, "env");
    let names: Vec<Cow<'_, str>> = variables
        .iter()
        .map(|variable| variable.text_or_empty("name"))
        .collect();
    if names.iter().any(|name| placeholder::is_placeholder(name)) {
        return;
    }
    let imported = EnvImports::of(context);
    let first: FxHashMap<&str, usize> = names
        .iter()
        .enumerate()
        .rev()
        .map(|(at, name)| (&**name, at))
        .collect();
    for (at, variable) in variables.iter().enumerate() {
        let Some(value) = variable.get("value") else {
            continue;
        };
        for (name, span) in expansions(value) {
            let defined = first.get(name.as_str());
            if defined.is_some_and(|defined| *defined < at) || imported.may_have(&name) {
                continue;
            }
            let mark = Anchor::Bytes { node: value, span };
            match defined {
                Some(_) => context
                    .report(
                        mark,
                        format!(
                            "{} uses `$({name})` before it is defined",
                            context.container
                        ),
                    )
                    .case("later")
                    .help(format!("move `{name}` before the variable that uses it")),
                None => undefined(context, mark, &name),
            };
        }
    }
    let words = [items(context.node, "command"), items(context.node, "args")].concat();
    if words.iter().any(|word| is_shell(&word.text())) {
        return;
    }
    for word in words {
        for (name, span) in expansions(word) {
            if !first.contains_key(name.as_str()) && !imported.may_have(&name) {
                undefined(context, Anchor::Bytes { node: word, span }, &name);
            }
        }
    }
}

fn undefined<'c>(context: &'c ContainerContext, mark: Anchor, name: &str) -> ViolationBuilder<'c> {
    let container = context.container;
    let message = format!("{container} uses the undefined variable `$({name})`");
    context.report(mark, message).case("undefined")
}

fn items<'t>(node: Node<'t>, list: &str) -> Vec<Node<'t>> {
    node.items_at(list).collect()
}

/// The variables that a container imports with `envFrom`.
struct EnvImports {
    /// Whether a source is unknown and might define any variable.
    is_open: bool,
    keys: FxHashSet<String>,
}

impl EnvImports {
    fn of(context: &ContainerContext) -> Self {
        let mut found = Self {
            // Operators can inject variables into the pods of their custom resources.
            is_open: !context.object.is_builtin(),
            // Each pod of an Indexed Job gets its index.
            keys: FxHashSet::from_iter(["JOB_COMPLETION_INDEX".to_owned()]),
        };
        let namespace = context.object.namespace.as_deref();
        for source in items(context.node, "envFrom") {
            let prefix = source.text_or_empty("prefix");
            let names = [("configMapRef", "ConfigMap"), ("secretRef", "Secret")];
            let keys = names.iter().find_map(|(field, kind)| {
                keys_of(
                    context,
                    kind,
                    namespace,
                    &source.get(field)?.get("name")?.text(),
                )
            });
            match keys.filter(|keys| found.keys.len() + keys.len() <= MAX_IMPORTED) {
                Some(keys) => {
                    let prefixed = keys.into_iter().map(|key| format!("{prefix}{key}"));
                    found.keys.extend(prefixed);
                }
                None => {
                    return Self {
                        is_open: true,
                        ..found
                    };
                }
            }
        }
        found
    }

    /// Whether an import or a Service link might define the variable.
    fn may_have(&self, name: &str) -> bool {
        let is_of_service = name.contains("_SERVICE_HOST")
            || name.contains("_SERVICE_PORT")
            || name.ends_with("_PORT")
            || name.contains("_PORT_");
        self.is_open || is_of_service || self.keys.contains(name)
    }
}

/// Returns an object's keys; `None` if it is missing or filled at run time.
fn keys_of(
    set: &ObjectSet,
    kind: &str,
    namespace: Option<&str>,
    name: &str,
) -> Option<Vec<String>> {
    let (_, object) = set.graph().named(("", kind), namespace, name).next()?;
    let entries = object.root.each_of(["data", "stringData"]);
    let keys = entries.flat_map(Node::entries).filter_map(Node::key_text);
    let keys: Vec<String> = keys.take(MAX_IMPORTED + 1).map(Cow::into_owned).collect();
    let is_known = !keys.is_empty() && !keys.iter().any(|key| placeholder::is_placeholder(key));
    is_known.then_some(keys)
}

/// Returns each `$(NAME)` with its span, except the escaped `$$(NAME)`.
///
/// Lowercase names such as `$(hostname)` are meant for a shell and are skipped.
fn expansions(node: Node) -> Vec<(String, Span)> {
    let raw = node.raw();
    let mut found = Vec::new();
    let mut at = 0;
    while let Some(next) = raw[at..].find('$').map(|next| at + next) {
        let rest = &raw[next + 1..];
        at = next + 1;
        if rest.starts_with('$') {
            at += 1;
            continue;
        }
        let name = rest.strip_prefix('(').and_then(|rest| {
            let end = rest.find([')', '$'])?;
            rest[..=end].strip_suffix(')')
        });
        if let Some(name) = name.filter(|name| is_name(name)) {
            let start = node.span().start as usize + next;
            let span = Span::new(start, start + name.len() + "$()".len());
            found.push((name.to_owned(), span));
        }
    }
    found
}

fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_uppercase() || c == '_')
        && text
            .bytes()
            .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_')
}

fn is_shell(word: &str) -> bool {
    let program = word.rsplit('/').next().unwrap_or_default();
    SHELLS.contains(&program)
}
