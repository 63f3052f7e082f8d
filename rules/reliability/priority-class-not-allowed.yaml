summary: Pod uses a priority class that is not allowed
severity: warning
default: on
since: 0.1.0
docs: |
  When a node is full, higher-priority pods preempt others. A team that picks the highest class can displace every other
  team's pods.

  - `list`: the class is not in the `allowed` parameter. Nothing is reported until you set it.
  - `unlisted` (opt-in): without that list, every custom class is reported for review.
  - `system` (opt-in): `system-cluster-critical` or `system-node-critical` is used outside `kube-system`. This is
    correct for many storage and network add-ons. Enable it with `--select priority-class-not-allowed/system`.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
peers:
  kube-linter: [priority-class-name]

target: pod
needs: [priorityClassName]
params:
  allowed: []
help: use an allowed class, or add this one to the `allowed` parameter
cases:
  list: {}
  unlisted:
    severity: info
    default: opt-in
  system:
    default: opt-in
    help: |
      use a custom PriorityClass:
      priorityClassName: high

examples:
  bad:
    - params: { allowed: [low, high] }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          priorityClassName: highest
          #                  ^^^^^^^ Pod `web` uses priority class `highest` (allowed: low, high)
          containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            priorityClassName: system-cluster-critical
            #                  ^^^^^^^^^^^^^^^^^^^^^^^ Deployment `web` in `shop` uses the reserved class `system-cluster-critical`
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec:
        priorityClassName: highest
        #                  ^^^^^^^ info: Pod `web` uses the unlisted priority class `highest`
        containers: [{ name: web, image: "registry.example/web:1.4.2" }]
  good:
    - params: { allowed: [low, high] }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          priorityClassName: high
          containers: [{ name: web, image: "registry.example/web:1.4.2" }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: plain }
        spec:
          containers: [{ name: web, image: "registry.example/web:1.4.2" }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: later }
        spec:
          priorityClassName: '${CLASS}'
          containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      # Without a list: a system pod, and a pod in an unknown namespace.
      apiVersion: v1
      kind: Pod
      metadata: { name: dns, namespace: kube-system }
      spec:
        priorityClassName: system-cluster-critical
        containers: [{ name: dns, image: "registry.example/dns:1.12.0" }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: storage }
      spec:
        priorityClassName: system-node-critical
        containers: [{ name: csi, image: "registry.example/csi:1.4.2" }]
