# Deprecated and removed APIs, by the project that serves them.
#
# - deprecated, removed: the first version that warns, and the first that no longer serves the API; omitted unless announced.
# - use: the replacements, best first, as `API_VERSION [KIND] [since VERSION]`.
# - same-fields: changing `apiVersion` is enough.
# - changes: other required changes, or advice if there is no replacement.
# - source: the evidence for the versions. A link to a release tag means that they were read from its CRDs.
#
# For Kubernetes, `deprecated` is from the `+k8s:prerelease-lifecycle-gen` markers in k8s.io/api, which start with 1.19. Older APIs
# count as deprecated since their stable successor appeared. Alpha APIs that were removed earlier than their markers announced are
# dated by the published API, and count as deprecated since their successor appeared. tests/lifecycle.rs compares these rows with
# schemas/kubernetes.txt.
#
# APIs that another product still serves or reads are not listed, such as IstioOperator and the filters of Ambassador Edge Stack.

Kubernetes:
  - api: admissionregistration.k8s.io/v1alpha1
    kinds: [InitializerConfiguration]
    removed: "1.14"
    changes: 'use a MutatingWebhookConfiguration'
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.14.md
  - api: admissionregistration.k8s.io/v1alpha1
    kinds: [MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding]
    deprecated: "1.35"
    removed: "1.38"
    use: [admissionregistration.k8s.io/v1 since 1.36, admissionregistration.k8s.io/v1beta1 since 1.34]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/admissionregistration/v1alpha1/zz_generated.prerelease-lifecycle.go
  - api: admissionregistration.k8s.io/v1alpha1
    kinds: [ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding]
    deprecated: "1.29"
    removed: "1.32"
    use: [admissionregistration.k8s.io/v1 since 1.30, admissionregistration.k8s.io/v1beta1 since 1.28]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.32.md
  - api: admissionregistration.k8s.io/v1beta1
    kinds: [MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding]
    deprecated: "1.37"
    removed: "1.40"
    use: [admissionregistration.k8s.io/v1 since 1.36]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/admissionregistration/v1beta1/zz_generated.prerelease-lifecycle.go
  - api: admissionregistration.k8s.io/v1beta1
    kinds: [MutatingWebhookConfiguration, ValidatingWebhookConfiguration]
    deprecated: "1.16"
    removed: "1.22"
    use: [admissionregistration.k8s.io/v1 since 1.16]
    changes: 'each webhook needs `sideEffects` (`None` or `NoneOnDryRun`) and `admissionReviewVersions`; `failurePolicy` is `Fail`, `matchPolicy` `Equivalent` and `timeoutSeconds` 10 by default'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#webhook-resources-v122
  - api: admissionregistration.k8s.io/v1beta1
    kinds: [ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding]
    deprecated: "1.31"
    removed: "1.34"
    use: [admissionregistration.k8s.io/v1 since 1.30]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.34.md
  - api: apiextensions.k8s.io/v1beta1
    kinds: [CustomResourceDefinition]
    deprecated: "1.16"
    removed: "1.22"
    use: [apiextensions.k8s.io/v1 since 1.16]
    changes: '`spec.scope` is required; `version`, `validation`, `subresources` and `additionalPrinterColumns` go into each of `spec.versions`, whose `schema.openAPIV3Schema` is required and structural'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#customresourcedefinition-v122
  - api: apiregistration.k8s.io/v1beta1
    kinds: [APIService]
    deprecated: "1.10"
    removed: "1.22"
    use: [apiregistration.k8s.io/v1 since 1.10]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#apiservice-v122
  - api: apps/v1beta1
    kinds: [ControllerRevision]
    deprecated: "1.8"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.16.md
  - api: apps/v1beta1
    kinds: [Deployment]
    deprecated: "1.8"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later; `progressDeadlineSeconds` is 600, `revisionHistoryLimit` 10, `maxSurge` and `maxUnavailable` 25% by default'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#deployment-v116
  - api: apps/v1beta1
    kinds: [StatefulSet]
    deprecated: "1.8"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later; `spec.updateStrategy.type` is `RollingUpdate` by default'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#statefulset-v116
  - api: apps/v1beta2
    kinds: [ControllerRevision]
    deprecated: "1.9"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.16.md
  - api: apps/v1beta2
    kinds: [DaemonSet]
    deprecated: "1.9"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#daemonset-v116
  - api: apps/v1beta2
    kinds: [Deployment]
    deprecated: "1.9"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#deployment-v116
  - api: apps/v1beta2
    kinds: [ReplicaSet]
    deprecated: "1.9"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#replicaset-v116
  - api: apps/v1beta2
    kinds: [StatefulSet]
    deprecated: "1.9"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#statefulset-v116
  - api: auditregistration.k8s.io/v1alpha1
    kinds: [AuditSink]
    removed: "1.19"
    changes: 'run the API server with `--audit-webhook-config-file`'
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.19.md
  - api: authentication.k8s.io/v1alpha1
    kinds: [SelfSubjectReview]
    deprecated: "1.29"
    removed: "1.32"
    use: [authentication.k8s.io/v1 since 1.28, authentication.k8s.io/v1beta1 since 1.27]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.32.md
  - api: authentication.k8s.io/v1beta1
    kinds: [SelfSubjectReview]
    deprecated: "1.30"
    removed: "1.33"
    use: [authentication.k8s.io/v1 since 1.28]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.33.md
  - api: authentication.k8s.io/v1beta1
    kinds: [TokenReview]
    deprecated: "1.6"
    removed: "1.22"
    use: [authentication.k8s.io/v1 since 1.6]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#tokenreview-v122
  - api: authorization.k8s.io/v1beta1
    kinds: [LocalSubjectAccessReview, SelfSubjectAccessReview, SelfSubjectRulesReview, SubjectAccessReview]
    deprecated: "1.6"
    removed: "1.22"
    use: [authorization.k8s.io/v1 since 1.6]
    changes: '`spec.group` is renamed to `spec.groups`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#subjectaccessreview-resources-v122
  - api: autoscaling/v2beta1
    kinds: [HorizontalPodAutoscaler]
    deprecated: "1.22"
    removed: "1.25"
    use: [autoscaling/v2 since 1.23]
    changes: '`targetAverageUtilization` of a metric becomes `target: {type: Utilization, averageUtilization: …}`, and `targetAverageValue` becomes `target: {type: AverageValue, averageValue: …}`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#horizontalpodautoscaler-v125
  - api: autoscaling/v2beta2
    kinds: [HorizontalPodAutoscaler]
    deprecated: "1.23"
    removed: "1.26"
    use: [autoscaling/v2 since 1.23]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#horizontalpodautoscaler-v126
  - api: batch/v1beta1
    kinds: [CronJob]
    deprecated: "1.21"
    removed: "1.25"
    use: [batch/v1 since 1.21]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#cronjob-v125
  - api: batch/v2alpha1
    kinds: [CronJob]
    deprecated: "1.8"
    removed: "1.21"
    use: [batch/v1 since 1.21, batch/v1beta1 since 1.8]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.21.md
  - api: certificates.k8s.io/v1alpha1
    kinds: [ClusterTrustBundle]
    deprecated: "1.34"
    removed: "1.37"
    use: [certificates.k8s.io/v1 since 1.37, certificates.k8s.io/v1beta1 since 1.33]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.37.md
  - api: certificates.k8s.io/v1alpha1
    kinds: [PodCertificateRequest]
    removed: "1.35"
    use: [certificates.k8s.io/v1 since 1.37, certificates.k8s.io/v1beta1 since 1.35]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.35.md
  - api: certificates.k8s.io/v1beta1
    kinds: [CertificateSigningRequest]
    deprecated: "1.19"
    removed: "1.22"
    use: [certificates.k8s.io/v1 since 1.19]
    changes: '`spec.signerName` and `spec.usages` are required'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#certificatesigningrequest-v122
  - api: certificates.k8s.io/v1beta1
    kinds: [ClusterTrustBundle, PodCertificateRequest]
    deprecated: "1.37"
    removed: "1.40"
    use: [certificates.k8s.io/v1 since 1.37]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/certificates/v1beta1/zz_generated.prerelease-lifecycle.go
  - api: coordination.k8s.io/v1alpha1
    kinds: [LeaseCandidate]
    removed: "1.32"
    use: [coordination.k8s.io/v1beta1 since 1.33, coordination.k8s.io/v1alpha2 since 1.32]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.32.md
  - api: coordination.k8s.io/v1alpha2
    kinds: [LeaseCandidate]
    deprecated: "1.35"
    removed: "1.38"
    use: [coordination.k8s.io/v1beta1 since 1.33]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/coordination/v1alpha2/zz_generated.prerelease-lifecycle.go
  - api: coordination.k8s.io/v1beta1
    kinds: [Lease]
    deprecated: "1.14"
    removed: "1.22"
    use: [coordination.k8s.io/v1 since 1.14]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#lease-v122
  - api: coordination.k8s.io/v1beta1
    kinds: [LeaseCandidate]
    deprecated: "1.36"
    removed: "1.39"
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/coordination/v1beta1/zz_generated.prerelease-lifecycle.go
  - api: discovery.k8s.io/v1alpha1
    kinds: [EndpointSlice]
    removed: "1.17"
    use: [discovery.k8s.io/v1 since 1.21, discovery.k8s.io/v1beta1 since 1.17]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.17.md
  - api: discovery.k8s.io/v1beta1
    kinds: [EndpointSlice]
    deprecated: "1.21"
    removed: "1.25"
    use: [discovery.k8s.io/v1 since 1.21]
    changes: '`topology` of an endpoint becomes `nodeName` and `zone`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#endpointslice-v125
  - api: events.k8s.io/v1beta1
    kinds: [Event]
    deprecated: "1.22"
    removed: "1.25"
    use: [events.k8s.io/v1 since 1.19]
    changes: '`involvedObject` is renamed to `regarding`; `action`, `reason`, `reportingController` and `reportingInstance` are required'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#event-v125
  - api: extensions/v1beta1
    kinds: [DaemonSet]
    deprecated: "1.8"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later; `spec.templateGeneration` is removed; `spec.updateStrategy.type` defaults to `RollingUpdate` instead of `OnDelete`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#daemonset-v116
  - api: extensions/v1beta1
    kinds: [Deployment]
    deprecated: "1.8"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later; `progressDeadlineSeconds` is 600, `revisionHistoryLimit` 10, `maxSurge` and `maxUnavailable` 25% by default'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#deployment-v116
  - api: extensions/v1beta1
    kinds: [ReplicaSet]
    deprecated: "1.8"
    removed: "1.16"
    use: [apps/v1 since 1.9]
    changes: '`spec.selector` is required and cannot be changed later'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#replicaset-v116
  - api: extensions/v1beta1
    kinds: [Ingress]
    deprecated: "1.14"
    removed: "1.22"
    use: [networking.k8s.io/v1 since 1.19, networking.k8s.io/v1beta1 since 1.14]
    changes: '`spec.backend` is renamed to `defaultBackend`; `serviceName` and `servicePort` of a backend become `service.name` and `service.port.number` or `.name`; each path needs a `pathType`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#ingress-v122
  - api: extensions/v1beta1
    kinds: [NetworkPolicy]
    deprecated: "1.9"
    removed: "1.16"
    use: [networking.k8s.io/v1 since 1.8]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#networkpolicy-v116
  - api: extensions/v1beta1
    kinds: [PodSecurityPolicy]
    deprecated: "1.11"
    removed: "1.16"
    use: [policy/v1beta1 since 1.10]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#psp-v116
  - api: flowcontrol.apiserver.k8s.io/v1alpha1
    kinds: [FlowSchema, PriorityLevelConfiguration]
    deprecated: "1.20"
    removed: "1.21"
    use: [flowcontrol.apiserver.k8s.io/v1 since 1.29, flowcontrol.apiserver.k8s.io/v1beta3 since 1.26, flowcontrol.apiserver.k8s.io/v1beta2 since 1.23, flowcontrol.apiserver.k8s.io/v1beta1 since 1.20]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.21.md
  - api: flowcontrol.apiserver.k8s.io/v1beta1
    kinds: [FlowSchema, PriorityLevelConfiguration]
    deprecated: "1.23"
    removed: "1.26"
    use: [flowcontrol.apiserver.k8s.io/v1 since 1.29, flowcontrol.apiserver.k8s.io/v1beta3 since 1.26, flowcontrol.apiserver.k8s.io/v1beta2 since 1.23]
    changes: '`spec.limited.assuredConcurrencyShares` of a PriorityLevelConfiguration is renamed to `nominalConcurrencyShares`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#flowcontrol-resources-v126
  - api: flowcontrol.apiserver.k8s.io/v1beta2
    kinds: [FlowSchema, PriorityLevelConfiguration]
    deprecated: "1.26"
    removed: "1.29"
    use: [flowcontrol.apiserver.k8s.io/v1 since 1.29, flowcontrol.apiserver.k8s.io/v1beta3 since 1.26]
    changes: '`spec.limited.assuredConcurrencyShares` of a PriorityLevelConfiguration is renamed to `nominalConcurrencyShares`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#flowcontrol-resources-v129
  - api: flowcontrol.apiserver.k8s.io/v1beta3
    kinds: [FlowSchema, PriorityLevelConfiguration]
    deprecated: "1.29"
    removed: "1.32"
    use: [flowcontrol.apiserver.k8s.io/v1 since 1.29]
    changes: '`spec.limited.nominalConcurrencyShares: 0` of a PriorityLevelConfiguration means 0, no longer 30'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#flowcontrol-resources-v132
  - api: lifecycle.k8s.io/v1alpha1
    kinds: [Eviction, EvictionRequest]
    deprecated: "1.40"
    removed: "1.43"
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/lifecycle/v1alpha1/zz_generated.prerelease-lifecycle.go
  - api: networking.k8s.io/v1alpha1
    kinds: [ClusterCIDR]
    deprecated: "1.28"
    removed: "1.29"
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.29.md
  - api: networking.k8s.io/v1alpha1
    kinds: [IPAddress, ServiceCIDR]
    deprecated: "1.30"
    removed: "1.31"
    use: [networking.k8s.io/v1 since 1.33, networking.k8s.io/v1beta1 since 1.31]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.31.md
  - api: networking.k8s.io/v1beta1
    kinds: [IPAddress, ServiceCIDR]
    deprecated: "1.34"
    removed: "1.37"
    use: [networking.k8s.io/v1 since 1.33]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.37.md
  - api: networking.k8s.io/v1beta1
    kinds: [Ingress]
    deprecated: "1.19"
    removed: "1.22"
    use: [networking.k8s.io/v1 since 1.19]
    changes: '`spec.backend` is renamed to `defaultBackend`; `serviceName` and `servicePort` of a backend become `service.name` and `service.port.number` or `.name`; each path needs a `pathType`'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#ingress-v122
  - api: networking.k8s.io/v1beta1
    kinds: [IngressClass]
    deprecated: "1.19"
    removed: "1.22"
    use: [networking.k8s.io/v1 since 1.19]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#ingressclass-v122
  - api: node.k8s.io/v1alpha1
    kinds: [RuntimeClass]
    deprecated: "1.14"
    removed: "1.24"
    use: [node.k8s.io/v1 since 1.20, node.k8s.io/v1beta1 since 1.14]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.24.md
  - api: node.k8s.io/v1beta1
    kinds: [RuntimeClass]
    deprecated: "1.22"
    removed: "1.25"
    use: [node.k8s.io/v1 since 1.20]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#runtimeclass-v125
  - api: policy/v1beta1
    kinds: [PodDisruptionBudget]
    deprecated: "1.21"
    removed: "1.25"
    use: [policy/v1 since 1.21]
    same-fields: true
    changes: 'an empty `spec.selector` (`{}`) selects every pod of the namespace instead of none'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#poddisruptionbudget-v125
  - api: policy/v1beta1
    kinds: [PodSecurityPolicy]
    deprecated: "1.21"
    removed: "1.25"
    changes: 'set the labels `pod-security.kubernetes.io/enforce` of Pod Security Admission on the namespaces, or use an admission policy'
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#psp-v125
  - api: rbac.authorization.k8s.io/v1alpha1
    kinds: [ClusterRole, Role]
    deprecated: "1.17"
    removed: "1.23"
    use: [rbac.authorization.k8s.io/v1 since 1.8]
    same-fields: true
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.23.md
  - api: rbac.authorization.k8s.io/v1alpha1
    kinds: [ClusterRoleBinding, RoleBinding]
    deprecated: "1.17"
    removed: "1.23"
    use: [rbac.authorization.k8s.io/v1 since 1.8]
    changes: '`apiVersion` of a subject becomes its `apiGroup`, which holds the group alone'
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.23.md
  - api: rbac.authorization.k8s.io/v1beta1
    kinds: [ClusterRole, ClusterRoleBinding, Role, RoleBinding]
    deprecated: "1.17"
    removed: "1.22"
    use: [rbac.authorization.k8s.io/v1 since 1.8]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#rbac-resources-v122
  - api: resource.k8s.io/v1alpha1
    kinds: [PodScheduling]
    removed: "1.27"
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.27.md
  - api: resource.k8s.io/v1alpha1
    kinds: [ResourceClaim, ResourceClaimTemplate]
    removed: "1.27"
    use: [resource.k8s.io/v1 since 1.34, resource.k8s.io/v1beta2 since 1.33, resource.k8s.io/v1beta1 since 1.32, resource.k8s.io/v1alpha3 since 1.31, resource.k8s.io/v1alpha2 since 1.27]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.27.md
  - api: resource.k8s.io/v1alpha1
    kinds: [ResourceClass]
    removed: "1.27"
    use: [resource.k8s.io/v1alpha2 since 1.27]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.27.md
  - api: resource.k8s.io/v1alpha2
    kinds: [PodSchedulingContext]
    removed: "1.31"
    use: [resource.k8s.io/v1alpha3 since 1.31]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.31.md
  - api: resource.k8s.io/v1alpha2
    kinds: [ResourceClaim, ResourceClaimTemplate, ResourceSlice]
    removed: "1.31"
    use: [resource.k8s.io/v1 since 1.34, resource.k8s.io/v1beta2 since 1.33, resource.k8s.io/v1beta1 since 1.32, resource.k8s.io/v1alpha3 since 1.31]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.31.md
  - api: resource.k8s.io/v1alpha2
    kinds: [ResourceClaimParameters, ResourceClass, ResourceClassParameters]
    removed: "1.31"
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.31.md
  - api: resource.k8s.io/v1alpha3
    kinds: [DeviceClass, ResourceClaim, ResourceClaimTemplate, ResourceSlice]
    deprecated: "1.32"
    removed: "1.34"
    use: [resource.k8s.io/v1 since 1.34, resource.k8s.io/v1beta2 since 1.33, resource.k8s.io/v1beta1 since 1.32]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.34.md
  - api: resource.k8s.io/v1alpha3
    kinds: [DeviceTaintRule]
    deprecated: "1.36"
    removed: "1.39"
    use: [resource.k8s.io/v1 since 1.37, resource.k8s.io/v1beta2 since 1.36]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/resource/v1alpha3/zz_generated.prerelease-lifecycle.go
  - api: resource.k8s.io/v1alpha3
    kinds: [PodSchedulingContext]
    removed: "1.32"
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.32.md
  - api: resource.k8s.io/v1alpha3
    kinds: [ResourcePoolStatusRequest]
    deprecated: "1.39"
    removed: "1.42"
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/resource/v1alpha3/zz_generated.prerelease-lifecycle.go
  - api: resource.k8s.io/v1beta1
    kinds: [DeviceClass, ResourceClaim, ResourceClaimTemplate, ResourceSlice]
    deprecated: "1.35"
    removed: "1.38"
    use: [resource.k8s.io/v1 since 1.34, resource.k8s.io/v1beta2 since 1.33]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/resource/v1beta1/zz_generated.prerelease-lifecycle.go
  - api: resource.k8s.io/v1beta2
    kinds: [DeviceClass, ResourceClaim, ResourceClaimTemplate, ResourceSlice]
    deprecated: "1.36"
    removed: "1.39"
    use: [resource.k8s.io/v1 since 1.34]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/resource/v1beta2/zz_generated.prerelease-lifecycle.go
  - api: resource.k8s.io/v1beta2
    kinds: [DeviceTaintRule]
    deprecated: "1.39"
    removed: "1.42"
    use: [resource.k8s.io/v1 since 1.37]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/resource/v1beta2/zz_generated.prerelease-lifecycle.go
  - api: scheduling.k8s.io/v1alpha1
    kinds: [PriorityClass]
    deprecated: "1.14"
    removed: "1.23"
    use: [scheduling.k8s.io/v1 since 1.14]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.23.md
  - api: scheduling.k8s.io/v1alpha1
    kinds: [Workload]
    removed: "1.36"
    use: [scheduling.k8s.io/v1beta1 since 1.37, scheduling.k8s.io/v1alpha2 since 1.36]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.36.md
  - api: scheduling.k8s.io/v1alpha2
    kinds: [PodGroup, Workload]
    removed: "1.37"
    use: [scheduling.k8s.io/v1beta1 since 1.37]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.37.md
  - api: scheduling.k8s.io/v1beta1
    kinds: [PodGroup, Workload]
    deprecated: "1.40"
    removed: "1.43"
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/scheduling/v1beta1/zz_generated.prerelease-lifecycle.go
  - api: scheduling.k8s.io/v1beta1
    kinds: [PriorityClass]
    deprecated: "1.14"
    removed: "1.22"
    use: [scheduling.k8s.io/v1 since 1.14]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#priorityclass-v122
  - api: settings.k8s.io/v1alpha1
    kinds: [PodPreset]
    removed: "1.20"
    changes: 'use a mutating webhook or write the fields into the workloads'
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.20.md
  - api: storage.k8s.io/v1alpha1
    kinds: [CSIStorageCapacity]
    deprecated: "1.21"
    removed: "1.24"
    use: [storage.k8s.io/v1 since 1.24, storage.k8s.io/v1beta1 since 1.21]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.24.md
  - api: storage.k8s.io/v1alpha1
    kinds: [VolumeAttachment]
    deprecated: "1.21"
    removed: "1.23"
    use: [storage.k8s.io/v1 since 1.13]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.23.md
  - api: storage.k8s.io/v1alpha1
    kinds: [VolumeAttributesClass]
    deprecated: "1.32"
    removed: "1.35"
    use: [storage.k8s.io/v1 since 1.34, storage.k8s.io/v1beta1 since 1.31]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.35.md
  - api: storage.k8s.io/v1beta1
    kinds: [CSIDriver]
    deprecated: "1.19"
    removed: "1.22"
    use: [storage.k8s.io/v1 since 1.19]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#storage-resources-v122
  - api: storage.k8s.io/v1beta1
    kinds: [CSINode]
    deprecated: "1.17"
    removed: "1.22"
    use: [storage.k8s.io/v1 since 1.17]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#storage-resources-v122
  - api: storage.k8s.io/v1beta1
    kinds: [CSIStorageCapacity]
    deprecated: "1.24"
    removed: "1.27"
    use: [storage.k8s.io/v1 since 1.24]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#csistoragecapacity-v127
  - api: storage.k8s.io/v1beta1
    kinds: [StorageClass]
    deprecated: "1.6"
    removed: "1.22"
    use: [storage.k8s.io/v1 since 1.6]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#storage-resources-v122
  - api: storage.k8s.io/v1beta1
    kinds: [VolumeAttachment]
    deprecated: "1.13"
    removed: "1.22"
    use: [storage.k8s.io/v1 since 1.13]
    same-fields: true
    source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/#storage-resources-v122
  - api: storage.k8s.io/v1beta1
    kinds: [VolumeAttributesClass]
    deprecated: "1.34"
    removed: "1.37"
    use: [storage.k8s.io/v1 since 1.34]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.37.md
  - api: storagemigration.k8s.io/v1alpha1
    kinds: [StorageVersionMigration]
    deprecated: "1.33"
    removed: "1.35"
    use: [storagemigration.k8s.io/v1 since 1.37, storagemigration.k8s.io/v1beta1 since 1.35]
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.35.md
  - api: storagemigration.k8s.io/v1beta1
    kinds: [StorageVersionMigration]
    deprecated: "1.37"
    removed: "1.40"
    use: [storagemigration.k8s.io/v1 since 1.37]
    source: https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/api/storagemigration/v1beta1/zz_generated.prerelease-lifecycle.go
  - api: v1
    kinds: [Endpoints]
    deprecated: "1.33"
    use: [discovery.k8s.io/v1 EndpointSlice since 1.21]
    changes: 'one EndpointSlice for each IP family and set of ports, tied to its Service by the label `kubernetes.io/service-name`'
    source: https://kubernetes.io/blog/2025/04/24/endpoints-deprecation/
  - api: v1
    kinds: [ComponentStatus]
    deprecated: "1.19"
    changes: 'query `/livez` and `/readyz` of the components instead'
    source: https://github.com/kubernetes/kubernetes/pull/93570
  - api: audit.k8s.io/v1alpha1
    kinds: [Event, Policy]
    deprecated: "1.21"
    removed: "1.24"
    use: [audit.k8s.io/v1 since 1.12]
    same-fields: true
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.24.md
  - api: audit.k8s.io/v1beta1
    kinds: [Event, Policy]
    deprecated: "1.21"
    removed: "1.24"
    use: [audit.k8s.io/v1 since 1.12]
    same-fields: true
    source: https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.24.md

