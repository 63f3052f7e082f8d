//! Finds components and their flags in a container's command, arguments or shell script.

use std::borrow::Cow;

use seaworthy_base::span::{SourceId, Span};
use seaworthy_base::value::path::base_name;
use seaworthy_base::value::{ImageReference, placeholder};
use seaworthy_yaml::Node;

use super::{Completeness, Component, Program, Setting, name};
use crate::Container;

/// One word of a command.
struct CommandWord<'t> {
    text: Cow<'t, str>,
    /// The item of the list that holds it.
    node: Node<'t>,
    /// The range in the item, if the item has several words.
    span: Option<Span>,
}

/// Returns the component that a container starts. The caller sets its source and object.
pub(super) fn of(container: Container<'_>) -> Option<Component<'_>> {
    if !may_start(container.node) {
        return None;
    }
    let words = words_of(container.node);
    let (program, first) =
        started(&words).or_else(|| Some((entrypoint_program(container.node)?, 0)))?;
    let words = words.get(first..).unwrap_or_default();
    let (mut settings, is_open) = flags(program, words);
    if program == Program::Etcd {
        settings.splice(0..0, variables(container.node));
    }
    Some(Component {
        program,
        form: Completeness::CommandLine,
        source: SourceId::default(),
        object: None,
        container: Some(container.name()),
        place: container.node,
        settings,
        is_open,
    })
}

/// Fast check whether the first word or the image might belong to a component.
fn may_start(container: Node<'_>) -> bool {
    let mut items = container.each_of(["command", "args"]).flat_map(Node::items);
    let Some(first) = items.next() else {
        return false;
    };
    let first = first.text();
    let first = base_name(&first);
    if SHELLS.contains(&first) {
        return items.any(|item| {
            let text = item.raw().as_bytes();
            memchr::memmem::find(text, b"kube").is_some()
                || memchr::memmem::find(text, b"etcd").is_some()
        });
    }
    Program::named(first).is_some()
        || WRAPPERS.contains(&first)
        || entrypoint_program(container).is_some()
}

const SHELLS: &[&str] = &["sh", "bash", "ash", "dash", "busybox"];

/// Programs that start another one, named in their own arguments.
const WRAPPERS: &[&str] = &[
    "hyperkube",
    "tini",
    "dumb-init",
    "go-runner",
    "kube-log-runner",
    "exec",
    "nice",
    "ionice",
];

/// Shell tokens that precede a command.
const SEPARATORS: &[&str] = &["&&", "||", ";", "|", "&", "then", "do", "else"];

fn words_of(container: Node<'_>) -> Vec<CommandWord<'_>> {
    let lists = ["command", "args"].into_iter();
    let items = lists
        .filter_map(|list| container.get(list))
        .flat_map(Node::items);
    let mut words: Vec<CommandWord<'_>> = Vec::new();
    let mut is_script = false;
    for item in items {
        let text = item.text();
        if is_script && text.contains([' ', '\n']) {
            words.extend(script_words(item, &text));
        } else {
            is_script |= words.is_empty() && SHELLS.contains(&base_name(&text));
            words.push(CommandWord {
                text,
                node: item,
                span: None,
            });
        }
    }
    words
}

/// Splits a shell script into unquoted words.
fn script_words<'t>(item: Node<'t>, text: &str) -> Vec<CommandWord<'t>> {
    let mut words = Vec::new();
    let mut cursor = 0;
    for piece in text.split_inclusive(char::is_whitespace) {
        let bare = piece.trim_end();
        if bare.is_empty() || bare == "\\" {
            continue;
        }
        let (bare, ends) = match bare.strip_suffix(';') {
            Some(bare) => (bare, true),
            None => (bare, piece.ends_with('\n')),
        };
        words.push(CommandWord {
            text: Cow::Owned(bare.replace(['"', '\''], "")),
            node: item,
            span: next_written(item, bare, &mut cursor),
        });
        if ends {
            words.push(CommandWord {
                text: Cow::Borrowed(";"),
                node: item,
                span: None,
            });
        }
    }
    words
}

