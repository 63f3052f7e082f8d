//! Pods with too little time to shut down.

use seaworthy_base::value::ImageReference;
use seaworthy_engine::WorkloadContext;
use seaworthy_model::{Container, defaults};
use seaworthy_yaml::Node;

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let field = context.node.get("terminationGracePeriodSeconds");
    let grace = defaults::GRACE_PERIOD.or(field)?;
    let mut has_slow_hook = false;
    for container in context.pod.containers() {
        has_slow_hook |= hook(context, container, grace, field).is_some();
    }
    let object = context.object;
    let is_served = matches!(&*context.object.kind, "Deployment" | "StatefulSet");
    if let Some(field) = field.filter(|_| grace == 0 && is_served && !has_slow_hook) {
        if context.pod.containers().all(is_pause) {
            return None;
        }
        let message = format!("pods of {object} are killed without a grace period");
        context.report(field, message).case("zero");
    }
    Some(())
}

fn is_pause(container: Container) -> bool {
    let image = container.node.text_at("image");
    let image = image.as_deref().and_then(ImageReference::parse);
    image.is_some_and(|image| image.path.rsplit('/').next() == Some("pause"))
}

/// Reports a hook that sleeps for the whole grace period.
fn hook(
    context: &WorkloadContext,
    container: Container,
    grace: i64,
    field: Option<Node>,
) -> Option<()> {
    let hook = container.node.at("/lifecycle/preStop")?;
    let (node, seconds) = sleep_duration(hook)?;
    if seconds == 0 || seconds < grace {
        return None;
    }
    let message = format!(
        "`preStop` of container `{}` sleeps {seconds} seconds, but the grace period is {grace}",
        container.name()
    );
    let killed = |field| {
        let words = format!("killed after {grace} seconds");
        context.label(field, words)
    };
    context
        .report(node, message)
        .case("hook")
        .container(container)
        .labels(field.map(killed));
    Some(())
}

/// Returns the node and duration of the hook's sleep.
fn sleep_duration(hook: Node<'_>) -> Option<(Node<'_>, i64)> {
    if let Some(seconds) = hook.at("/sleep/seconds") {
        return Some((seconds, seconds.as_i64()?));
    }
    let words: Vec<Node<'_>> = hook.at("/exec/command")?.items().collect();
    match words.as_slice() {
        [program, time] if is_program(*program, &["sleep"]) => {
            Some((*time, seconds(&time.text())?))
        }
        [shell, flag, script] if is_program(*shell, &["sh", "bash", "ash"]) => {
            flag.text().ends_with('c').then_some(())?;
            Some((*script, slept_in_script(&script.text())?))
        }
        _ => None,
    }
}

fn is_program(word: Node, names: &[&str]) -> bool {
    let path = word.text();
    let name = path.rsplit('/').next().unwrap_or_default();
    names.contains(&name)
}

/// Returns a script's total sleep in seconds; `None` if the sleep is conditional.
fn slept_in_script(script: &str) -> Option<i64> {
    let mut words =
        script.split(|c: char| c.is_whitespace() || matches!(c, ';' | '&' | '|' | '(' | ')'));
    let mut total = 0_i64;
    while let Some(word) = words.next() {
        if matches!(word, "if" | "while" | "until" | "for" | "case" | "timeout") {
            return None;
        }
        if word == "sleep" {
            total = total.checked_add(seconds(words.next()?)?)?;
        }
    }
    (total > 0).then_some(total)
}

/// `15`, `15s`, `2m`.
fn seconds(time: &str) -> Option<i64> {
    let (number, unit) = match time.strip_suffix('m') {
        Some(number) => (number, 60),
        None => (time.strip_suffix('s').unwrap_or(time), 1),
    };
    number.parse::<i64>().ok()?.checked_mul(unit)
}
