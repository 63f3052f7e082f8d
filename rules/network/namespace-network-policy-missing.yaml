summary: Namespace has no NetworkPolicy
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  Without a policy, pods in any namespace can connect to this namespace. Start with a policy that denies all ingress,
  then allow the traffic that you need.

  The rule checks Namespaces in the checked files. With `default-deny: true`, one policy must isolate all pods. It skips
  system namespaces and those with Cilium or Calico policies. A cluster-wide Cilium policy counts if it selects all
  pods.
links:
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-policies
peers:
  kubescape: [C-0049, C-0054, C-0206]
  cis: ["5.3.2"]
target: object
kinds: [core/Namespace]
params: {default-deny: false}
help: add a NetworkPolicy with an empty `podSelector` and no rules
examples:
  bad:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      #                ^^^^ Namespace `shop` has no NetworkPolicy
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed, namespace: other}
      spec: {podSelector: {}}
    - |
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      #                ^^^^ Namespace `shop` has no NetworkPolicy
      ---
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: web}
      spec: {endpointSelector: {matchLabels: {role: web}}, ingress: [{}]}
      ---
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: dns}
      spec: {endpointSelector: {}, enableDefaultDeny: {ingress: false, egress: false}, egress: [{toPorts: [{ports: [{port: "53"}]}]}]}
    - params: {default-deny: true}
      text: |
        apiVersion: v1
        kind: Namespace
        metadata: {name: shop}
        #                ^^^^ Namespace `shop` has no default-deny NetworkPolicy
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: web, namespace: shop}
        spec: {podSelector: {matchLabels: {app: web}}, ingress: [{ports: [{port: 80}]}]}
  good:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      ---
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: all}
      spec: {endpointSelector: {}, ingress: [{}]}
    - |
      apiVersion: v1
      kind: Namespace
      metadata: {name: kube-system}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web, namespace: shop}
      spec: {podSelector: {matchLabels: {app: web}}}
    - params: {default-deny: true}
      text: |
        apiVersion: v1
        kind: Namespace
        metadata: {name: shop}
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: closed, namespace: shop}
        spec: {podSelector: {}, policyTypes: [Ingress]}
