//! Objects of APIs that the newest version no longer serves.

use seaworthy_engine::ObjectContext;
use seaworthy_model::Object;

use super::api::OutdatedApi;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let api = OutdatedApi::of(context).filter(OutdatedApi::is_removed)?;
    let removed = api.end.removed?;
    let status = format!("was removed in {} {removed}", api.end.server);
    // seaworthy itself renders charts with the API versions of a real cluster.
    let case = if is_guarded(api.object) && !context.rendered.contains(&context.source) {
        Some("capabilities-guard")
    } else if api.might_be_served(context) && api.is_pinned_before(context) {
        Some("before-upgrade")
    } else {
        api.might_be_served(context).then_some("version-unknown")
    };
    api.report(context, &status, case);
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
