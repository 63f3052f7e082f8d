//! Several words in one item of `command` or `args`.

use seaworthy_base::value::placeholder;
use seaworthy_engine::ContainerContext;
use seaworthy_yaml::Node;

use super::command;

/// Programs that split their arguments again: shells, and servers that join them into the lines of a configuration file.
const SPLITTING: &[&str] = &[
    "ash",
    "bash",
    "dash",
    "redis",
    "redis-server",
    "sh",
    "valkey",
    "valkey-server",
    "zsh",
];

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let words: Vec<_> = context
        .node
        .items_at("command")
        .chain(context.node.items_at("args"))
        .collect();
    let program = context.node.at("/command/0");
    if let Some(program) = program.filter(|it| has_arguments(&it.text())) {
        let message = format!(
            "{} has a program and its arguments in one item",
            context.container
        );
        context.report(program, message).case("command");
        return Some(());
    }
    let image = context.node.text_or_empty("image");
    let entrypoint =
        seaworthy_base::value::ImageReference::name_of(&image).filter(|_| program.is_none());
    (!entrypoint.is_some_and(|name| SPLITTING.contains(&name))).then_some(())?;
    let is_splitting = |word: &Node| {
        word.text() == "-c"
            || word.text().ends_with(".sh")
            || SPLITTING.contains(&command::name(&word.text()))
    };
    let mut is_value = false;
    for word in words.into_iter().take_while(|word| !is_splitting(word)) {
        let text = word.text();
        if let Some(case) = joined(&text).filter(|_| !is_value) {
            let what = if case == "flags" {
                "several flags"
            } else {
                "a flag and its value"
            };
            let message = format!("{} gets {what} as one argument", context.container);
            let found = context.report(word, message).case(case);
            // Some programs only print or pass on such a text.
            match case {
                "flags" => found.likely(),
                _ => found.possible(),
            };
        }
        is_value = is_flag(&text);
    }
    Some(())
}

/// Whether the name of a program is followed by more words. Paths on Windows often have spaces.
fn has_arguments(program: &str) -> bool {
    let is_on_windows = program.contains('\\') || program.get(1..3) == Some(":/");
    program.trim().contains(' ') && !is_on_windows && !placeholder::is_placeholder(program)
}

/// Returns the case, if the text starts with a flag and has more words that are not part of its value.
fn joined(text: &str) -> Option<&'static str> {
    let mut words = text.split_whitespace();
    let first = words.next().filter(|_| !text.contains("{{"))?;
    let (flag, value) = first.split_once('=').unwrap_or((first, ""));
    // Such a value holds the flags of another program.
    let is_nested = value.starts_with(['-', '"', '\'']);
    (is_flag(flag) && !is_nested).then_some(())?;
    let is_long_flag =
        |word: &str| word.starts_with("--") && is_flag(word.split('=').next().unwrap_or_default());
    if words.clone().any(is_long_flag) {
        return Some("flags");
    }
    // `getopt` reads `-p 80` as the value ` 80`, which often works.
    (first == flag && flag.starts_with("--") && words.next().is_some()).then_some("value")
}

/// Matches `-v` and `--log.level`.
fn is_flag(word: &str) -> bool {
    let name = word.trim_start_matches('-');
    name.len() < word.len()
        && name.starts_with(|first: char| first.is_ascii_alphabetic())
        && name
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
}
