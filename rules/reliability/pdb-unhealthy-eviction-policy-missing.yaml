summary: PodDisruptionBudget blocks eviction of unhealthy pods
severity: info
default: opt-in
since: 0.1.0
docs: |
  By default, an unready pod cannot be evicted while too few others are ready. A crash-looping Deployment then blocks
  node drains and cluster upgrades until you delete its pods.

  Set `unhealthyPodEvictionPolicy: AlwaysAllow` (Kubernetes 1.27 or later). Do not set it if unready pods do useful
  work, like a database replica that is catching up.
links:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy
peers:
  kube-linter: [pdb-unhealthy-pod-eviction-policy]

target: object
kinds: [policy/PodDisruptionBudget]
message: "{kind} `{name}` can block the eviction of unready pods"
help: |
  allow evicting unhealthy pods:
  spec:
    unhealthyPodEvictionPolicy: AlwaysAllow
fix:
  title: allow evicting unhealthy pods
  changes:
    - { set: /spec/unhealthyPodEvictionPolicy, to: AlwaysAllow }
assert:
  properties:
    spec: { required: [unhealthyPodEvictionPolicy] }

examples:
  bad:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
      #^^^ PodDisruptionBudget `api` can block the eviction of unready pods
        maxUnavailable: 1
        selector: { matchLabels: { app: api } }
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec: { minAvailable: 50%, unhealthyPodEvictionPolicy: ~, selector: { matchLabels: { app: api } } }
      #^^^ PodDisruptionBudget `api` can block the eviction of unready pods
  good:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
        maxUnavailable: 1
        unhealthyPodEvictionPolicy: AlwaysAllow
        selector: { matchLabels: { app: api } }
    - |
      # On purpose.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: db }
      spec:
        maxUnavailable: 1
        unhealthyPodEvictionPolicy: IfHealthyBudget
        selector: { matchLabels: { app: db } }