# Fields: deploy/crds of cert-manager v1.5.0, which serves all four versions side by side.
cert-manager:
  - api: certmanager.k8s.io/v1alpha1
    kinds: [Certificate, CertificateRequest, ClusterIssuer, Issuer, Order, Challenge]
    deprecated: "0.11"
    removed: "0.11"
    use: [cert-manager.io/v1 since 1.0, cert-manager.io/v1alpha2 since 0.11]
    changes: 'Order and Challenge are in `acme.cert-manager.io`; annotations begin with `cert-manager.io/`; `spec.acme` of a Certificate is removed, and its solvers move to the Issuer'
    source: https://cert-manager.io/docs/releases/upgrading/upgrading-0.10-0.11/
  - api: cert-manager.io/v1alpha2
    kinds: [Certificate]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: 'the key fields move into `spec.privateKey` (`keyAlgorithm` becomes `algorithm`), `organization` into `subject.organizations`; `uriSANs` is renamed to `uris`, `emailSANs` to `emailAddresses`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1alpha2
    kinds: [CertificateRequest]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: '`csr` is renamed to `request`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1alpha2
    kinds: [ClusterIssuer, Issuer]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: '`acmedns`, `azuredns` and `clouddns` of a solver are renamed to `acmeDNS`, `azureDNS` and `cloudDNS`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1alpha3
    kinds: [Certificate]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: 'the key fields move into `spec.privateKey` (`keyAlgorithm` becomes `algorithm`); `uriSANs` is renamed to `uris`, `emailSANs` to `emailAddresses`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1alpha3
    kinds: [CertificateRequest]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: '`csr` is renamed to `request`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1alpha3
    kinds: [ClusterIssuer, Issuer]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: '`acmedns`, `azuredns` and `clouddns` of a solver are renamed to `acmeDNS`, `azureDNS` and `cloudDNS`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1beta1
    kinds: [Certificate]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: '`uriSANs` is renamed to `uris`, `emailSANs` to `emailAddresses`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1beta1
    kinds: [CertificateRequest]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    same-fields: true
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: cert-manager.io/v1beta1
    kinds: [ClusterIssuer, Issuer]
    deprecated: "1.4"
    removed: "1.6"
    use: [cert-manager.io/v1 since 1.0]
    changes: '`acmedns`, `azuredns` and `clouddns` of a solver are renamed to `acmeDNS`, `azureDNS` and `cloudDNS`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: acme.cert-manager.io/v1alpha2
    kinds: [Challenge]
    deprecated: "1.4"
    removed: "1.6"
    use: [acme.cert-manager.io/v1 since 1.0]
    changes: '`authzURL` is renamed to `authorizationURL`; `acmedns`, `azuredns` and `clouddns` of a solver are renamed to `acmeDNS`, `azureDNS` and `cloudDNS`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: acme.cert-manager.io/v1alpha2
    kinds: [Order]
    deprecated: "1.4"
    removed: "1.6"
    use: [acme.cert-manager.io/v1 since 1.0]
    changes: '`csr` is renamed to `request`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: acme.cert-manager.io/v1alpha3
    kinds: [Challenge]
    deprecated: "1.4"
    removed: "1.6"
    use: [acme.cert-manager.io/v1 since 1.0]
    changes: '`authzURL` is renamed to `authorizationURL`; `acmedns`, `azuredns` and `clouddns` of a solver are renamed to `acmeDNS`, `azureDNS` and `cloudDNS`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: acme.cert-manager.io/v1alpha3
    kinds: [Order]
    deprecated: "1.4"
    removed: "1.6"
    use: [acme.cert-manager.io/v1 since 1.0]
    changes: '`csr` is renamed to `request`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: acme.cert-manager.io/v1beta1
    kinds: [Challenge]
    deprecated: "1.4"
    removed: "1.6"
    use: [acme.cert-manager.io/v1 since 1.0]
    changes: '`acmedns`, `azuredns` and `clouddns` of a solver are renamed to `acmeDNS`, `azureDNS` and `cloudDNS`; `cmctl convert` migrates the file'
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/
  - api: acme.cert-manager.io/v1beta1
    kinds: [Order]
    deprecated: "1.4"
    removed: "1.6"
    use: [acme.cert-manager.io/v1 since 1.0]
    same-fields: true
    source: https://cert-manager.io/docs/releases/upgrading/remove-deprecated-apis/

