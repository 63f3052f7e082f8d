//! Alerts that are not delivered.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

use super::alerting::{Alerting, AlertingSource, configurations};
use super::releases::releases;

pub(crate) fn check(context: &SetContext) {
    let configurations = configurations(context);
    let has_active_receiver = configurations.iter().any(|one| !one.active().is_empty());
    if has_active_receiver {
        for one in configurations.iter() {
            without_critical(context, one);
        }
        return;
    }
    // A team's partial configuration might rely on a main file outside the set.
    let whole = configurations.iter().filter(|one| {
        one.origin != AlertingSource::Part || one.receivers.iter().all(|own| own.name != "null")
    });
    for one in whole {
        let names = one.route.receivers();
        if names.iter().any(|name| one.is_active(name)) {
            continue;
        }
        let is_default = one.origin == AlertingSource::Chart && !context.cluster.complete;
        let severity = if sends_elsewhere(context) {
            Some(Severity::Info)
        } else {
            (is_default || selects_more_routes(context)).then_some(Severity::Warning)
        };
        let name = one.route.receiver.as_deref().unwrap_or_default();
        let message =
            format!("alerts are discarded: `{name}` and all other receivers have no integration");
        context
            .report((one.object, one.route.mark), message)
            .case(if is_default {
                "chart-default"
            } else {
                "nobody"
            })
            .severity(severity);
    }
    if configurations.is_empty() {
        untouched(context);
    }
}

/// Reports undelivered critical alerts if other alerts are delivered.
fn without_critical(context: &SetContext, one: &Alerting) -> Option<()> {
    if one.origin == AlertingSource::Part || one.active().is_empty() {
        return None;
    }
    let (route, receiver) = one.route.critical_route();
    let receiver = receiver.filter(|name| !one.is_active(name))?;
    // A configuration that routes by team handles critical alerts in those routes.
    let mut critical = one
        .route
        .selecting("severity", &|value| value.contains("critical"))
        .into_iter();
    if critical.any(|found| found.receiver.is_some_and(|name| one.is_active(name))) {
        return None;
    }
    if route
        .receivers_of_any_severity()
        .any(|name| one.is_active(name))
    {
        return None;
    }
    let message = format!("critical alerts go to receiver `{receiver}`, which has no integration");
    context
        .report((one.object, route.mark), message)
        .case("critical")
        .severity(Severity::Warning)
        .likely();
    Some(())
}

/// Whether Prometheus also uses an Alertmanager outside the set.
fn sends_elsewhere(set: &ObjectSet) -> bool {
    let mut all = set
        .objects
        .iter()
        .filter(|object| object.is("monitoring.coreos.com", "Prometheus"));
    all.any(|object| {
        object
            .root
            .at("/spec/additionalAlertManagerConfigs")
            .is_some()
    })
}

/// Whether an Alertmanager adds the AlertmanagerConfigs with certain labels, which can be anywhere in the cluster.
fn selects_more_routes(set: &ObjectSet) -> bool {
    let mut all = set
        .graph()
        .of_kind(("monitoring.coreos.com", "Alertmanager"), None);
    all.any(|(_, object)| object.root.is_filled("/spec/alertmanagerConfigSelector"))
}

/// Reports kube-prometheus-stack releases that keep the default `null` receiver.
fn untouched(context: &SetContext) {
    let elsewhere = [
        "configSecret",
        "alertmanagerConfiguration",
        "alertmanagerConfigSelector",
    ];
    let is_untouched = |values: Node| {
        values.get("alertmanager").is_none_or(|own| {
            let is_enabled = own.get("enabled").is_none() || own.is_true("enabled");
            let spec = own.get("alertmanagerSpec");
            is_enabled
                && !own.has_any(&["config", "stringConfig", "tplConfig"])
                && !spec.is_some_and(|spec| {
                    spec.has_any(&elsewhere) || spec.is_true("useExistingSecret")
                })
        })
    };
    let found =
        releases(context).filter(|release| !release.has_more && is_untouched(release.values));
    for release in found.filter(|release| !context.graph().is_patched_at(release.object)) {
        let parent = release.values.get("alertmanager").unwrap_or(release.values);
        let mark = Anchor::missing(parent, "config");
        let object = &context.objects[release.object];
        let message = format!("{object} sends all alerts to the default `null` receiver");
        context
            .report((release.object, mark), message)
            .case("chart-default")
            .severity(Severity::Warning)
            .likely();
    }
}
