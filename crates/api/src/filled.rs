//! The fields that the API server sets before admission: defaults from `pkg/apis/*/*/defaults.go`, generated metadata, and
//! additions by built-in admission plugins.
//!
//! If a manifest omits such a field, an expression that reads it has an unknown result.

use seaworthy_cel::Absence;
use seaworthy_yaml::Node;

/// Returns the value that an omitted field of a built-in kind gets.
pub(super) fn in_builtin(parent: Node<'_>, field: &str) -> Absence {
    match field {
        // A pod always gets one; a container does not.
        "securityContext" if parent.get("containers").is_some() => Absence::Empty,
        "resources" if parent.get("image").is_some() => Absence::Empty,
        _ if FILLED_IN.binary_search(&field).is_ok() => Absence::Unknown,
        _ => Absence::Nothing,
    }
}

/// Like [`in_builtin`] for custom resources, whose CRD might default any field.
pub(super) fn in_custom(_: Node<'_>, field: &str) -> Absence {
    match field {
        "annotations" | "labels" => Absence::Nothing,
        _ => Absence::Unknown,
    }
}

/// Sorted.
const FILLED_IN: &[&str] = &[
    "accessModes",
    "allocateLoadBalancerNodePorts",
    "apiVersion",
    "attachRequired",
    "backoffLimit",
    "behavior",
    "claimRef",
    "clusterIP",
    "clusterIPs",
    "completionMode",
    "completions",
    "concurrencyPolicy",
    "conditions",
    "creationTimestamp",
    "defaultMode",
    "dnsPolicy",
    "effect",
    "enableServiceLinks",
    "externalTrafficPolicy",
    "failedJobsHistoryLimit",
    "failurePolicy",
    "failureThreshold",
    "finalizers",
    "fsGroupPolicy",
    "fsType",
    "generation",
    "hostPort",
    "imagePullPolicy",
    "imagePullSecrets",
    "ingressClassName",
    "internalTrafficPolicy",
    "ipFamilies",
    "ipFamilyPolicy",
    "kind",
    "managedFields",
    "matchPolicy",
    "maxSurge",
    "maxUnavailable",
    "metadata",
    "metrics",
    "minReplicas",
    "name",
    "namespace",
    "namespaceSelector",
    "nodeName",
    "nodePort",
    "nodeSelector",
    "objectSelector",
    "operator",
    "overhead",
    "parallelism",
    "partition",
    "path",
    "periodSeconds",
    "persistentVolumeClaimRetentionPolicy",
    "persistentVolumeReclaimPolicy",
    "podInfoOnMount",
    "podManagementPolicy",
    "podReplacementPolicy",
    "policyTypes",
    "ports",
    "preemptionPolicy",
    "priority",
    "priorityClassName",
    "progressDeadlineSeconds",
    "protocol",
    "readOnly",
    "reclaimPolicy",
    "reinvocationPolicy",
    "replicas",
    "requests",
    "requiresRepublish",
    "resourceVersion",
    "resources",
    "restartPolicy",
    "revisionHistoryLimit",
    "rollingUpdate",
    "schedulerName",
    "scheme",
    "scope",
    "selector",
    "service",
    "serviceAccount",
    "serviceAccountName",
    "sessionAffinity",
    "sessionAffinityConfig",
    "spec",
    "status",
    "storageCapacity",
    "storageClassName",
    "strategy",
    "successThreshold",
    "successfulJobsHistoryLimit",
    "suspend",
    "targetPort",
    "template",
    "terminationGracePeriodSeconds",
    "terminationMessagePath",
    "terminationMessagePolicy",
    "timeoutSeconds",
    "tolerations",
    "type",
    "uid",
    "updateStrategy",
    "volumeBindingMode",
    "volumeLifecycleModes",
    "volumeMode",
    "volumeMounts",
    "volumes",
];

#[cfg(test)]
mod tests {
    use super::FILLED_IN;

    #[test]
    fn is_sorted() {
        assert!(FILLED_IN.is_sorted());
    }
}
