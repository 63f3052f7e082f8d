//! Dependency cycles between platform components.

use seaworthy_base::finding::{Confidence, Label, Severity};
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::graph::{Dependency, DependencyCycle, Need, Step, StepKind};
use seaworthy_model::{Object, ObjectSet};

use crate::registry::labels;

/// Maximum number of labels, to bound the output on hostile input.
const MAX_LABELS: usize = 256;

pub(crate) fn check(context: &SetContext) {
    let cycles = context.graph().bootstrap_cycles();
    for circle in cycles.iter().filter(|circle| is_reported_here(circle)) {
        check_cycle(context, circle);
    }
}

/// `gitops-dependency-broken` reports pure `dependsOn` cycles.
fn is_reported_here(circle: &DependencyCycle) -> bool {
    let mut needs = circle.dependencies.iter().map(|one| one.need);
    needs.any(|need| need != Need::Order)
}

fn check_cycle<'t>(context: &SetContext<'_, 't>, circle: &DependencyCycle<'t>) -> Option<()> {
    let all = &circle.dependencies;
    let first = all.first()?;
    let start = first.steps.first()?;
    let mut labels = Vec::new();
    for (nth, dependency) in all.iter().enumerate() {
        let steps = dependency.steps.iter().skip(usize::from(nth == 0));
        labels.extend(steps.map(|step| label(context, dependency, step)));
    }
    let title = |index: usize| labels::title(&context.objects[index]);
    if all.len() == 1 {
        // If an object depends directly on itself, the path ends at its name.
        let end = context.name_of(first.to);
        let words = format!("resolves to {}", title(first.to));
        labels.push(label_in(context, end.object, end.node, words));
    }
    labels.truncate(MAX_LABELS);

    let is_soft = all.iter().any(|one| one.need == Need::Name);
    let confidence = all.iter().map(|one| one.confidence).min();
    let message = match all.len() {
        1 => format!("{} depends on itself", title(first.from)),
        count => format!(
            "{} is in a dependency cycle of {count} objects",
            title(first.from)
        ),
    };
    context
        .report((start.end.object, mark(first, start)), message)
        .help(help(context, first))
        .confidence(confidence.unwrap_or(Confidence::Likely))
        .severity(severity(context, all, is_soft))
        .path(labels);
    Some(())
}

/// Lowers the severity of cycles that might resolve. A pod might start without a host, admission blocks only new pods,
/// the first Secret can be created manually, and images might be cached.
fn severity(set: &ObjectSet, all: &[Dependency], is_soft: bool) -> Option<Severity> {
    let has = |need| all.iter().any(|one| one.need == need);
    let is_cached = |object: &Object| object.kind == "ImageCacheConfig";
    if has(Need::Image) && set.objects.iter().any(is_cached) {
        return Some(Severity::Info);
    }
    let of_admission = all.iter().filter(|one| one.need == Need::Admission);
    let is_mixed = (1..all.len()).contains(&of_admission.count());
    let runs = all.iter().any(|one| set.workload(one.from).is_some());
    let is_release = all.iter().any(|one| one.need == Need::Source);
    (is_soft || is_mixed || !(runs || is_release)).then_some(Severity::Warning)
}

fn mark<'t>(dependency: &Dependency<'t>, step: &Step<'t>) -> Anchor<'static, 't> {
    let node = step.end.node;
    if dependency.need != Need::Image || step.says != StepKind::Need {
        return Anchor::Value(node);
    }
    Anchor::image_host(node, &node.text())
}

fn label<'t>(set: &ObjectSet<'t>, dependency: &Dependency<'t>, step: &Step<'t>) -> Label {
    let end = step.end;
    let object = labels::title(&set.objects[end.object]);
    let words = match step.says {
        StepKind::Need => describe(set, dependency),
        StepKind::Class => format!(
            "class provided by {}",
            labels::title(&set.objects[dependency.to])
        ),
        StepKind::Way(via) => labels::describe(via, &object),
    };
    label_in(set, end.object, mark(dependency, step), words)
}

/// Describes a dependency for a label.
fn describe(set: &ObjectSet, dependency: &Dependency) -> String {
    let from = labels::title(&set.objects[dependency.from]);
    let to = labels::title(&set.objects[dependency.to]);
    match dependency.need {
        Need::Image => format!("{from} is pulled from {to}"),
        Need::Source | Need::Reads => format!("{from} is read from {to}"),
        Need::Secret => format!("{from} needs a Secret from {to}"),
        Need::Store => format!("{from} syncs from {to}"),
        Need::Certificate => format!("{from} needs a certificate from {to}"),
        Need::Server => format!("{from} reads from {to}"),
        Need::Admission => format!("{from} needs admission by {to}"),
        Need::Name => format!("{from} connects to {to}"),
        Need::Order => format!("{from} is applied after {to}"),
        Need::Storage => format!("{from} needs a volume from {to}"),
        Need::Operator => format!("{from} is managed by {to}"),
    }
}

/// Suggests how to remove the cheapest dependency.
fn help(set: &ObjectSet, cheapest: &Dependency) -> String {
    let from = labels::title(&set.objects[cheapest.from]);
    let to = labels::title(&set.objects[cheapest.to]);
    let way = match cheapest.need {
        Need::Image => format!("pull the image of {from} from an external registry"),
        Need::Source | Need::Reads => {
            format!("read {from} from an external source")
        }
        Need::Secret => format!("supply the Secret of {from} without {to}"),
        Need::Store => format!("sync {from} from an external store"),
        Need::Certificate => format!("give {from} an externally issued certificate"),
        Need::Server => format!("point {from} to an external server"),
        Need::Admission => {
            format!("exclude the namespace of {from} in the webhook's `namespaceSelector`")
        }
        Need::Name => format!("configure {from} to start without {to}"),
        Need::Order => format!("apply {from} without waiting for {to}"),
        Need::Storage => format!("use another StorageClass for {from}"),
        Need::Operator => format!("run {from} without {to}"),
    };
    format!("break the cycle: {way}")
}
