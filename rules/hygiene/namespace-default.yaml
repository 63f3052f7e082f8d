summary: Object is in the `default` namespace
severity: info
default: opt-in
since: 0.1.0
docs: |
  Objects in `default` share quotas, policies and permissions with everything else that has no namespace. You also
  cannot remove an application by deleting its namespace.

  - `written`: the manifest sets `namespace: default`.
  - `absent`: the manifest sets no namespace, so it depends on how you apply it. Objects from a chart or kustomization
    are skipped.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/
peers:
  kube-linter: [use-namespace]
  trivy: [KSV-0110]
  checkov: [CKV_K8S_21]
  kics: [611ab018-c4aa-4ba2-b0f6-a448337509a6]
  kubescape: [C-0061, C-0212]
  datree: [WORKLOAD_INCORRECT_NAMESPACE_VALUE_DEFAULT]
  cis: ["5.7.4"]
target: object
help: |
  use a dedicated namespace:
  metadata:
    namespace: shop
cases:
  written: {}
  absent: {}
examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: default}
      #                                ^^^^^^^ ConfigMap `web` is in the `default` namespace
    - |
      apiVersion: v1
      kind: Service
      metadata:
      #^^^^^^^ Service `web` has no namespace
        name: web
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: default, namespace: default}
      ---
      # The API server creates this object.
      apiVersion: v1
      kind: Endpoints
      metadata: {name: kubernetes, namespace: default}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: default}
    - |
      # A rendered chart, and a custom resource that might be cluster-scoped.
      # Source: web/templates/config.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web}
      ---
      apiVersion: example.com/v1
      kind: Tenant
      metadata: {name: web}
    - |
      # A cluster-scoped kind.
      apiVersion: resource.k8s.io/v1alpha3
      kind: DeviceTaintRule
      metadata: {name: broken-gpus}
      spec: {taint: {key: example.com/broken, effect: NoSchedule}}