/// The search distance to the next word in bytes, which covers indentation, escapes and line breaks.
const GAP: usize = 256;

/// Finds the next word in a scalar's source; `None` if it contains escapes.
fn next_written(item: Node<'_>, word: &str, cursor: &mut usize) -> Option<Span> {
    let raw = item.raw().as_bytes();
    let end = raw.len().min(*cursor + word.len() + GAP);
    let at = memchr::memmem::find(raw.get(*cursor..end)?, word.as_bytes())? + *cursor;
    *cursor = at + word.len();
    let start = item.span().start as usize;
    Some(Span::new(start + at, start + *cursor))
}

/// The program that the words start, and where its arguments begin.
fn started(words: &[CommandWord<'_>]) -> Option<(Program, usize)> {
    words.iter().enumerate().find_map(|(at, word)| {
        if word.text.contains('=') || !may_begin(words, at) {
            return None;
        }
        let name = base_name(&word.text);
        let before = at.checked_sub(1).and_then(|at| words.get(at));
        let is_part = before.is_some_and(|before| base_name(&before.text) == "hyperkube");
        let program = Program::named(name).or_else(|| short_name(name).filter(|_| is_part))?;
        Some((program, at + 1))
    })
}

/// Returns whether the word at this index can be a program name.
fn may_begin(words: &[CommandWord<'_>], at: usize) -> bool {
    let (Some(first), Some(before)) = (
        words.first(),
        at.checked_sub(1).and_then(|at| words.get(at)),
    ) else {
        return true;
    };
    let first = base_name(&first.text);
    let is_option = |word: &CommandWord<'_>| word.text.starts_with('-');
    SEPARATORS.contains(&&*before.text)
        || WRAPPERS.contains(&base_name(&before.text))
        || (WRAPPERS.contains(&first) && is_option(before))
        || (SHELLS.contains(&first) && words[1..at].iter().all(is_option))
}

/// Parses a subcommand of `hyperkube`.
fn short_name(name: &str) -> Option<Program> {
    match name {
        "apiserver" => Some(Program::ApiServer),
        "controller-manager" => Some(Program::ControllerManager),
        "scheduler" => Some(Program::Scheduler),
        "proxy" => Some(Program::KubeProxy),
        _ => None,
    }
}

/// Returns the component that is the image's entrypoint.
fn entrypoint_program(container: Node<'_>) -> Option<Program> {
    if container.get("command").is_some() {
        return None;
    }
    let image = container.get("image")?.text();
    let name = ImageReference::parse(&image)?.path.rsplit('/').next()?;
    let name = name.strip_suffix("-amd64").unwrap_or(name);
    Program::named(name).filter(|_| container.get("args").is_some())
}

/// Returns the flags up to the end of the command, and whether a placeholder might add more.
fn flags<'t>(program: Program, words: &[CommandWord<'t>]) -> (Vec<Setting<'t>>, bool) {
    let mut settings = Vec::new();
    let mut is_open = false;
    let end = words
        .iter()
        .position(|word| SEPARATORS.contains(&&*word.text))
        .unwrap_or(words.len());
    let mut rest = words[..end].iter().peekable();
    while let Some(word) = rest.next() {
        let Some(flag) = flag_of(program, &word.text) else {
            is_open |= word.text.starts_with('$') || placeholder::is_placeholder(&word.text);
            continue;
        };
        let (written, value, word) = match flag.split_once('=') {
            Some((name, value)) => (name, value.to_owned(), word),
            None => match rest.next_if(|next| !next.text.starts_with('-')) {
                Some(value) => (flag, value.text.clone().into_owned(), value),
                None => (flag, "true".to_owned(), word),
            },
        };
        settings.push(Setting {
            name: Cow::Owned(name::normalize_flag(written)),
            written: Cow::Owned(format!("--{written}")),
            value: Cow::Owned(value.trim_matches(['"', '\'']).to_owned()),
            node: word.node,
            span: word.span,
        });
    }
    (settings, is_open)
}

