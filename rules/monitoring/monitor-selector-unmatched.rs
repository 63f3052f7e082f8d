//! Monitors that select nothing.

use seaworthy_base::finding::{Confidence, ObjectName};
use seaworthy_base::value::near;
use seaworthy_engine::{Anchor, SetContext, label_at_name};
use seaworthy_model::graph::MissingReason;
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;

use super::monitors::{Monitor, ScrapeKind, Targets, with_targets};

/// Components whose Services the Prometheus operator or the installer creates.
const COMPONENTS: &[&str] = &[
    "apiserver",
    "kubelet",
    "scheduler",
    "controller-manager",
    "etcd",
    "kube-proxy",
    "coredns",
    "kube-dns",
    "cadvisor",
];

pub(crate) fn check(context: &SetContext) {
    let Some((monitors, targets)) = with_targets(context) else {
        return;
    };
    for monitor in &monitors {
        let name = &monitor.object.name;
        let is_external = context
            .params
            .strings("external")
            .any(|external| external == name);
        if monitor.takes_all() {
            let what = monitor.scraped.describe();
            let object = &context.objects[monitor.index];
            let message = format!("{object} selects every {what} in its namespace");
            let mark = Anchor::Key(monitor.node);
            context
                .report((monitor.index, mark), message)
                .case("everything");
            continue;
        }
        if is_external
            || context.graph().is_patched_at(monitor.index)
            || is_of_component(monitor)
            || !targets.selected(monitor).is_empty()
        {
            continue;
        }
        evaluate(context, monitor, &targets);
    }
}

fn evaluate<'t>(
    context: &SetContext<'_, 't>,
    monitor: &Monitor<'_, 't>,
    targets: &Targets<'_, 't>,
) {
    let first = targets.population(monitor).next();
    let what = monitor.scraped.describe();
    let object = &context.objects[monitor.index];
    let message = format!("{object} selects no {what}, so nothing is scraped");
    let violation = |confidence| {
        context
            .report((monitor.index, Anchor::Key(monitor.node)), message.clone())
            .confidence(confidence)
    };
    if let Some((index, label, other)) = nearly_selected(monitor, targets) {
        let text = format!("did you mean `{}`?", other.text());
        violation(Confidence::Certain)
            .case("near-miss")
            .label((index, other), text)
            .help(format!(
                "select the existing label: `{label}: {}`",
                other.text()
            ));
        return;
    }
    let namespace = context.objects[monitor.index].namespace.as_deref();
    if context.graph().proof_of_absence(namespace, first) == MissingReason::Unknown {
        violation(Confidence::Possible).case("possible");
        return;
    }
    let text = format!("this {what} does not match");
    let label = first.map(|witness| label_at_name(context, witness, text));
    violation(if context.graph().is_complete() {
        Confidence::Certain
    } else {
        Confidence::Likely
    })
    .case("unmatched")
    .absent(elsewhere(context, monitor))
    .labels(label);
}

/// Returns the Service to look for in other sets. It usually has the monitor's name.
fn elsewhere(set: &ObjectSet, monitor: &Monitor) -> Option<ObjectName> {
    let Object {
        name, namespace, ..
    } = monitor.object;
    let namespace = namespace.as_deref();
    let mut here = set.graph().named(("", "Service"), namespace, name);
    let is_meant = matches!(monitor.scraped, ScrapeKind::Services) && here.next().is_none();
    is_meant.then(|| ObjectName {
        api_version: "v1".to_owned(),
        kind: "Service".to_owned(),
        namespace: namespace.unwrap_or_default().to_owned(),
        name: name.to_string(),
    })
}

/// Finds a target that matches except for a one-letter difference in one label.
fn nearly_selected<'t>(
    monitor: &Monitor<'_, 't>,
    targets: &Targets<'_, 't>,
) -> Option<(usize, String, Node<'t>)> {
    targets.population(monitor).find_map(|index| {
        let labels = targets.labels(monitor.scraped, index)?;
        let mut wrong = monitor
            .selector
            .equalities()
            .filter(|(key, value)| labels.get(key).is_none_or(|own| own.text() != *value));
        let (key, value) = wrong.next()?;
        let own = labels
            .get(key)
            .filter(|own| near::is_typo(value, &own.text()))?;
        wrong.next().is_none().then(|| (index, key.to_owned(), own))
    })
}

fn is_of_component(monitor: &Monitor) -> bool {
    let is_one = |text: &str| COMPONENTS.iter().any(|component| text.contains(component));
    let selector = monitor
        .selector
        .equalities()
        .any(|(_, value)| is_one(value));
    selector
        || is_one(&monitor.object.name)
        || monitor.object.namespace.as_deref() == Some("kube-system")
}