# Successors: manifests/charts/base/crds/crd-all.gen.yaml of istio/istio 1.17.0 and 1.22.0, kubernetes/customresourcedefinitions.gen.yaml of
# istio/api 1.5.0, install/kubernetes/helm/istio-init/files/crd-14.yaml of istio/istio 1.4.0.
Istio:
  - api: authentication.istio.io/v1alpha1
    deprecated: "1.4"
    removed: "1.6"
    use: [security.istio.io/v1 since 1.22, security.istio.io/v1beta1 since 1.5]
    changes: 'a Policy or MeshPolicy becomes a PeerAuthentication (its `peers`) and a RequestAuthentication (its `origins`)'
    source: https://istio.io/latest/blog/2021/migrate-alpha-policy/
  - api: rbac.istio.io/v1alpha1
    deprecated: "1.4"
    removed: "1.6"
    use: [security.istio.io/v1 AuthorizationPolicy since 1.17, security.istio.io/v1beta1 AuthorizationPolicy since 1.4]
    changes: 'a ServiceRole with its ServiceRoleBindings becomes one AuthorizationPolicy with a `selector`; ClusterRbacConfig is removed'
    source: https://istio.io/latest/blog/2021/migrate-alpha-policy/
  - api: config.istio.io/v1alpha2
    kinds: [ServiceClass, ServicePlan]
    removed: "0.6"
    source: https://github.com/istio/istio/tree/0.6.0
  - api: config.istio.io/v1alpha2
    kinds: [DestinationRule, ExternalService]
    removed: "0.7"
    source: https://github.com/istio/istio/tree/0.7.0
  - api: config.istio.io/v1alpha2
    kinds: [DestinationPolicy, EgressRule, RouteRule, ServiceRole, ServiceRoleBinding]
    removed: "1.0"
    source: https://github.com/istio/istio/tree/1.0.0
  - api: config.istio.io/v1alpha2
    kinds: [HTTPAPISpec, HTTPAPISpecBinding, QuotaSpec, QuotaSpecBinding]
    removed: "1.8"
    source: https://github.com/istio/istio/tree/1.8.0
  - api: networking.istio.io/v1alpha3
    kinds: [ExternalService]
    removed: "0.8"
    use: [networking.istio.io/v1 ServiceEntry]
    source: https://github.com/istio/istio/tree/0.8.0

