//! Backups that go to the cluster that they are to outlive.

use super::endpoints::{Endpoint, Inside, Reached, endpoints};
use crate::finding::Severity;
use crate::manifest::Workload;
use crate::rule::{SetContext, label_at_name};

pub(crate) fn check(context: &SetContext) {
    let endpoints = endpoints(context);
    if endpoints.is_empty() {
        return;
    }
    let inside = Inside::of(context.graph());
    for endpoint in endpoints {
        let namespace = context.objects[endpoint.object].namespace.as_deref();
        if let Some(reached) = inside.reached(&endpoint.host, namespace) {
            judge(context, &endpoint, reached);
        }
    }
}

fn judge<'t>(context: &SetContext<'_, 't>, endpoint: &Endpoint<'t>, reached: Reached<'t>) {
    let host = &endpoint.host;
    let violation = |case: &str, message| {
        context
            .report((endpoint.object, endpoint.node), message)
            .case(case)
    };
    let name_of = |index: usize| {
        let object = &context.objects[index];
        format!("{} `{}`", object.kind, object.name)
    };
    let label = |index: usize, text: String| vec![label_at_name(context, index, text)];
    match reached {
        Reached::Store(store) => {
            let (case, what) = match context.workload(store).is_some_and(is_ephemeral) {
                true => ("ephemeral", ", and loses them with its pod"),
                false => ("store", ""),
            };
            let message = format!(
                "`{host}` is in the cluster that the backups are for: {} keeps them{what}",
                name_of(store)
            );
            violation(case, message)
                .labels(label(store, format!("{} is reached there", name_of(store))))
        }
        Reached::Service(service) => violation(
            "store",
            format!("`{host}` is a Service of the cluster that the backups are for"),
        )
        .labels(label(service, "this Service is meant".to_owned())),
        Reached::Name => violation(
            "name",
            format!("`{host}` is a name of the cluster that the backups are for"),
        )
        .severity(Severity::Warning)
        .likely(),
        Reached::Gateway(store, node) => violation(
            "gateway",
            format!(
                "`{host}` is in the cluster: {} must run before anything can be restored",
                name_of(store)
            ),
        )
        .severity(Severity::Info)
        .label((store, node), "its data are outside"),
    };
}

/// Whether a store has no volume but those that go with the pod.
fn is_ephemeral(workload: Workload<'_, '_>) -> bool {
    let is_kept = workload.pod.volumes().any(|volume| {
        [
            "persistentVolumeClaim",
            "hostPath",
            "nfs",
            "csi",
            "iscsi",
            "cephfs",
            "rbd",
        ]
        .iter()
        .any(|source| volume.get(source).is_some())
    });
    let has_templates = workload
        .object
        .root
        .at("/spec/volumeClaimTemplates")
        .is_some();
    // What a custom resource starts may have claims of its operator.
    !is_kept && !has_templates && workload.object.is_builtin()
}
