summary: Object is in a system namespace
severity: info
default: opt-in
since: 0.1.0
docs: |
  Quotas, policies and backups often exclude system namespaces, and pods there can use the highest priority.
  Applications do not need these exemptions.

  The `namespaces` parameter lists the system namespaces. Static control-plane pods are skipped.
links:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/#initial-namespaces
peers:
  trivy: [KSV-0037]
  kics: [611ab018-c4aa-4ba2-b0f6-a448337509a6]
  nsa: ["1.12"]
target: object
unless: [static-pod]
message: "{kind} `{object}` is in the system namespace `{value}`"
help: |
  use a dedicated namespace:
  metadata:
    namespace: shop
params:
  namespaces: [kube-system, kube-public, kube-node-lease]
assert:
  properties:
    metadata:
      properties:
        namespace: { not: { enum: { param: namespaces } } }
examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: kube-system}
      #                                ^^^^^^^^^^^ ConfigMap `web` is in the system namespace `kube-system`
    - params: {namespaces: [openshift-config]}
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web, namespace: openshift-config}
        #                                ^^^^^^^^^^^^^^^^ ConfigMap `web` is in the system namespace `openshift-config`
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web, namespace: kube-system}
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
    - |
      # The kubelet starts it.
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system, labels: {component: kube-apiserver, tier: control-plane}}
      spec: {containers: [{name: kube-apiserver, image: "registry.k8s.io/kube-apiserver:v1.34.0"}]}
