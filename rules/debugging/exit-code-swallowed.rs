//! Containers that hide the failure of their command.

use seaworthy_engine::ContainerContext;

use super::command::{self, CommandLine, commands};

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let Some(CommandLine::Script(script)) = CommandLine::from_container(context.node) else {
        return None;
    };
    let text = script.text();
    let commands = commands(&text);
    let &(last, _) = commands.last()?;
    let name = context.name();
    let (case, message) = if context.workload.is_long_running() {
        let before = &commands[..commands.len() - 1];
        let daemon = before.iter().find_map(|command| daemon(command))?;
        if !is_endless(&commands) {
            return None;
        }
        let message = format!("container `{name}` keeps running `{last}` if `{daemon}` fails");
        ("kept-alive", message)
    } else {
        let [.., (run, "||"), ("true" | ":" | "exit 0", "")] = commands.as_slice() else {
            return None;
        };
        let is_one = commands
            .iter()
            .all(|(_, next)| !matches!(*next, ";" | "\n" | "&"));
        let program = run
            .split_whitespace()
            .next()
            .map(command::name)
            .unwrap_or_default();
        if !is_one || MAY_FAIL.contains(&program) {
            return None;
        }
        let message = format!("container `{name}` reports success even if `{program}` fails");
        ("ignored", message)
    };
    context.report(script, message).case(case).likely();
    Some(())
}

/// Programs that fail when there is nothing to do.
const MAY_FAIL: &[&str] = &[
    "[", "chmod", "chown", "createdb", "cp", "echo", "grep", "kill", "kubectl", "ln", "mkdir",
    "mv", "pkill", "rm", "rmdir", "test",
];

/// Returns the program or service that a command starts in the background.
fn daemon<'s>((command, next): &(&'s str, &str)) -> Option<&'s str> {
    let mut words = command.split_whitespace();
    let program = words.next()?;
    let rest: Vec<&str> = words.collect();
    let name = command::name(program);
    let has_start_at = |index: usize| rest.get(index) == Some(&"start");
    let is_control_script = program == "systemctl"
        || program.starts_with("/etc/init.d/")
        || matches!(name, "apachectl" | "catalina.sh");
    let is_start_script = matches!(name, "startup.sh" | "start-all.sh" | "start-dfs.sh");
    let is_service = program == "service" && has_start_at(1)
        || is_control_script && has_start_at(0)
        || is_start_script;
    let is_background = *next == "&" && (!SMALL.contains(&command::name(program)));
    match program {
        _ if is_service => Some(command),
        _ if !is_background => None,
        "nohup" => rest.first().copied(),
        _ => Some(program),
    }
}

/// Background helpers that are not the container's main process.
const SMALL: &[&str] = &[
    "(", "{", "do", "sleep", "tail", "then", "while", "for", "until", "wait",
];

/// Whether the script ends in an endless wait.
fn is_endless(commands: &[(&str, &str)]) -> bool {
    let is_sleep = |command: &str| {
        let mut words = command.split_whitespace();
        match words.next().map(command::name) {
            Some("sleep") => words
                .next()
                .is_some_and(|time| time == "infinity" || time == "inf"),
            Some("tail") => command.ends_with("/dev/null"),
            _ => false,
        }
    };
    let plain = |command: &str| {
        command
            .strip_prefix("exec ")
            .unwrap_or(command)
            .trim()
            .to_owned()
    };
    match commands {
        [.., (last, _)] if is_sleep(&plain(last)) => true,
        [.., ("while true" | "while :", _), (sleep, _), ("done", _)] => {
            sleep.starts_with("do sleep")
        }
        _ => false,
    }
}
