//! Monitoring without an external heartbeat.

use seaworthy_base::value::duration;
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder};
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

use super::alerting::{Alerting, AlertingSource, configurations};
use super::in_cluster::RoutedHosts;

/// Lowercase parts of the names of alerts that always fire.
const ALWAYS: &[&str] = &["alwaysfir", "deadman", "heartbeat", "snitch", "watchdog"];

/// Words that identify a heartbeat job.
const HEARTBEATS: &[&str] = &[
    "hc-ping.com",
    "healthchecks",
    "deadmanssnitch",
    "nosnch.in",
    "uptime",
];

/// Maximum heartbeat interval, in seconds.
const LONGEST_REPEAT: f64 = 15.0 * 60.0;

pub(crate) fn check(context: &SetContext) {
    let configurations = configurations(context);
    let configured = configurations.iter().filter(|one| !one.active().is_empty());
    let configured: Vec<_> = configured.collect();
    if configured.is_empty() || is_watched_otherwise(context) {
        return;
    }
    let inside = RoutedHosts::of(context);
    let mut found = Vec::new();
    for one in &configured {
        match evaluate(context, one, &inside) {
            SwitchState::Good => return,
            SwitchState::Unrouted => {}
            SwitchState::Bad(case, mark, message) => found.push((*one, case, mark, message)),
        }
    }
    if let Some((one, case, mark, message)) = found.into_iter().next() {
        violation(context, one, mark, message).case(case);
        return;
    }
    // A team's resource matches only alerts from its own namespace.
    if let Some(one) = configured
        .into_iter()
        .find(|one| one.origin != AlertingSource::Part)
    {
        let object = &context.objects[one.object];
        violation(
            context,
            one,
            one.route.mark,
            format!("{object} has no route for the heartbeat alert"),
        )
        .case("unrouted")
        .likely();
    }
}

/// Whether an external system would notice a monitoring outage.
pub(super) fn is_watched(set: &ObjectSet) -> bool {
    if is_watched_otherwise(set) {
        return true;
    }
    let inside = RoutedHosts::of(set);
    let all = configurations(set);
    let mut verdicts = all.iter().map(|one| evaluate(set, one, &inside));
    verdicts.any(|verdict| matches!(verdict, SwitchState::Good))
}

enum SwitchState<'t> {
    Good,
    Unrouted,
    /// The case, the place and the message.
    Bad(&'static str, Anchor<'static, 't>, String),
}

fn evaluate<'t>(
    set: &ObjectSet<'t>,
    one: &Alerting<'t>,
    inside: &RoutedHosts<'_, 't>,
) -> SwitchState<'t> {
    let is_always = |value: &str| {
        let name = value.to_ascii_lowercase().replace(['-', '_'], "");
        ALWAYS.iter().any(|part| name.contains(part))
    };
    let Some(selected) = one.route.selecting("alertname", &is_always) else {
        return SwitchState::Unrouted;
    };
    let receiver = selected.receiver.unwrap_or_default();
    if !one.is_active(receiver) {
        let message =
            format!("the heartbeat alert goes to receiver `{receiver}`, which has no integration");
        return SwitchState::Bad("dropped", selected.route.mark, message);
    }
    let namespace = set.objects[one.object].namespace.as_deref();
    let channels: Vec<_> = one
        .receivers
        .iter()
        .filter(|own| own.name == receiver)
        .flat_map(|own| &own.channels)
        .collect();
    let ends_here = |target: &Option<(Anchor<'static, 't>, String)>| {
        target
            .as_ref()
            .is_some_and(|(_, target)| inside.ends_at(target, namespace))
    };
    if !channels.is_empty() && channels.iter().all(|channel| ends_here(&channel.target)) {
        let place = channels.iter().find_map(|channel| channel.target.as_ref());
        let mark = place.map_or(selected.route.mark, |(mark, _)| *mark);
        return SwitchState::Bad(
            "in-cluster",
            mark,
            format!("the heartbeat alert goes to receiver `{receiver}` in the same cluster"),
        );
    }
    if let Some((mark, text)) = selected.repeat
        && duration::prometheus_seconds(text).is_some_and(|repeat| repeat > LONGEST_REPEAT)
    {
        let message =
            format!("the heartbeat alert reaches receiver `{receiver}` only every `{text}`");
        return SwitchState::Bad("rare", *mark, message);
    }
    SwitchState::Good
}

fn violation<'c, 't>(
    context: &'c SetContext<'_, 't>,
    one: &Alerting<'t>,
    mark: Anchor<'static, 't>,
    message: impl Into<String>,
) -> ViolationBuilder<'c> {
    let is_default = one.origin == AlertingSource::Chart && !context.cluster.complete;
    context
        .report((one.object, mark), message)
        .info_if(is_default)
}

/// Whether metrics go to an external system or a job sends a heartbeat.
fn is_watched_otherwise(set: &ObjectSet) -> bool {
    let writes_out = set.objects.iter().any(|object| {
        let writes = object.root.items_at("/spec/remoteWrite");
        let mut urls = writes.filter_map(|write| write.text_at("url"));
        object.group() == "monitoring.coreos.com" && urls.any(|url| !url.contains(".svc"))
    });
    let says_so = |text: &str| HEARTBEATS.iter().any(|word| text.contains(word));
    writes_out
        || set.workloads().any(|workload| {
            workload.pod.containers().any(|container| {
                let lists = container.node.each_of(["command", "args"]);
                let mut words = lists.flat_map(Node::items).map(Node::text);
                words.any(|word| says_so(&word))
            })
        })
}
