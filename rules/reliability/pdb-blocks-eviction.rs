//! Disruption budgets that block all evictions.
//!
//! The calculation follows `getExpectedPodCount` in `k8s.io/kubernetes/pkg/controller/disruption`: it sums the pods of
//! all selected workloads and rounds percentages up.

use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_base::value::share;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use super::scale::{Scale, scale};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let (most, least) = (spec.get("maxUnavailable"), spec.get("minAvailable"));
    match (most, least) {
        (Some(most), None) => check_zero_unavailable(context, most),
        (None, Some(least)) => {
            all_must_stay(context, least).or_else(|| too_many_must_stay(context, least))
        }
        // `pdb-threshold-missing` reports having both fields, but either might still block on its own.
        (Some(most), Some(least)) => {
            check_zero_unavailable(context, most).or_else(|| all_must_stay(context, least))
        }
        (None, None) => None,
    };
    Some(())
}

/// Reports `maxUnavailable: 0`. Any higher percentage allows one eviction.
fn check_zero_unavailable<'c>(
    context: &'c ObjectContext,
    most: Node,
) -> Option<ViolationBuilder<'c>> {
    // The server rejects `"0"`, but the intent is the same.
    let is_nothing = |text: &str| text == "0" || share::percent(text) == Some(0);
    let is_none = most.as_i64() == Some(0) || most.as_str().is_some_and(|text| is_nothing(&text));
    let object = context.object;
    is_none.then(|| {
        let message = format!("{object} allows no evictions, which blocks node drains");
        context.report(most, message).case("zero-unavailable")
    })
}

/// `minAvailable: 100%`.
fn all_must_stay<'c>(context: &'c ObjectContext, least: Node) -> Option<ViolationBuilder<'c>> {
    let share = share::percent(&least.as_str()?)?;
    let object = context.object;
    (share >= 100).then(|| {
        let message = format!("{object} requires all pods, which blocks node drains");
        context.report(least, message).case("all-available")
    })
}

/// Reports a `minAvailable` that is at least the replica count.
fn too_many_must_stay<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    least: Node<'t>,
) -> Option<ViolationBuilder<'c>> {
    let (set, index) = (context.set, context.index);
    let mut pods = 0_i64;
    let mut selected: Vec<(Workload<'_, 't>, Scale<'t>)> = Vec::new();
    for (workload, _) in set.graph().budgeted(index) {
        if workload.is_long_running() {
            let mut scale = scale(set, workload)?;
            // A workload that scales from zero starts with one pod.
            scale.least = scale.least.max(i64::from(scale.is_autoscaled));
            pods = pods.saturating_add(scale.least);
            selected.push((workload, scale));
        }
    }
    let wanted = match least.as_str() {
        Some(text) => share::of(share::percent(&text)?, pods)?,
        None => least.as_i64()?,
    };
    // A patch might change the numbers.
    let places = selected.iter().map(|(workload, _)| workload.index);
    let is_patched = places
        .chain([index])
        .any(|place| set.graph().is_patched_at(place));
    if pods <= 0 || wanted < pods || is_patched {
        return None;
    }
    let (first, scale) = selected.first()?;
    let is_autoscaled = selected.iter().any(|(_, scale)| scale.is_autoscaled);
    let (kind, name) = (&first.object.kind, &first.object.name);
    let whose = match selected.len() {
        1 => format!("{kind} `{name}` has"),
        more => format!("its {more} workloads have"),
    };
    let when = if is_autoscaled { " at minimum" } else { "" };
    let staying = if wanted == 1 {
        "1 pod"
    } else {
        &format!("{wanted} pods")
    };
    let name = context.name();
    let message =
        format!("budget `{name}` blocks drains: it needs {staying}, and {whose} {pods}{when}");
    let case = match pods {
        _ if is_autoscaled => "above-hpa-minimum",
        1 => "single-replica",
        _ => "above-replicas",
    };
    let end = scale
        .end
        .unwrap_or_else(|| set.graph().name_of(first.index));
    let words = if scale.least == 1 {
        "1 pod"
    } else {
        &format!("{} pods", scale.least)
    };
    Some(
        context
            .report(least, message)
            .case(case)
            .severity(Severity::Warning)
            .confidence(match scale.end {
                Some(_) => Confidence::Certain,
                // An autoscaler outside the set might set the count.
                None => Confidence::Likely,
            })
            .label(end, words),
    )
}