# Deprecations: CHANGELOG/0.x-CHANGELOG.md (ReferenceGrant), and the GRPCRoute of config/crd in v1.1.0.
Gateway API:
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [GRPCRoute]
    deprecated: "1.1"
    removed: "1.2"
    use: [gateway.networking.k8s.io/v1 since 1.1]
    same-fields: true
    source: https://github.com/kubernetes-sigs/gateway-api/blob/main/CHANGELOG/1.2-CHANGELOG.md
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [ReferenceGrant]
    deprecated: "0.8"
    removed: "1.2"
    use: [gateway.networking.k8s.io/v1beta1 since 0.6]
    same-fields: true
    source: https://github.com/kubernetes-sigs/gateway-api/blob/main/CHANGELOG/1.2-CHANGELOG.md
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [TLSRoute]
    deprecated: "1.5"
    use: [gateway.networking.k8s.io/v1]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.5.0
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [TCPRoute, UDPRoute]
    deprecated: "1.6"
    use: [gateway.networking.k8s.io/v1]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.6.0
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [ReferencePolicy]
    removed: "0.6"
    use: [gateway.networking.k8s.io/v1 ReferenceGrant]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v0.6.0
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [Gateway, GatewayClass, HTTPRoute]
    removed: "0.8"
    use: [gateway.networking.k8s.io/v1]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v0.8.0
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [BackendTLSPolicy]
    removed: "1.1"
    use: [gateway.networking.k8s.io/v1]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.1.0
  - api: gateway.networking.k8s.io/v1alpha2
    kinds: [BackendLBPolicy]
    removed: "1.3"
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.3.0
  - api: gateway.networking.k8s.io/v1alpha3
    kinds: [BackendTLSPolicy]
    deprecated: "1.4"
    use: [gateway.networking.k8s.io/v1]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.4.0
  - api: gateway.networking.k8s.io/v1alpha3
    kinds: [TLSRoute]
    deprecated: "1.5"
    use: [gateway.networking.k8s.io/v1]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.5.0
  - api: gateway.networking.x-k8s.io/v1alpha1
    kinds: [XListenerSet]
    removed: "1.5"
    use: [gateway.networking.k8s.io/v1 ListenerSet]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v1.5.0
  - api: networking.x-k8s.io/v1alpha1
    kinds: [BackendPolicy]
    removed: "0.5"
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v0.5.0
  - api: networking.x-k8s.io/v1alpha1
    kinds: [Gateway, GatewayClass, HTTPRoute, TCPRoute, TLSRoute, UDPRoute]
    removed: "0.5"
    use: [gateway.networking.k8s.io/v1]
    source: https://github.com/kubernetes-sigs/gateway-api/tree/v0.5.0

External Secrets:
  - api: external-secrets.io/v1beta1
    kinds: [ClusterExternalSecret, ClusterSecretStore, ExternalSecret, SecretStore]
    deprecated: "0.16"
    removed: "0.17"
    use: [external-secrets.io/v1 since 0.16]
    same-fields: true
    source: https://github.com/external-secrets/external-secrets/releases/tag/v0.17.0
  - api: external-secrets.io/v1alpha1
    kinds: [ClusterSecretStore, ExternalSecret, SecretStore]
    removed: "0.16"
    use: [external-secrets.io/v1]
    source: https://github.com/external-secrets/external-secrets/tree/v0.16.0

# The syntax of `match`: docs/content/migration/v2-to-v3.md of Traefik v3.0.0.
Traefik:
  - api: traefik.containo.us/v1alpha1
    deprecated: "2.10"
    removed: "3.0"
    use: [traefik.io/v1alpha1 since 2.10]
    changes: 'version 3 reads the new syntax of `match`, unless `core.defaultRuleSyntax: v2` is set'
    source: https://github.com/traefik/traefik/blob/v2.10.0/docs/content/migration/v2.md

Argo Events:
  - api: argoproj.io/v1alpha1
    kinds: [Gateway]
    removed: "0.17"
    use: [argoproj.io/v1alpha1 EventSource]
    source: https://github.com/argoproj/argo-events/tree/v0.17.0

Calico:
  - api: crd.projectcalico.org/v1
    kinds: [GlobalBGPConfig, GlobalFelixConfig]
    removed: "3.24"
    source: https://github.com/projectcalico/calico/tree/v3.24.0