/// Strips the dashes from a flag. etcd accepts one or two.
fn flag_of(program: Program, word: &str) -> Option<&str> {
    let bare = word.strip_prefix("--").or_else(|| {
        let single = word.strip_prefix('-')?;
        (program == Program::Etcd).then_some(single)
    })?;
    (!bare.is_empty()).then_some(bare)
}

/// etcd also reads `--auto-tls` from `ETCD_AUTO_TLS`. Flags take precedence.
fn variables(container: Node<'_>) -> Vec<Setting<'_>> {
    let variables = container.items_at("env");
    let settings = variables.filter_map(|variable| {
        let written = variable.get("name")?.text();
        let name = written.strip_prefix("ETCD_")?.to_ascii_lowercase();
        let value = variable.get("value")?;
        Some(Setting {
            name: Cow::Owned(name.replace('_', "-")),
            written,
            value: value.text(),
            node: value,
            span: None,
        })
    });
    settings.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ContainerKind;
    use seaworthy_yaml::Tree;

    /// Name, value, and how it is written.
    type ParsedSetting = (String, String, String);

    /// Returns the component and settings of a container, and whether a placeholder might add more.
    fn configured(text: &str) -> Option<(Program, Vec<ParsedSetting>, bool)> {
        let tree = Tree::from_yaml(text);
        let node = tree.root()?;
        let component = of(Container {
            node,
            image: node.get("image"),
            kind: ContainerKind::Regular,
        })?;
        let settings = component.settings.iter().map(|setting| {
            let span = setting.span.unwrap_or_else(|| setting.node.span());
            let place = text.get(span.range()).unwrap_or_default();
            (
                setting.name.to_string(),
                setting.value.to_string(),
                place.to_owned(),
            )
        });
        Some((component.program, settings.collect(), component.is_open))
    }

    #[test]
    fn flags_of_every_form() {
        let text = "command: [/usr/local/bin/kube-apiserver]\nargs: [--a_b=c, --profiling, '--tls', x, '--y=\"z\"', $(MORE)]\n";
        let (program, settings, is_open) = configured(text).expect("it is one");
        assert_eq!((program, is_open), (Program::ApiServer, true));
        let pairs: Vec<_> = settings
            .iter()
            .map(|(name, value, _)| (name.as_str(), value.as_str()))
            .collect();
        assert_eq!(
            pairs,
            [
                ("a-b", "c"),
                ("profiling", "true"),
                ("tls", "x"),
                ("y", "z")
            ]
        );
    }

    #[test]
    fn flags_in_a_script_know_their_place() {
        let text = "command:\n- /bin/sh\n- -ec\n- |\n  export A=b\n  exec kubelet \\\n    --read-only-port=0 \\\n    --v=2\n  echo --never=1\n";
        let (program, settings, _) = configured(text).expect("it is one");
        assert_eq!(program, Program::Kubelet);
        let places: Vec<_> = settings.iter().map(|(.., place)| place.as_str()).collect();
        assert_eq!(places, ["--read-only-port=0", "--v=2"]);
    }

    #[test]
    fn what_starts_a_component() {
        for (text, expected) in [
            (
                "command: [hyperkube, apiserver, --v=2]",
                Some(Program::ApiServer),
            ),
            (
                "command: [/go-runner, --log-file=/x, kube-proxy, --v=2]",
                Some(Program::KubeProxy),
            ),
            (
                "image: registry.k8s.io/kube-scheduler:v1\nargs: [--v=2]",
                Some(Program::Scheduler),
            ),
            ("command: [kubectl, get, kubelet]", None),
            ("command: [etcdctl, snapshot]", None),
            ("args: [--service=default/kubelet]", None),
            ("command: [sh, -c, echo etcd]", None),
            ("image: registry.k8s.io/kube-scheduler:v1", None),
            ("command: []", None),
        ] {
            assert_eq!(
                configured(text).map(|(program, ..)| program),
                expected,
                "{text}"
            );
        }
    }
}
