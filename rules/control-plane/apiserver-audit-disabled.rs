//! API servers that write no audit log.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Completeness, Component, Object, Program};

/// Flags that set the log destination.
const SINKS: &[&str] = &["audit-log-path", "audit-webhook-config-file"];

/// Cluster definitions without a default audit log, with the field that would enable it.
const DEFINITIONS: &[(&str, &str, &str)] = &[
    ("kops.k8s.io", "Cluster", "/spec"),
    ("kubeadm.k8s.io", "ClusterConfiguration", ""),
    (
        "controlplane.cluster.x-k8s.io",
        "KubeadmControlPlane",
        "/spec/kubeadmConfigSpec/clusterConfiguration",
    ),
];

pub(crate) fn check(context: &SetContext) {
    let mut told = vec![false; context.objects.len()];
    for server in context.components_of(Program::ApiServer) {
        if let Some(told) = server.object.and_then(|index| told.get_mut(index)) {
            *told = true;
        }
        check_server(context, server);
    }
    let rest = context.indexed();
    for (index, object) in rest.filter(|(index, object)| !told[*index] && is_whole(object)) {
        let row = DEFINITIONS
            .iter()
            .find(|(group, kind, _)| object.is(group, kind));
        let place = row.and_then(|(.., pointer)| object.root.at(pointer));
        if let Some(parent) = place.filter(|_| !context.is_unbuilt) {
            let place = Anchor::missing(parent, "audit-policy-file");
            context
                .report((index, place), "`kube-apiserver` writes no audit log")
                .case("log-path");
        }
    }
}

fn check_server(context: &SetContext, server: &Component) {
    let sink = SINKS.iter().find_map(|name| server.setting(name));
    let policy = server.setting("audit-policy-file");
    let missing = |field| Anchor::missing(server.place, field);
    let object = server.object.and_then(|index| context.objects.get(index));
    let is_definition = object.is_some_and(|object| {
        let mut rows = DEFINITIONS.iter();
        is_whole(object) && rows.any(|(group, kind, _)| object.is(group, kind))
    });
    let is_complete =
        !server.is_open && (server.form == Completeness::CommandLine || is_definition);
    let is_shown = sink.is_some() || policy.is_some();
    match (sink, policy) {
        _ if is_shown && server.is_excerpt() => None,
        (None, _) if is_complete => {
            let place = missing("audit-log-path");
            Some(
                context
                    .report_in(server, place, "`kube-apiserver` writes no audit log")
                    .case("log-path"),
            )
        }
        (Some(sink), None) if is_complete => {
            let written = &sink.written;
            let message =
                format!("`kube-apiserver` has `{written}` but no audit policy, so it logs nothing");
            Some(context.report_in(server, sink, message).case("policy-file"))
        }
        _ => None,
    };
}

/// Whether the object is complete. Patches usually omit the version.
fn is_whole(object: &Object) -> bool {
    object.kind != "KubeadmControlPlane" || object.root.at("/spec/version").is_some()
}
