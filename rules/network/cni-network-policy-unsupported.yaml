summary: Network plugin does not enforce NetworkPolicies
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  The API server accepts every NetworkPolicy, but the network plugin must enforce it. Flannel and the basic CNI plugins
  do not, so policies have no effect.

  The rule checks CNI configuration in ConfigMaps. It reports nothing if the file set has a policy controller: Calico,
  Cilium, kube-router, kube-network-policies or Weave.
links:
  - https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  - https://github.com/flannel-io/flannel/blob/master/Documentation/netpol.md
peers:
  kics: [03aabc8c-35d6-481e-9c85-20139cf72d23]
  kubescape: [C-0205]
  nsa: ["3.0"]
  cis: ["5.3.1"]
target: object
kinds: [core/ConfigMap]
help: add a policy controller, or use a plugin that enforces NetworkPolicies
examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kube-flannel-cfg, namespace: kube-flannel}
      data:
        cni-conf.json: '{"name": "cbr0", "plugins": [{"type": "flannel"}, {"type": "portmap"}]}'
      # ^^^^^^^^^^^^^ network plugin `flannel` does not enforce NetworkPolicies
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed, namespace: shop}
      #                ------ NetworkPolicy `closed` has no effect
      spec: {podSelector: {}}
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: network}
      data: {10-bridge.conflist: '{"plugins": [{"type": "bridge", "ipam": {"type": "host-local"}}]}'}
      #      ^^^^^^^^^^^^^^^^^^ network plugin `bridge` does not enforce NetworkPolicies
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kube-flannel-cfg}
      data: {cni-conf.json: '{"plugins": [{"type": "flannel"}]}'}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: policies}
      spec:
        selector: {matchLabels: {app: policies}}
        template:
          metadata: {labels: {app: policies}}
          spec: {containers: [{name: policies, image: "registry.k8s.io/networking/kube-network-policies:v0.9.0"}]}
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: cilium}
      data: {cni-conf.json: '{"plugins": [{"type": "cilium-cni"}]}', other.conf: "type = flannel"}
