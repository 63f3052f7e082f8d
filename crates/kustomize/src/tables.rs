//! Kustomize's tables of kinds. Its built-in schema is that of Kubernetes 1.21, so newer kinds count as custom resources.

use std::sync::LazyLock;

use rustc_hash::FxHashMap;

use super::field_spec::{FieldSpec, Gvk};
use super::resource::ResourceId;

/// The kinds that the default order puts first, with spaces between them.
pub(super) const ORDER_FIRST: &str = "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount \
    PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange \
    PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget";
pub(super) const ORDER_LAST: &str = "MutatingWebhookConfiguration ValidatingWebhookConfiguration";

/// The built-in field specs of a table, by its name in a file of `configurations`.
pub(super) fn field_specs(table: &str) -> &'static [FieldSpec] {
    static TABLES: LazyLock<FxHashMap<&str, Vec<FieldSpec>>> = LazyLock::new(read_tables);
    TABLES.get(table).map_or(&[], Vec::as_slice)
}

pub(super) fn is_cluster_scoped(id: ResourceId<'_>) -> bool {
    let group = match id.kind {
        "ComponentStatus" | "Namespace" | "Node" | "PersistentVolume" => "",
        "MutatingWebhookConfiguration" | "ValidatingWebhookConfiguration" => {
            "admissionregistration.k8s.io"
        }
        "CustomResourceDefinition" => "apiextensions.k8s.io",
        "APIService" => "apiregistration.k8s.io",
        "CertificateSigningRequest" => "certificates.k8s.io",
        "FlowSchema" | "PriorityLevelConfiguration" => "flowcontrol.apiserver.k8s.io",
        "IngressClass" => "networking.k8s.io",
        "RuntimeClass" => "node.k8s.io",
        "PodSecurityPolicy" if id.version == "v1beta1" => "policy",
        "ClusterRole" | "ClusterRoleBinding" => "rbac.authorization.k8s.io",
        "PriorityClass" => "scheduling.k8s.io",
        "CSIDriver" | "CSINode" | "StorageClass" | "VolumeAttachment" => "storage.k8s.io",
        _ => return false,
    };
    id.group == group && is_known_version(id)
}

/// Whether Kubernetes 1.21 has the group and version of an object.
pub(super) fn is_known_version(id: ResourceId<'_>) -> bool {
    const STABLE_AND_BETA: &str = "admissionregistration apiextensions apiregistration authentication authorization \
        certificates coordination discovery events networking node rbac.authorization scheduling storage";
    let is_listed = |short| STABLE_AND_BETA.split(' ').any(|listed| listed == short);
    match (id.group, id.version) {
        ("" | "apps", "v1")
        | ("autoscaling", "v1" | "v2beta1" | "v2beta2")
        | ("batch" | "policy", "v1" | "v1beta1")
        | ("flowcontrol.apiserver.k8s.io", "v1beta1") => true,
        ("extensions", "v1beta1") => id.kind == "Ingress",
        (group, "v1" | "v1beta1") => group.strip_suffix(".k8s.io").is_some_and(is_listed),
        _ => false,
    }
}

fn read_tables() -> FxHashMap<&'static str, Vec<FieldSpec>> {
    let mut tables: FxHashMap<_, Vec<_>> = FxHashMap::default();
    let (mut names, mut targets) = ("", "");
    let lines = include_str!("fields.txt").lines();
    for line in lines.filter(|line| !line.starts_with('#')) {
        if line.starts_with('[') {
            let heading = line.trim_matches(['[', ']']);
            (names, targets) = heading.split_once(" > ").unwrap_or((heading, "*"));
        } else if let Some((kinds, path)) = line.rsplit_once(' ') {
            for target in expand(targets) {
                let specs = kinds.split(' ').flat_map(|kind| read_row(kind, path));
                let specs = specs.map(|spec| FieldSpec {
                    target: read_gvk(&target),
                    ..spec
                });
                for name in names.split(' ') {
                    tables.entry(name).or_default().extend(specs.clone());
                }
            }
        }
    }
    tables
}

fn read_row(kind: &str, path: &str) -> Vec<FieldSpec> {
    let gvk = read_gvk(kind);
    let pod = match gvk.id().kind {
        "Pod" => "spec",
        "PodTemplate" => "template/spec",
        "CronJob" => "spec/jobTemplate/spec/template/spec",
        _ => "spec/template/spec",
    };
    let paths = expand(&path.trim_start_matches('+').replace("POD", pod));
    paths
        .iter()
        .map(|each| FieldSpec::new(gvk.clone(), each, path.starts_with('+')))
        .collect()
}

fn read_gvk(text: &str) -> Gvk {
    let mut parts = text.trim_matches('*').rsplit('/');
    let [kind, version, group] = [(); 3].map(|()| parts.next().unwrap_or_default());
    Gvk::new(group, version, kind)
}

/// `a{b,c}` is `ab` and `ac`.
fn expand(text: &str) -> Vec<String> {
    let parts = text
        .split_once('{')
        .and_then(|(before, rest)| Some((before, rest.split_once('}')?)));
    let Some((before, (choices, after))) = parts else {
        return vec![text.to_owned()];
    };
    choices
        .split(',')
        .flat_map(|choice| expand(&format!("{before}{choice}{after}")))
        .collect()
}
