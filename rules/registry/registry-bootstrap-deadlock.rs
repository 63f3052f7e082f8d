//! Registries that serve their own image or that of a dependency.

use seaworthy_engine::{SetContext, ViolationBuilder, label_in};

use super::node_config::NodeConfig;
use super::registries::{Pull, Registries};
use super::registry_in_cluster::{host_mark, host_of};
use super::{closure, labels};

/// Maximum number of additional workloads to label.
const MAX_LABELS: usize = 4;

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let registries = Registries::of(context)?;
    let mut cycles: Vec<Vec<(Pull<'_>, closure::RegistryNeed)>> = Vec::new();
    cycles.resize_with(registries.all.len(), Vec::new);
    for pull in registries.pulls() {
        if let Some(need) = closure::need(&registries, &pull) {
            cycles[pull.registry].push((pull, need));
        }
    }
    let is_preloaded = NodeConfig::of(context).has_preloaded_images;
    for circle in cycles {
        if let Some(violation) = check_registry(context, &registries, circle) {
            violation.info_if(is_preloaded);
        }
    }
    Some(())
}

/// Reports the first image that closes a registry's cycle.
fn check_registry<'c, 't>(
    context: &'c SetContext<'_, 't>,
    registries: &Registries<'_, 't>,
    circle: Vec<(Pull<'t>, closure::RegistryNeed)>,
) -> Option<ViolationBuilder<'c>> {
    let set = registries.graph.set;
    let mut circle = circle.into_iter();
    let (pull, need) = circle.next()?;
    let host = host_of(&pull);
    let message = format!(
        "{} must run before `{host}` can serve it",
        need.subject_text
    );
    let mut labels = labels::pull_labels(registries, &pull);
    labels.extend(need.because);
    let hops = labels.len();
    labels.extend(circle.take(MAX_LABELS).map(|(other, need)| {
        let mark = host_mark(&other);
        label_in(
            set,
            other.image.object,
            mark,
            format!("also blocks {}", need.subject_text),
        )
    }));
    Some(
        context
            .report((pull.image.object, host_mark(&pull)), message)
            .container(pull.image.container.as_deref())
            .labels(labels)
            .hops(hops)
            .confidence(
                need.confidence.min(
                    registries.all[pull.registry].addresses[pull.address]
                        .1
                        .confidence,
                ),
            ),
    )
}
