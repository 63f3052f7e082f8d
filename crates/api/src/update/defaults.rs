//! The values that mean the same as leaving a field out. From the `defaults.go` files of Kubernetes 1.34.

use seaworthy_base::value::ImageReference;
use seaworthy_yaml::Scalar;

use super::stored::{Stored, StoredContent, StoredFields};
use crate::Type;

/// Fields without a default in which `false`, `0` and `""` differ from no value, because they are pointers in Go.
const NULLABLE: &str = "adminAccess allowPrivilegeEscalation automountServiceAccountToken backoffLimitPerIndex completions \
    fsGroup hostProcess hostUsers maxSurge maxUnavailable minAvailable mode optional privileged readOnlyRootFilesystem \
    replicas revisionHistoryLimit runAsGroup runAsNonRoot runAsUser setHostnameAsFQDN shareProcessNamespace \
    storageClassName tolerationSeconds ttlSecondsAfterFinished";

/// Whether the field `key` of the type `parent` is stored as if it were not set.
pub(super) fn is_implied(parent: &str, key: &str, of: Type, value: &Stored<'_>) -> bool {
    let scalar = match &value.content {
        StoredContent::Scalar(scalar) => scalar,
        StoredContent::Quantity(_) => return key == "divisor" && value.node.text() == "0",
        StoredContent::List(items) => {
            return items.is_empty()
                || key == "volumeLifecycleModes"
                    && items.iter().all(|mode| mode.node.text() == "Persistent");
        }
        StoredContent::Map(fields) => {
            let is_always_there = matches!(
                key,
                "metadata"
                    | "spec"
                    | "status"
                    | "resources"
                    | "devices"
                    | "strategy"
                    | "updateStrategy"
            ) || (parent, key) == ("PodSpec", "securityContext");
            return fields.is_empty() && (is_always_there || !matches!(of, Type::Object(_)));
        }
    };
    let is_blank = matches!(scalar, Scalar::Str(text) if text.is_empty());
    let is_zero = is_blank || matches!(scalar, Scalar::Int(0) | Scalar::Bool(false));
    match default(parent, key) {
        Some(default) => {
            *scalar == Scalar::from_plain(default) || is_blank || is_zero && parent == "Probe"
        }
        None => is_zero && !NULLABLE.split(' ').any(|nullable| nullable == key),
    }
}

fn default(parent: &str, key: &str) -> Option<&'static str> {
    Some(match (parent, key) {
        (_, "dnsPolicy") => "ClusterFirst",
        ("PodSpec", "restartPolicy") => "Always",
        (_, "schedulerName") => "default-scheduler",
        ("PodSpec", "terminationGracePeriodSeconds") => "30",
        (_, "enableServiceLinks" | "attachRequired" | "allocateLoadBalancerNodePorts") => "true",
        (_, "preemptionPolicy") => "PreemptLowerPriority",
        (_, "terminationMessagePath") => "/dev/termination-log",
        (_, "terminationMessagePolicy") => "File",
        (_, "protocol") => "TCP",
        ("Probe", "timeoutSeconds" | "successThreshold")
        | ("ExactDeviceRequest" | "DeviceSubRequest" | "DeviceRequest", "count")
        | ("JobSpec", "parallelism") => "1",
        ("Probe", "periodSeconds") => "10",
        ("Probe", "failureThreshold") => "3",
        ("JobSpec", "backoffLimit") => "6",
        ("HTTPGetAction", "path") => "/",
        ("HTTPGetAction", "scheme") => "HTTP",
        ("ObjectFieldSelector" | "PersistentVolumeClaim", "apiVersion") => "v1",
        ("PersistentVolumeClaim", "kind") => "PersistentVolumeClaim",
        ("PersistentVolumeClaimStatus", "phase") => "Pending",
        (_, "defaultMode") => "420",
        ("ServiceAccountTokenProjection", "expirationSeconds") => "3600",
        (_, "volumeMode") => "Filesystem",
        (_, "iscsiInterface") => "default",
        (_, "podManagementPolicy") => "OrderedReady",
        (
            "DeploymentStrategy" | "StatefulSetUpdateStrategy" | "DaemonSetUpdateStrategy",
            "type",
        ) => "RollingUpdate",
        (_, "completionMode") => "NonIndexed",
        ("Secret", "type") => "Opaque",
        ("ServiceSpec", "type") => "ClusterIP",
        ("ServiceSpec", "sessionAffinity") => "None",
        ("RoleRef", "apiGroup") => "rbac.authorization.k8s.io",
        ("StorageClass", "reclaimPolicy") => "Delete",
        (_, "volumeBindingMode") => "Immediate",
        (_, "allocationMode") => "ExactCount",
        ("DeviceToleration", "operator") => "Equal",
        _ => return None,
    })
}

/// Applies the defaults that depend on other fields.
pub(super) fn normalize(parent: &str, fields: &mut StoredFields<'_>) {
    let mut rename = |old: &str, new: &'static str| {
        if let Some(value) = fields.remove(old) {
            fields.entry(new.into()).or_insert(value);
        }
    };
    match parent {
        "PodSpec" => rename("serviceAccount", "serviceAccountName"),
        "PersistentVolumeClaimSpec" => rename("dataSource", "dataSourceRef"),
        "Container" => {
            let image = fields
                .get("image")
                .map(|image| image.node.text())
                .unwrap_or_default();
            let is_latest = ImageReference::parse(&image).is_some_and(|image| {
                image
                    .tag
                    .map_or(image.digest.is_none(), |tag| tag == "latest")
            });
            remove_if(
                fields,
                "imagePullPolicy",
                if is_latest { "Always" } else { "IfNotPresent" },
            );
        }
        "PodFailurePolicyOnPodConditionsPattern" => remove_if(fields, "status", "True"),
        "Volume" => fields.retain(|key, value| {
            key != "emptyDir" || !value.fields().is_some_and(StoredFields::is_empty)
        }),
        "Secret" => {
            if let Some(strings) = fields.remove("stringData")
                && let StoredContent::Map(data) = &mut fields
                    .entry("data".into())
                    .or_insert(strings.clone())
                    .content
            {
                data.extend(strings.fields().cloned().unwrap_or_default());
            }
        }
        _ => {}
    }
}

fn remove_if(fields: &mut StoredFields<'_>, key: &str, default: &str) {
    fields.retain(|name, value| name != key || value.node.text() != default);
}
