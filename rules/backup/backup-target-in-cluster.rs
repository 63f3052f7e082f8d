//! Backups that are stored in the cluster that they protect.

use seaworthy_base::finding::{ObjectName, Severity};
use seaworthy_engine::{Anchor, SetContext, label_at_name};
use seaworthy_model::graph::OBJECT_STORE_HOST;
use seaworthy_model::{Workload, host_of};

use super::endpoints::{Endpoint, EndpointHosts, EndpointTarget, endpoints};
use super::etcd::{ClusterDefinition, definitions};

pub(crate) fn check(context: &SetContext) {
    for definition in definitions(context) {
        check_etcd(context, &definition);
    }
    let endpoints = endpoints(context);
    if endpoints.is_empty() {
        return;
    }
    let inside = EndpointHosts::of(context.graph());
    for endpoint in endpoints {
        let namespace = context.objects[endpoint.object].namespace.as_deref();
        if let Some(reached) = inside.reached(&endpoint.host, namespace) {
            evaluate(context, &endpoint, reached);
        }
    }
}

fn evaluate<'t>(
    context: &SetContext<'_, 't>,
    endpoint: &Endpoint<'t>,
    reached: EndpointTarget<'t>,
) {
    let host = &endpoint.host;
    // In a script, only the host is the target.
    let mark = match endpoint.node.text().trim().contains(char::is_whitespace) {
        true => Anchor::text_in(endpoint.node, host),
        false => Anchor::Value(endpoint.node),
    };
    let violation =
        |case: &str, message| context.report((endpoint.object, mark), message).case(case);
    let name_of = |index: usize| {
        let object = &context.objects[index];
        object.to_string()
    };
    let label = |index: usize, text: String| vec![label_at_name(context, index, text)];
    match reached {
        EndpointTarget::Store(store) => {
            let (case, what) = match context.workload(store).is_some_and(is_ephemeral) {
                true => ("ephemeral", ", on ephemeral storage"),
                false => ("store", ""),
            };
            let message = format!("backup target `{host}` is in the same cluster{what}");
            violation(case, message).labels(label(store, format!("served by {}", name_of(store))))
        }
        EndpointTarget::Service(service) => violation(
            "store",
            format!("backup target `{host}` is a Service in the same cluster"),
        )
        .labels(label(service, "Service defined here".to_owned())),
        EndpointTarget::Name => violation(
            "name",
            format!("backup target `{host}` is a cluster-internal name"),
        )
        .severity(Severity::Warning)
        .likely(),
        EndpointTarget::Gateway(store, node) => violation(
            "gateway",
            format!(
                "restoring from `{host}` needs the in-cluster {}",
                name_of(store)
            ),
        )
        .severity(Severity::Info)
        .label((store, node), "data stored externally"),
    };
}

/// Whether a store has only ephemeral volumes.
fn is_ephemeral(workload: Workload) -> bool {
    let is_kept = workload.pod.volumes().any(|volume| {
        volume.has_any(&[
            "persistentVolumeClaim",
            "hostPath",
            "nfs",
            "csi",
            "iscsi",
            "cephfs",
            "rbd",
        ])
    });
    let has_templates = workload
        .object
        .root
        .at("/spec/volumeClaimTemplates")
        .is_some();
    // An operator might add claims to the pods of its custom resource.
    !is_kept && !has_templates && workload.object.is_builtin()
}

/// The configuration of the nodes is rarely next to the manifests, so the store is looked up in the whole project.
fn check_etcd<'t>(context: &SetContext<'_, 't>, definition: &ClusterDefinition<'t>) -> Option<()> {
    let node = definition.first(&[
        "/etcd-s3-endpoint",
        "/services/etcd/backup_config/s3backupconfig/endpoint",
    ])?;
    let host = host_of(&node.text())?;
    let message = format!("etcd snapshots go to `{host}`, which runs in the cluster");
    let store = ObjectName {
        api_version: String::new(),
        kind: OBJECT_STORE_HOST.to_owned(),
        namespace: String::new(),
        name: host,
    };
    let is_service = store.name.ends_with(".svc");
    definition
        .violation(context, node.into(), message)
        .case("etcd")
        .absent((!is_service).then_some(store));
    Some(())
}