Cluster API:
  - api: addons.cluster.x-k8s.io/v1alpha3
    kinds: [ClusterResourceSet, ClusterResourceSetBinding]
    removed: "1.5"
    use: [addons.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.5.0
  - api: addons.cluster.x-k8s.io/v1alpha4
    kinds: [ClusterResourceSet, ClusterResourceSetBinding]
    removed: "1.6"
    use: [addons.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.6.0
  - api: addons.cluster.x-k8s.io/v1beta1
    kinds: [ClusterResourceSet, ClusterResourceSetBinding]
    deprecated: "1.11"
    use: [addons.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.11.0
  - api: bootstrap.cluster.x-k8s.io/v1alpha2
    kinds: [KubeadmConfig, KubeadmConfigTemplate]
    removed: "0.4"
    use: [bootstrap.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v0.4.0
  - api: bootstrap.cluster.x-k8s.io/v1alpha3
    kinds: [KubeadmConfig, KubeadmConfigTemplate]
    removed: "1.5"
    use: [bootstrap.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.5.0
  - api: bootstrap.cluster.x-k8s.io/v1alpha4
    kinds: [KubeadmConfig, KubeadmConfigTemplate]
    removed: "1.6"
    use: [bootstrap.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.6.0
  - api: bootstrap.cluster.x-k8s.io/v1beta1
    kinds: [KubeadmConfig, KubeadmConfigTemplate]
    deprecated: "1.11"
    use: [bootstrap.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.11.0
  - api: cluster.x-k8s.io/v1alpha2
    kinds: [Cluster, Machine, MachineDeployment, MachineSet]
    removed: "0.4"
    use: [cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v0.4.0
  - api: cluster.x-k8s.io/v1alpha3
    kinds: [Cluster, Machine, MachineDeployment, MachineHealthCheck, MachinePool, MachineSet]
    removed: "1.5"
    use: [cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.5.0
  - api: cluster.x-k8s.io/v1alpha4
    kinds: [Cluster, ClusterClass, Machine, MachineDeployment, MachineHealthCheck, MachinePool, MachineSet]
    removed: "1.6"
    use: [cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.6.0
  - api: cluster.x-k8s.io/v1beta1
    kinds: [Cluster, ClusterClass, Machine, MachineDeployment, MachineDrainRule, MachineHealthCheck, MachinePool, MachineSet]
    deprecated: "1.11"
    use: [cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.11.0
  - api: controlplane.cluster.x-k8s.io/v1alpha3
    kinds: [KubeadmControlPlane]
    removed: "1.5"
    use: [controlplane.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.5.0
  - api: controlplane.cluster.x-k8s.io/v1alpha4
    kinds: [KubeadmControlPlane, KubeadmControlPlaneTemplate]
    removed: "1.6"
    use: [controlplane.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.6.0
  - api: controlplane.cluster.x-k8s.io/v1beta1
    kinds: [KubeadmControlPlane, KubeadmControlPlaneTemplate]
    deprecated: "1.11"
    use: [controlplane.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.11.0
  - api: infrastructure.cluster.x-k8s.io/v1alpha1
    kinds: [InMemoryCluster, InMemoryClusterTemplate, InMemoryMachine, InMemoryMachineTemplate]
    removed: "1.10"
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.10.0
  - api: infrastructure.cluster.x-k8s.io/v1alpha3
    kinds: [DockerCluster, DockerMachine, DockerMachinePool, DockerMachineTemplate]
    removed: "1.5"
    use: [infrastructure.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.5.0
  - api: infrastructure.cluster.x-k8s.io/v1alpha4
    kinds: [DockerCluster, DockerClusterTemplate, DockerMachine, DockerMachinePool, DockerMachineTemplate]
    removed: "1.6"
    use: [infrastructure.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.6.0
  - api: infrastructure.cluster.x-k8s.io/v1beta1
    kinds: [DevCluster, DevClusterTemplate, DevMachine, DevMachineTemplate, DockerCluster, DockerClusterTemplate, DockerMachine, DockerMachinePool, DockerMachinePoolTemplate, DockerMachineTemplate]
    deprecated: "1.11"
    use: [infrastructure.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.11.0
  - api: infrastructure.cluster.x-k8s.io/v1beta2
    kinds: [DockerCluster, DockerClusterTemplate, DockerMachine, DockerMachinePool, DockerMachinePoolTemplate, DockerMachineTemplate]
    deprecated: "1.13"
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.13.0
  - api: ipam.cluster.x-k8s.io/v1beta1
    kinds: [IPAddress, IPAddressClaim]
    deprecated: "1.11"
    use: [ipam.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.11.0
  - api: runtime.cluster.x-k8s.io/v1alpha1
    kinds: [ExtensionConfig]
    deprecated: "1.11"
    use: [runtime.cluster.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/cluster-api/tree/v1.11.0

Contour:
  - api: contour.heptio.com/v1beta1
    kinds: [TLSCertificateDelegation]
    removed: "1.6"
    use: [projectcontour.io/v1]
    source: https://github.com/projectcontour/contour/tree/v1.6.0
  - api: contour.heptio.com/v1beta1
    kinds: [IngressRoute]
    removed: "1.6"
    use: [projectcontour.io/v1 HTTPProxy]
    source: https://github.com/projectcontour/contour/tree/v1.6.0

Crossplane:
  - api: apiextensions.crossplane.io/v1
    kinds: [CompositeResourceDefinition]
    deprecated: "2.0"
    use: [apiextensions.crossplane.io/v2]
    source: https://github.com/crossplane/crossplane/tree/v2.0.0
  - api: apiextensions.crossplane.io/v1alpha1
    kinds: [Usage]
    deprecated: "2.0"
    use: [protection.crossplane.io/v1beta1 ClusterUsage]
    source: https://github.com/crossplane/crossplane/tree/v2.0.0
  - api: apiextensions.crossplane.io/v1alpha1
    kinds: [InfrastructureDefinition, InfrastructurePublication]
    removed: "0.13"
    source: https://github.com/crossplane/crossplane/tree/v0.13.0
  - api: apiextensions.crossplane.io/v1alpha1
    kinds: [Composition]
    removed: "1.0"
    use: [apiextensions.crossplane.io/v1]
    source: https://github.com/crossplane/crossplane/tree/v1.0.0
  - api: apiextensions.crossplane.io/v1alpha1
    kinds: [CompositeResourceDefinition]
    removed: "1.0"
    use: [apiextensions.crossplane.io/v2]
    source: https://github.com/crossplane/crossplane/tree/v1.0.0
  - api: apiextensions.crossplane.io/v1alpha1
    kinds: [CompositionRevision]
    removed: "1.13"
    use: [apiextensions.crossplane.io/v1]
    source: https://github.com/crossplane/crossplane/tree/v1.13.0
  - api: apiextensions.crossplane.io/v1alpha1
    kinds: [EnvironmentConfig]
    removed: "2.0"
    use: [apiextensions.crossplane.io/v1beta1]
    source: https://github.com/crossplane/crossplane/tree/v2.0.0
  - api: apiextensions.crossplane.io/v1beta1
    kinds: [Usage]
    deprecated: "2.0"
    use: [protection.crossplane.io/v1beta1 ClusterUsage]
    source: https://github.com/crossplane/crossplane/tree/v2.0.0
  - api: apiextensions.crossplane.io/v1beta1
    kinds: [Composition]
    removed: "1.6"
    use: [apiextensions.crossplane.io/v1]
    source: https://github.com/crossplane/crossplane/tree/v1.6.0
  - api: apiextensions.crossplane.io/v1beta1
    kinds: [CompositeResourceDefinition]
    removed: "1.6"
    use: [apiextensions.crossplane.io/v2]
    source: https://github.com/crossplane/crossplane/tree/v1.6.0
  - api: apiextensions.crossplane.io/v1beta1
    kinds: [CompositionRevision]
    removed: "2.0"
    use: [apiextensions.crossplane.io/v1]
    source: https://github.com/crossplane/crossplane/tree/v2.0.0
  - api: pkg.crossplane.io/v1alpha1
    kinds: [Configuration, ConfigurationRevision, Provider, ProviderRevision]
    removed: "1.0"
    use: [pkg.crossplane.io/v1]
    source: https://github.com/crossplane/crossplane/tree/v1.0.0
  - api: pkg.crossplane.io/v1alpha1
    kinds: [Lock]
    removed: "1.11"
    use: [pkg.crossplane.io/v1beta1]
    source: https://github.com/crossplane/crossplane/tree/v1.11.0
  - api: pkg.crossplane.io/v1alpha1
    kinds: [ControllerConfig]
    removed: "2.0"
    use: [pkg.crossplane.io/v1beta1 DeploymentRuntimeConfig]
    source: https://github.com/crossplane/crossplane/tree/v2.0.0
  - api: pkg.crossplane.io/v1beta1
    kinds: [Configuration, ConfigurationRevision, Provider, ProviderRevision]
    removed: "1.6"
    use: [pkg.crossplane.io/v1]
    source: https://github.com/crossplane/crossplane/tree/v1.6.0

CSI Snapshotter:
  - api: groupsnapshot.storage.k8s.io/v1alpha1
    kinds: [VolumeGroupSnapshot, VolumeGroupSnapshotClass, VolumeGroupSnapshotContent]
    removed: "8.2"
    use: [groupsnapshot.storage.k8s.io/v1]
    source: https://github.com/kubernetes-csi/external-snapshotter/tree/v8.2.0
  - api: groupsnapshot.storage.k8s.io/v1beta1
    kinds: [VolumeGroupSnapshot, VolumeGroupSnapshotClass, VolumeGroupSnapshotContent]
    deprecated: "8.4"
    use: [groupsnapshot.storage.k8s.io/v1]
    source: https://github.com/kubernetes-csi/external-snapshotter/tree/v8.4.0
  - api: snapshot.storage.k8s.io/v1beta1
    kinds: [VolumeSnapshot, VolumeSnapshotClass, VolumeSnapshotContent]
    removed: "6.0"
    use: [snapshot.storage.k8s.io/v1]
    source: https://github.com/kubernetes-csi/external-snapshotter/tree/v6.0.0

ECK:
  - api: apm.k8s.elastic.co/v1alpha1
    kinds: [ApmServer]
    removed: "1.0"
    use: [apm.k8s.elastic.co/v1]
    source: https://github.com/elastic/cloud-on-k8s/tree/1.0.0
  - api: elasticsearch.k8s.elastic.co/v1alpha1
    kinds: [ClusterLicense, EnterpriseLicense, RemoteCluster, User]
    removed: "0.9"
    source: https://github.com/elastic/cloud-on-k8s/tree/0.9.0
  - api: elasticsearch.k8s.elastic.co/v1alpha1
    kinds: [TrustRelationship]
    removed: "1.0"
    source: https://github.com/elastic/cloud-on-k8s/tree/1.0.0
  - api: elasticsearch.k8s.elastic.co/v1alpha1
    kinds: [Elasticsearch]
    removed: "1.0"
    use: [elasticsearch.k8s.elastic.co/v1]
    source: https://github.com/elastic/cloud-on-k8s/tree/1.0.0
  - api: kibana.k8s.elastic.co/v1alpha1
    kinds: [Kibana]
    removed: "1.0"
    use: [kibana.k8s.elastic.co/v1]
    source: https://github.com/elastic/cloud-on-k8s/tree/1.0.0

Envoy Gateway:
  - api: gateway.envoyproxy.io/v1alpha1
    kinds: [AuthenticationFilter, RateLimitFilter]
    removed: "0.6"
    source: https://github.com/envoyproxy/gateway/tree/v0.6.0

# The versions are those of Flux itself. Each source is the controller release that this Flux version contains.
Flux:
  - api: helm.toolkit.fluxcd.io/v2alpha1
    kinds: [HelmRelease]
    removed: "0.1"
    use: [helm.toolkit.fluxcd.io/v2]
    source: https://github.com/fluxcd/helm-controller/tree/v0.1.0
  - api: helm.toolkit.fluxcd.io/v2beta1
    kinds: [HelmRelease]
    removed: "2.7"
    use: [helm.toolkit.fluxcd.io/v2]
    source: https://github.com/fluxcd/helm-controller/tree/v1.4.0
  - api: helm.toolkit.fluxcd.io/v2beta2
    kinds: [HelmRelease]
    removed: "2.8"
    use: [helm.toolkit.fluxcd.io/v2]
    source: https://github.com/fluxcd/helm-controller/tree/v1.5.0
  - api: image.toolkit.fluxcd.io/v1alpha1
    kinds: [ImageUpdateAutomation]
    removed: "0.37"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-automation-controller/tree/v0.27.0
  - api: image.toolkit.fluxcd.io/v1alpha1
    kinds: [ImagePolicy, ImageRepository]
    removed: "0.37"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-reflector-controller/tree/v0.23.0
  - api: image.toolkit.fluxcd.io/v1alpha2
    kinds: [ImageUpdateAutomation]
    removed: "0.37"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-automation-controller/tree/v0.27.0
  - api: image.toolkit.fluxcd.io/v1alpha2
    kinds: [ImagePolicy, ImageRepository]
    removed: "0.37"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-reflector-controller/tree/v0.23.0
  - api: image.toolkit.fluxcd.io/v1beta1
    kinds: [ImageUpdateAutomation]
    removed: "2.7"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-automation-controller/tree/v1.0.0
  - api: image.toolkit.fluxcd.io/v1beta1
    kinds: [ImagePolicy, ImageRepository]
    removed: "2.7"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-reflector-controller/tree/v1.0.0
  - api: image.toolkit.fluxcd.io/v1beta2
    kinds: [ImageUpdateAutomation]
    removed: "2.9"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-automation-controller/tree/v1.2.0
  - api: image.toolkit.fluxcd.io/v1beta2
    kinds: [ImagePolicy, ImageRepository]
    removed: "2.9"
    use: [image.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/image-reflector-controller/tree/v1.2.0
  - api: kustomize.toolkit.fluxcd.io/v1beta1
    kinds: [Kustomization]
    removed: "2.7"
    use: [kustomize.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/kustomize-controller/tree/v1.7.0
  - api: kustomize.toolkit.fluxcd.io/v1beta2
    kinds: [Kustomization]
    removed: "2.8"
    use: [kustomize.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/kustomize-controller/tree/v1.8.0
  - api: notification.toolkit.fluxcd.io/v1beta1
    kinds: [Receiver]
    removed: "2.7"
    use: [notification.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/notification-controller/tree/v1.7.0
  - api: notification.toolkit.fluxcd.io/v1beta1
    kinds: [Alert, Provider]
    removed: "2.7"
    use: [notification.toolkit.fluxcd.io/v1beta3]
    source: https://github.com/fluxcd/notification-controller/tree/v1.7.0
  - api: notification.toolkit.fluxcd.io/v1beta2
    kinds: [Receiver]
    removed: "2.9"
    use: [notification.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/notification-controller/tree/v1.9.0
  - api: notification.toolkit.fluxcd.io/v1beta2
    kinds: [Alert, Provider]
    removed: "2.9"
    use: [notification.toolkit.fluxcd.io/v1beta3]
    source: https://github.com/fluxcd/notification-controller/tree/v1.9.0
  - api: source.toolkit.fluxcd.io/v1beta1
    kinds: [Bucket, GitRepository, HelmChart, HelmRepository]
    removed: "2.7"
    use: [source.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/source-controller/tree/v1.7.0
  - api: source.toolkit.fluxcd.io/v1beta2
    kinds: [Bucket, GitRepository, HelmChart, HelmRepository, OCIRepository]
    removed: "2.8"
    use: [source.toolkit.fluxcd.io/v1]
    source: https://github.com/fluxcd/source-controller/tree/v1.8.0

Gatekeeper:
  - api: externaldata.gatekeeper.sh/v1alpha1
    kinds: [Provider]
    deprecated: "3.11"
    use: [externaldata.gatekeeper.sh/v1beta1]
    source: https://github.com/open-policy-agent/gatekeeper/tree/v3.11.0

Grafana Operator:
  - api: integreatly.org/v1alpha1
    kinds: [Grafana, GrafanaDashboard, GrafanaFolder]
    removed: "5.0"
    use: [grafana.integreatly.org/v1beta1]
    source: https://github.com/grafana/grafana-operator/tree/v5.0.0
  - api: integreatly.org/v1alpha1
    kinds: [GrafanaNotificationChannel]
    removed: "5.0"
    use: [grafana.integreatly.org/v1beta1 GrafanaContactPoint]
    source: https://github.com/grafana/grafana-operator/tree/v5.0.0
  - api: integreatly.org/v1alpha1
    kinds: [GrafanaDataSource]
    removed: "5.0"
    use: [grafana.integreatly.org/v1beta1 GrafanaDatasource]
    source: https://github.com/grafana/grafana-operator/tree/v5.0.0

K8up:
  - api: backup.appuio.ch/v1alpha1
    kinds: [EffectiveSchedule]
    removed: "2.0"
    source: https://github.com/k8up-io/k8up/tree/v2.0.0
  - api: backup.appuio.ch/v1alpha1
    kinds: [Archive, Backup, Check, PreBackupPod, Prune, Restore, Schedule, Snapshot]
    removed: "2.0"
    use: [k8up.io/v1]
    source: https://github.com/k8up-io/k8up/tree/v2.0.0
  - api: k8up.io/v1
    kinds: [EffectiveSchedule]
    removed: "2.6"
    source: https://github.com/k8up-io/k8up/tree/v2.6.0

Karpenter:
  - api: karpenter.k8s.aws/v1alpha1
    kinds: [AWSNodeTemplate]
    removed: "0.33"
    use: [karpenter.k8s.aws/v1 EC2NodeClass]
    source: https://github.com/aws/karpenter-provider-aws/tree/v0.33.0
  - api: karpenter.k8s.aws/v1beta1
    kinds: [EC2NodeClass]
    removed: "1.1"
    use: [karpenter.k8s.aws/v1]
    source: https://github.com/aws/karpenter-provider-aws/tree/v1.1.0
  - api: karpenter.sh/v1alpha3
    kinds: [Provisioner]
    removed: "0.4"
    use: [karpenter.sh/v1 NodePool]
    source: https://github.com/aws/karpenter-provider-aws/tree/v0.4.0
  - api: karpenter.sh/v1alpha4
    kinds: [Provisioner]
    removed: "0.5"
    use: [karpenter.sh/v1 NodePool]
    source: https://github.com/aws/karpenter-provider-aws/tree/v0.5.0
  - api: karpenter.sh/v1alpha5
    kinds: [Machine]
    removed: "0.33"
    use: [karpenter.sh/v1 NodeClaim]
    source: https://github.com/aws/karpenter-provider-aws/tree/v0.33.0
  - api: karpenter.sh/v1alpha5
    kinds: [Provisioner]
    removed: "0.33"
    use: [karpenter.sh/v1 NodePool]
    source: https://github.com/aws/karpenter-provider-aws/tree/v0.33.0
  - api: karpenter.sh/v1beta1
    kinds: [NodeClaim, NodePool]
    removed: "1.1"
    use: [karpenter.sh/v1]
    source: https://github.com/aws/karpenter-provider-aws/tree/v1.1.0

KEDA:
  - api: keda.k8s.io/v1alpha1
    kinds: [ScaledObject, TriggerAuthentication]
    removed: "2.0"
    use: [keda.sh/v1alpha1]
    source: https://github.com/kedacore/keda/tree/v2.0.0

Knative Eventing:
  - api: eventing.knative.dev/v1alpha1
    kinds: [Channel]
    removed: "0.10"
    use: [messaging.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.10.0
  - api: eventing.knative.dev/v1alpha1
    kinds: [Trigger]
    removed: "0.16"
    use: [eventing.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.16.0
  - api: eventing.knative.dev/v1alpha1
    kinds: [EventType]
    removed: "0.16"
    use: [eventing.knative.dev/v1beta3]
    source: https://github.com/knative/eventing/tree/v0.16.0
  - api: eventing.knative.dev/v1alpha1
    kinds: [Broker]
    removed: "0.20"
    use: [eventing.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.20.0
  - api: eventing.knative.dev/v1alpha1
    kinds: [ClusterChannelProvisioner]
    removed: "0.9"
    source: https://github.com/knative/eventing/tree/v0.9.0
  - api: eventing.knative.dev/v1alpha1
    kinds: [Subscription]
    removed: "0.9"
    use: [messaging.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.9.0
  - api: eventing.knative.dev/v1beta1
    kinds: [EventType]
    deprecated: "1.13"
    use: [eventing.knative.dev/v1beta3]
    source: https://github.com/knative/eventing/tree/knative-v1.13.0
  - api: eventing.knative.dev/v1beta1
    kinds: [Broker, Trigger]
    removed: "0.23"
    use: [eventing.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.23.0
  - api: flows.knative.dev/v1alpha1
    kinds: [Parallel, Sequence]
    removed: "0.16"
    use: [flows.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.16.0
  - api: flows.knative.dev/v1beta1
    kinds: [Parallel, Sequence]
    removed: "0.23"
    use: [flows.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.23.0
  - api: messaging.knative.dev/v1alpha1
    kinds: [Parallel, Sequence]
    removed: "0.13"
    use: [flows.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.13.0
  - api: messaging.knative.dev/v1alpha1
    kinds: [Channel, InMemoryChannel, Subscription]
    removed: "0.16"
    use: [messaging.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.16.0
  - api: messaging.knative.dev/v1alpha1
    kinds: [Choice]
    removed: "0.9"
    use: [flows.knative.dev/v1 Parallel]
    source: https://github.com/knative/eventing/tree/v0.9.0
  - api: messaging.knative.dev/v1beta1
    kinds: [Channel, InMemoryChannel, Subscription]
    removed: "0.23"
    use: [messaging.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.23.0
  - api: sources.eventing.knative.dev/v1alpha1
    kinds: [ApiServerSource, ContainerSource, SinkBinding]
    removed: "0.14"
    use: [sources.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.14.0
  - api: sources.eventing.knative.dev/v1alpha1
    kinds: [CronJobSource]
    removed: "0.14"
    use: [sources.knative.dev/v1 PingSource]
    source: https://github.com/knative/eventing/tree/v0.14.0
  - api: sources.knative.dev/v1alpha1
    kinds: [PingSource]
    removed: "0.16"
    use: [sources.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.16.0
  - api: sources.knative.dev/v1alpha1
    kinds: [ApiServerSource, SinkBinding]
    removed: "0.23"
    use: [sources.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.23.0
  - api: sources.knative.dev/v1alpha2
    kinds: [ApiServerSource, ContainerSource, PingSource, SinkBinding]
    removed: "0.23"
    use: [sources.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.23.0
  - api: sources.knative.dev/v1beta1
    kinds: [ApiServerSource, ContainerSource, PingSource, SinkBinding]
    removed: "0.23"
    use: [sources.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/v0.23.0
  - api: sources.knative.dev/v1beta2
    kinds: [PingSource]
    deprecated: "1.13"
    use: [sources.knative.dev/v1]
    source: https://github.com/knative/eventing/tree/knative-v1.13.0

Knative Serving:
  - api: serving.knative.dev/v1alpha1
    kinds: [Configuration, Revision, Route, Service]
    removed: "0.19"
    use: [serving.knative.dev/v1]
    source: https://github.com/knative/serving/tree/v0.19.0
  - api: serving.knative.dev/v1alpha1
    kinds: [DomainMapping]
    removed: "1.12"
    use: [serving.knative.dev/v1beta1]
    source: https://github.com/knative/serving/tree/knative-v1.12.0
  - api: serving.knative.dev/v1beta1
    kinds: [Configuration, Revision, Route, Service]
    removed: "0.19"
    use: [serving.knative.dev/v1]
    source: https://github.com/knative/serving/tree/v0.19.0

Kueue:
  - api: kueue.x-k8s.io/v1alpha1
    kinds: [Cohort]
    removed: "0.13"
    use: [kueue.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/kueue/tree/v0.13.0
  - api: kueue.x-k8s.io/v1alpha1
    kinds: [Topology]
    removed: "0.14"
    use: [kueue.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/kueue/tree/v0.14.0
  - api: kueue.x-k8s.io/v1alpha1
    kinds: [ClusterQueue, ResourceFlavor, Workload]
    removed: "0.2"
    use: [kueue.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/kueue/tree/v0.2.0
  - api: kueue.x-k8s.io/v1alpha1
    kinds: [Queue]
    removed: "0.2"
    use: [kueue.x-k8s.io/v1beta2 LocalQueue]
    source: https://github.com/kubernetes-sigs/kueue/tree/v0.2.0
  - api: kueue.x-k8s.io/v1alpha1
    kinds: [MultiKueueCluster, MultiKueueConfig]
    removed: "0.9"
    use: [kueue.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/kueue/tree/v0.9.0
  - api: kueue.x-k8s.io/v1alpha2
    kinds: [ClusterQueue, LocalQueue, ResourceFlavor, Workload]
    removed: "0.3"
    use: [kueue.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/kueue/tree/v0.3.0
  - api: kueue.x-k8s.io/v1beta1
    kinds: [AdmissionCheck, ClusterQueue, Cohort, LocalQueue, MultiKueueCluster, ProvisioningRequestConfig, ResourceFlavor, Topology, Workload, WorkloadPriorityClass]
    deprecated: "0.16"
    use: [kueue.x-k8s.io/v1beta2]
    source: https://github.com/kubernetes-sigs/kueue/tree/v0.16.0

Kyverno:
  - api: kyverno.io/v1
    kinds: [NamespacedPolicyViolation]
    removed: "1.1"
    source: https://github.com/kyverno/kyverno/tree/v1.1.0
  - api: kyverno.io/v1
    kinds: [GenerateRequest]
    removed: "1.10"
    use: [kyverno.io/v2 UpdateRequest]
    source: https://github.com/kyverno/kyverno/tree/v1.10.0
  - api: kyverno.io/v1
    kinds: [ClusterPolicyViolation, PolicyViolation]
    removed: "1.3"
    source: https://github.com/kyverno/kyverno/tree/v1.3.0
  - api: kyverno.io/v1alpha1
    kinds: [PolicyViolation]
    removed: "0.10"
    source: https://github.com/kyverno/kyverno/tree/v0.10.0
  - api: kyverno.io/v1alpha1
    kinds: [Policy]
    removed: "0.10"
    use: [kyverno.io/v1]
    source: https://github.com/kyverno/kyverno/tree/v0.10.0
  - api: kyverno.io/v1alpha1
    kinds: [ClusterPolicyViolation]
    removed: "1.0"
    source: https://github.com/kyverno/kyverno/tree/v1.0.0
  - api: kyverno.io/v1alpha1
    kinds: [ClusterPolicy]
    removed: "1.0"
    use: [kyverno.io/v1]
    source: https://github.com/kyverno/kyverno/tree/v1.0.0
  - api: kyverno.io/v1alpha1
    kinds: [ClusterReportChangeRequest, ReportChangeRequest]
    removed: "1.7"
    source: https://github.com/kyverno/kyverno/tree/v1.7.0
  - api: kyverno.io/v1alpha2
    kinds: [AdmissionReport, BackgroundScanReport, ClusterAdmissionReport, ClusterBackgroundScanReport]
    removed: "1.13"
    source: https://github.com/kyverno/kyverno/tree/v1.13.0
  - api: kyverno.io/v1alpha2
    kinds: [ClusterReportChangeRequest, ReportChangeRequest]
    removed: "1.8"
    source: https://github.com/kyverno/kyverno/tree/v1.8.0
  - api: kyverno.io/v1beta1
    kinds: [UpdateRequest]
    removed: "1.16"
    use: [kyverno.io/v2]
    source: https://github.com/kyverno/kyverno/tree/v1.16.0
  - api: kyverno.io/v2
    kinds: [AdmissionReport, BackgroundScanReport, ClusterAdmissionReport, ClusterBackgroundScanReport]
    removed: "1.13"
    source: https://github.com/kyverno/kyverno/tree/v1.13.0
  - api: kyverno.io/v2alpha1
    kinds: [GlobalContextEntry]
    deprecated: "1.17"
    use: [kyverno.io/v2]
    source: https://github.com/kyverno/kyverno/tree/v1.17.0
  - api: kyverno.io/v2alpha1
    kinds: [CleanupPolicy, ClusterCleanupPolicy, PolicyException]
    removed: "1.12"
    use: [kyverno.io/v2]
    source: https://github.com/kyverno/kyverno/tree/v1.12.0
  - api: kyverno.io/v2beta1
    kinds: [CleanupPolicy, ClusterCleanupPolicy, PolicyException]
    deprecated: "1.13"
    use: [kyverno.io/v2]
    source: https://github.com/kyverno/kyverno/tree/v1.13.0
  - api: policies.kyverno.io/v1alpha1
    kinds: [DeletingPolicy, GeneratingPolicy, ImageValidatingPolicy, MutatingPolicy, PolicyException, ValidatingPolicy]
    deprecated: "1.17"
    use: [policies.kyverno.io/v1]
    source: https://github.com/kyverno/kyverno/tree/v1.17.0
  - api: wgpolicyk8s.io/v1alpha1
    kinds: [ClusterPolicyReport, PolicyReport]
    removed: "1.7"
    use: [wgpolicyk8s.io/v1alpha2]
    source: https://github.com/kyverno/kyverno/tree/v1.7.0

Longhorn:
  - api: longhorn.io/v1beta1
    kinds: [BackingImage, BackingImageDataSource, BackingImageManager, Backup, BackupTarget, BackupVolume, Engine, EngineImage, InstanceManager, Node, RecurringJob, Replica, Setting, ShareManager, Volume]
    removed: "1.9"
    use: [longhorn.io/v1beta2]
    source: https://github.com/longhorn/longhorn/tree/v1.9.0
  - api: longhorn.rancher.io/v1alpha1
    kinds: [Engine, EngineImage, InstanceManager, Node, Replica, Setting, Volume]
    removed: "1.0"
    use: [longhorn.io/v1beta2]
    source: https://github.com/longhorn/longhorn/tree/v1.0.0

MetalLB:
  - api: metallb.io/v1alpha1
    kinds: [AddressPool]
    removed: "0.15"
    use: [metallb.io/v1beta1 IPAddressPool]
    source: https://github.com/metallb/metallb/tree/v0.15.0
  - api: metallb.io/v1beta1
    kinds: [BGPPeer]
    deprecated: "0.15"
    use: [metallb.io/v1beta2]
    source: https://github.com/metallb/metallb/tree/v0.15.0
  - api: metallb.io/v1beta1
    kinds: [AddressPool]
    removed: "0.15"
    use: [metallb.io/v1beta1 IPAddressPool]
    source: https://github.com/metallb/metallb/tree/v0.15.0

NGINX Ingress:
  - api: k8s.nginx.org/v1alpha1
    kinds: [VirtualServer, VirtualServerRoute]
    removed: "1.6"
    use: [k8s.nginx.org/v1]
    source: https://github.com/nginx/kubernetes-ingress/tree/v1.6.0
  - api: k8s.nginx.org/v1alpha1
    kinds: [GlobalConfiguration, Policy, TransportServer]
    removed: "4.0"
    use: [k8s.nginx.org/v1]
    source: https://github.com/nginx/kubernetes-ingress/tree/v4.0.0

OLM API:
  - api: operators.coreos.com/v2alpha1
    kinds: [Operator]
    removed: "0.4"
    use: [operators.coreos.com/v1]
    source: https://github.com/operator-framework/api/tree/v0.4.0

OpenTelemetry Operator:
  - api: opentelemetry.io/v1alpha1
    kinds: [OpenTelemetryCollector]
    deprecated: "0.99"
    use: [opentelemetry.io/v1beta1]
    source: https://github.com/open-telemetry/opentelemetry-operator/tree/v0.99.0
  - api: opentelemetry.io/v1alpha1
    kinds: [OpenTelemetryService]
    removed: "0.2"
    use: [opentelemetry.io/v1beta1 OpenTelemetryCollector]
    source: https://github.com/open-telemetry/opentelemetry-operator/tree/v0.2.0
  - api: opentelemetry.io/v1beta1
    kinds: [TargetAllocator]
    removed: "0.101"
    use: [opentelemetry.io/v1alpha1]
    source: https://github.com/open-telemetry/opentelemetry-operator/tree/v0.101.0

Percona PostgreSQL:
  - api: pg.percona.com/v1
    kinds: [Pgcluster, Pgpolicy, Pgreplica, Pgtask]
    removed: "2.0"
    source: https://github.com/percona/percona-postgresql-operator/tree/v2.0.0
  - api: pg.percona.com/v1
    kinds: [PerconaPGCluster]
    removed: "2.0"
    use: [pgv2.percona.com/v2]
    source: https://github.com/percona/percona-postgresql-operator/tree/v2.0.0
  - api: pg.percona.com/v2beta1
    kinds: [PerconaPGBackup, PerconaPGCluster, PerconaPGRestore]
    removed: "2.2"
    use: [pgv2.percona.com/v2]
    source: https://github.com/percona/percona-postgresql-operator/tree/v2.2.0

Rook:
  - api: cassandra.rook.io/v1alpha1
    kinds: [Cluster]
    removed: "1.8"
    source: https://github.com/rook/rook/tree/v1.8.0
  - api: ceph.rook.io/v1beta1
    kinds: [Pool]
    removed: "0.9"
    use: [ceph.rook.io/v1 CephBlockPool]
    source: https://github.com/rook/rook/tree/v0.9.0
  - api: ceph.rook.io/v1beta1
    kinds: [Cluster]
    removed: "0.9"
    use: [ceph.rook.io/v1 CephCluster]
    source: https://github.com/rook/rook/tree/v0.9.0
  - api: ceph.rook.io/v1beta1
    kinds: [Filesystem]
    removed: "0.9"
    use: [ceph.rook.io/v1 CephFilesystem]
    source: https://github.com/rook/rook/tree/v0.9.0
  - api: ceph.rook.io/v1beta1
    kinds: [ObjectStore]
    removed: "0.9"
    use: [ceph.rook.io/v1 CephObjectStore]
    source: https://github.com/rook/rook/tree/v0.9.0
  - api: edgefs.rook.io/v1
    kinds: [Cluster, ISCSI, ISGW, NFS, S3, S3X, SMB, SWIFT]
    removed: "1.6"
    source: https://github.com/rook/rook/tree/v1.6.0
  - api: edgefs.rook.io/v1alpha1
    kinds: [Cluster, ISCSI, NFS, S3, S3X]
    removed: "1.0"
    source: https://github.com/rook/rook/tree/v1.0.0
  - api: edgefs.rook.io/v1beta1
    kinds: [Cluster, ISCSI, ISGW, NFS, S3, S3X, SWIFT]
    removed: "1.1"
    source: https://github.com/rook/rook/tree/v1.1.0
  - api: nfs.rook.io/v1alpha1
    kinds: [NFSServer]
    removed: "1.8"
    source: https://github.com/rook/rook/tree/v1.8.0
  - api: rook.io/v1alpha2
    kinds: [Volume]
    removed: "1.8"
    source: https://github.com/rook/rook/tree/v1.8.0

Strimzi:
  - api: core.strimzi.io/v1beta2
    kinds: [StrimziPodSet]
    removed: "1.0"
    use: [core.strimzi.io/v1]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/1.0.0
  - api: kafka.strimzi.io/v1alpha1
    kinds: [Kafka, KafkaBridge, KafkaConnect, KafkaConnector, KafkaMirrorMaker2, KafkaRebalance]
    removed: "0.23"
    use: [kafka.strimzi.io/v1]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.23.0
  - api: kafka.strimzi.io/v1alpha1
    kinds: [KafkaConnectS2I]
    removed: "0.23"
    use: [kafka.strimzi.io/v1 KafkaConnect]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.23.0
  - api: kafka.strimzi.io/v1alpha1
    kinds: [KafkaMirrorMaker]
    removed: "0.23"
    use: [kafka.strimzi.io/v1 KafkaMirrorMaker2]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.23.0
  - api: kafka.strimzi.io/v1alpha1
    kinds: [KafkaTopic, KafkaUser]
    removed: "1.0"
    use: [kafka.strimzi.io/v1]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/1.0.0
  - api: kafka.strimzi.io/v1beta1
    kinds: [Kafka, KafkaConnect]
    removed: "0.23"
    use: [kafka.strimzi.io/v1]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.23.0
  - api: kafka.strimzi.io/v1beta1
    kinds: [KafkaConnectS2I]
    removed: "0.23"
    use: [kafka.strimzi.io/v1 KafkaConnect]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.23.0
  - api: kafka.strimzi.io/v1beta1
    kinds: [KafkaMirrorMaker]
    removed: "0.23"
    use: [kafka.strimzi.io/v1 KafkaMirrorMaker2]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.23.0
  - api: kafka.strimzi.io/v1beta1
    kinds: [KafkaTopic, KafkaUser]
    removed: "1.0"
    use: [kafka.strimzi.io/v1]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/1.0.0
  - api: kafka.strimzi.io/v1beta2
    kinds: [KafkaConnectS2I]
    removed: "0.25"
    use: [kafka.strimzi.io/v1 KafkaConnect]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.25.0
  - api: kafka.strimzi.io/v1beta2
    kinds: [KafkaMirrorMaker]
    removed: "0.46"
    use: [kafka.strimzi.io/v1 KafkaMirrorMaker2]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/0.46.0
  - api: kafka.strimzi.io/v1beta2
    kinds: [Kafka, KafkaBridge, KafkaConnect, KafkaConnector, KafkaMirrorMaker2, KafkaNodePool, KafkaRebalance, KafkaTopic, KafkaUser]
    removed: "1.0"
    use: [kafka.strimzi.io/v1]
    source: https://github.com/strimzi/strimzi-kafka-operator/tree/1.0.0

Tekton:
  - api: resolution.tekton.dev/v1alpha1
    kinds: [ResolutionRequest]
    deprecated: "0.41"
    use: [resolution.tekton.dev/v1beta1]
    source: https://github.com/tektoncd/pipeline/tree/v0.41.0
  - api: tekton.dev/v1alpha1
    kinds: [Condition]
    removed: "0.37"
    source: https://github.com/tektoncd/pipeline/tree/v0.37.0
  - api: tekton.dev/v1alpha1
    kinds: [Pipeline, PipelineRun, Task, TaskRun]
    removed: "0.39"
    use: [tekton.dev/v1]
    source: https://github.com/tektoncd/pipeline/tree/v0.39.0
  - api: tekton.dev/v1alpha1
    kinds: [ClusterTask]
    removed: "0.39"
    use: [tekton.dev/v1 Task]
    source: https://github.com/tektoncd/pipeline/tree/v0.39.0
  - api: tekton.dev/v1alpha1
    kinds: [PipelineResource]
    removed: "0.46"
    source: https://github.com/tektoncd/pipeline/tree/v0.46.0
  - api: tekton.dev/v1alpha1
    kinds: [Run]
    removed: "0.47"
    use: [tekton.dev/v1beta1 CustomRun]
    source: https://github.com/tektoncd/pipeline/tree/v0.47.0
  - api: tekton.dev/v1beta1
    kinds: [ClusterTask]
    removed: "1.0"
    use: [tekton.dev/v1 Task]
    source: https://github.com/tektoncd/pipeline/tree/v1.0.0

Tekton Triggers:
  - api: tekton.dev/v1alpha1
    kinds: [ClusterTriggerBinding, EventListener, TriggerBinding, TriggerTemplate]
    removed: "0.4"
    use: [triggers.tekton.dev/v1beta1]
    source: https://github.com/tektoncd/triggers/tree/v0.4.0

Velero:
  - api: ark.heptio.com/v1
    kinds: [Config]
    removed: "0.10"
    source: https://github.com/vmware-tanzu/velero/tree/v0.10.0
  - api: ark.heptio.com/v1
    kinds: [Backup, BackupStorageLocation, DeleteBackupRequest, DownloadRequest, PodVolumeBackup, PodVolumeRestore, Restore, Schedule, VolumeSnapshotLocation]
    removed: "0.11"
    use: [velero.io/v1]
    source: https://github.com/vmware-tanzu/velero/tree/v0.11.0
  - api: ark.heptio.com/v1
    kinds: [ResticRepository]
    removed: "0.11"
    use: [velero.io/v1 BackupRepository]
    source: https://github.com/vmware-tanzu/velero/tree/v0.11.0
