//! Commands that call `sudo`.

use seaworthy_base::value::path::base_name;
use seaworthy_engine::ContainerContext;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ContainerContext) {
    let container = context.container;
    for command in commands(container.node) {
        if let Some(word) = calling(&command) {
            context.report(word, format!("{container} calls `sudo`"));
        }
    }
}

/// Returns the words of the container's command, hooks and probes.
fn commands(container: Node<'_>) -> Vec<Vec<Node<'_>>> {
    let main =
        ["command", "args"].map(|list| container.get(list).map(command_words).unwrap_or_default());
    let places = [
        "/lifecycle/postStart",
        "/lifecycle/preStop",
        "/livenessProbe",
        "/readinessProbe",
        "/startupProbe",
    ];
    let hooks = places
        .into_iter()
        .filter_map(|place| container.at(place)?.at("/exec/command"));
    std::iter::once(main.concat())
        .chain(hooks.map(command_words))
        .collect()
}

fn command_words(command: Node<'_>) -> Vec<Node<'_>> {
    command.items().collect()
}

/// Returns the word that calls `sudo`: the first word or a shell script.
fn calling<'t>(command: &[Node<'t>]) -> Option<Node<'t>> {
    let is_before = |word: &&Node| {
        let word = word.text();
        STARTERS.contains(&base_name(&word)) || word == "--"
    };
    let command = &command[command.iter().take_while(is_before).count()..];
    let first = *command.first()?;
    let program = first.text();
    // A whole command line in one word does not run, but shows the intent.
    if program.split_whitespace().next().is_some_and(is_sudo) {
        return Some(first);
    }
    if !matches!(
        base_name(&program),
        "sh" | "bash" | "ash" | "dash" | "zsh" | "ksh"
    ) {
        return None;
    }
    // `-c`, `-ec`, `-exc`: the script is the next word.
    let is_script_flag = |word: &Node| {
        let word = word.text();
        word.starts_with('-') && !word.starts_with("--") && word.ends_with('c')
    };
    let flag = command.iter().position(is_script_flag)?;
    let script = *command.get(flag + 1)?;
    script_calls(&script.text()).then_some(script)
}

fn is_sudo(word: &str) -> bool {
    matches!(word, "sudo" | "/usr/bin/sudo" | "/bin/sudo")
}

/// Wrappers that run their arguments.
const STARTERS: &[&str] = &["catatonit", "dumb-init", "env", "nohup", "tini"];

/// Words after which a shell expects a command.
const BEFORE_COMMANDS: &[&str] = &[
    "then", "do", "else", "if", "while", "until", "!", "exec", "time", "{",
];

/// Whether a script has `sudo` in command position. Here-document lines also count as commands.
fn script_calls(script: &str) -> bool {
    let script = script.replace("\\\n", " ");
    let lines = script
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'));
    let commands = lines.flat_map(|line| line.split([';', '|', '&', '(', '`']));
    commands.into_iter().any(|command| {
        let mut words = command.split_whitespace();
        let is_before = |word: &str| BEFORE_COMMANDS.contains(&word) || STARTERS.contains(&word);
        let word = words.find(|word| !is_before(word) && !is_assignment(word));
        word.is_some_and(is_sudo)
    })
}

/// `NAME=value` in front of a command.
fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| {
        !name.is_empty()
            && name
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    })
}
