//! Probes that start a large program every few seconds.

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_model::defaults;
use seaworthy_yaml::Node;

use super::command::{self, CommandLine};
use crate::reliability::probe::PROBES;

/// Programs that are slow to start: virtual machines, interpreters and tools that use them.
const HEAVY: &[&str] = &[
    "ceph",
    "cqlsh",
    "java",
    "kafka-broker-api-versions",
    "kafka-topics",
    "kubectl",
    "mongo",
    "mongosh",
    "node",
    "nodetool",
    "php",
    "python",
    "rabbitmq-diagnostics",
    "rabbitmqctl",
    "ruby",
    "vault",
];

pub(crate) fn check(context: &ContainerContext) {
    for probe in context.node.each_of(PROBES) {
        evaluate(context, probe);
    }
}

fn evaluate<'t>(context: &ContainerContext<'_, 't>, probe: Node<'t>) -> Option<()> {
    let words = probe.at("/exec/command")?;
    let command = CommandLine::of(words.items().collect())?;
    let (period, timeout) = (defaults::PERIOD.of(probe)?, defaults::TIMEOUT.of(probe)?);
    let kind = probe.key_text().unwrap_or_default();
    let name = context.name();
    let violation = |case: &str, mark, message| context.report(mark, message).case(case).likely();
    let seconds = |number| {
        if number == 1 {
            "second".to_owned()
        } else {
            format!("{number} seconds")
        }
    };
    let program = large_program(&command);
    if let Some(program) = program.filter(|_| timeout < 5 || period < 10) {
        let message = format!(
            "container `{name}` probes with `{program}` every {period}s, timeout {timeout}s"
        );
        violation("heavy", Anchor::Key(probe), message);
        return Some(());
    }
    if is_local_request(&command) {
        let message =
            format!("`{kind}` of container `{name}` runs a command instead of using `httpGet`");
        violation("local-request", Anchor::Key(probe), message);
        return Some(());
    }
    let field = probe.get("periodSeconds").filter(|_| period < 5)?;
    let message = format!(
        "`{kind}` of container `{name}` runs a command every {}",
        seconds(period)
    );
    violation("frequent", Anchor::Value(field), message);
    Some(())
}

/// The large program that the command begins with.
fn large_program(command: &CommandLine) -> Option<String> {
    let first = match command {
        CommandLine::Program(words) => words.first()?.text().into_owned(),
        CommandLine::Script(script) => {
            let text = script.text();
            let commands = command::commands(&text);
            let words = commands.first()?.0.split_whitespace();
            let mut words = words.skip_while(|word| {
                matches!(*word, "exec" | "timeout") || word.parse::<u32>().is_ok()
            });
            words.next()?.to_owned()
        }
    };
    let name = command::name(&first);
    let stem = name.strip_suffix(".sh").unwrap_or(name);
    // `python3.11`, `php8`.
    let stem = stem.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
    HEAVY.contains(&stem).then(|| name.to_owned())
}

/// Options that a kubelet probe cannot replace: credentials, certificates, a body or response filtering.
const SPECIAL: &[&str] = &[
    "$",
    "|",
    "&",
    ";",
    "<",
    "`",
    "(",
    " -u",
    "--user",
    " -H",
    "--header",
    "--cacert",
    "--cert",
    " -E",
    " -d",
    "--data",
    " -X",
    "--request",
    "--unix-socket",
    "--post",
    "--resolve",
    " -o ",
    "-O /",
    "grep",
];

/// Whether the command only sends a request to the container itself.
fn is_local_request(command: &CommandLine) -> bool {
    let text = match command {
        CommandLine::Program(words) => {
            let words: Vec<_> = words.iter().map(|word| word.text()).collect();
            words.join(" ")
        }
        CommandLine::Script(script) => script.text().into_owned(),
    };
    // Ignore discarded output and error handling.
    let text = text.replace("-o /dev/null", "").replace("-O /dev/null", "");
    let text = text.trim().trim_end_matches("|| exit 1").trim();
    let program = text.split_whitespace().next().map(command::name);
    let is_request = matches!(program, Some("curl" | "wget"))
        && ["://localhost", "://127.0.0.1", " localhost", " 127.0.0.1"]
            .iter()
            .any(|place| text.contains(place));
    is_request && !SPECIAL.iter().any(|special| text.contains(special))
}
