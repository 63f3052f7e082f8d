summary: Workload is not selected by any NetworkPolicy
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  Pods without a policy accept connections from every pod in the cluster, including compromised ones. Once a policy
  selects them, only the traffic in its rules is allowed in that direction.

  The `directions` parameter selects the cases to check: `ingress` and `egress`. Cilium policies also count. The rule
  skips pods on the host network and namespaces with Calico policies.
links:
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/
peers:
  kube-linter: [non-isolated-pod]
  kube-score: [pod-networkpolicy]
  polaris: [missingNetworkPolicy]
  checkov: [CKV2_K8S_6]
  kics: [0401f71b-9c1e-4821-ab15-a955caa621be]
  kubescape: [C-0030, C-0260]
  popeye: ["1204", "1205"]
target: workload
params: {directions: [ingress, egress]}
help: add a NetworkPolicy whose `podSelector` matches the pods
cases:
  ingress: {}
  egress: {default: opt-in}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      #                ^^^ no NetworkPolicy restricts egress from Deployment `web`
      #                ^^^ no NetworkPolicy restricts ingress to Deployment `web`
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: db, namespace: shop}
      spec: {podSelector: {matchLabels: {app: db}}}
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      #                ^^^ no NetworkPolicy restricts egress from Pod `web`
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: all, namespace: shop}
      spec: {podSelector: {}, ingress: []}
    - |
      # A Cilium policy for other pods.
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      #                ^^^ no NetworkPolicy restricts egress from Pod `web`
      #                ^^^ no NetworkPolicy restricts ingress to Pod `web`
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: db, namespace: shop}
      specs: [{endpointSelector: {matchLabels: {k8s:app: db}}, ingress: [{}], egress: [{}]}]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web, namespace: shop}
      spec: {podSelector: {matchExpressions: [{key: app, operator: In, values: [web, api]}]}, egress: [{}]}
    - |
      # Pods on the host network, and pods that another kind of policy selects.
      apiVersion: v1
      kind: Pod
      metadata: {name: agent, namespace: agents}
      spec: {hostNetwork: true, containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: all, namespace: shop}
      spec: {endpointSelector: {}, ingress: [{}]}
      ---
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: shops}
      spec: {endpointSelector: {matchLabels: {k8s:io.kubernetes.pod.namespace: shop}}, egress: [{}]}
