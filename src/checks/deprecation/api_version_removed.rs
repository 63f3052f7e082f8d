//! Objects of APIs that the newest version no longer serves.

use super::api::{OutdatedApi, mark};
use crate::manifest::Object;
use crate::rule::ObjectContext;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let ending = OutdatedApi::of(context).filter(OutdatedApi::is_removed)?;
    let removed = ending.end.removed?;
    let message = ending.message(&format!("was removed in {} {removed}", ending.end.server));
    // seaworthy itself renders charts with the API versions of a real cluster.
    let case = if is_guarded(ending.object) && !context.rendered.contains(&context.source) {
        Some("capabilities-guard")
    } else {
        ending.might_be_served(context).then_some("version-unknown")
    };
    context
        .report(mark(ending.object), message)
        .case(case)
        .help(ending.help())
        .fix(ending.fix());
    Some(())
}

/// Returns whether a chart might have chosen the API from `.Capabilities`. Without a cluster, Helm's list has no kinds and lacks the
/// aggregation API.
fn is_guarded(object: &Object) -> bool {
    object.template.is_some()
        && matches!(
            (&*object.api_version, &*object.kind),
            ("policy/v1beta1", "PodDisruptionBudget")
                | ("apiregistration.k8s.io/v1beta1", "APIService")
        )
}
