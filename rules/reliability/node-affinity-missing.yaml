summary: Workload has no node selector or node affinity
severity: info
default: opt-in
since: 0.1.0
docs: |
  Without constraints, a pod can run on any node, regardless of architecture, disks, price or owner. Use this rule if
  your nodes differ and every workload must choose.

  A node selector or a required or preferred node affinity satisfies the rule. DaemonSets are skipped.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
peers:
  kube-linter: [no-node-affinity]

target: pod
kinds: ['!apps/DaemonSet']
message: "{kind} `{name}` has no node selector or node affinity"
help: |
  select the nodes:
  nodeSelector:
    kubernetes.io/arch: amd64
assert:
  if: { required: [nodeSelector], properties: { nodeSelector: { minProperties: 1 } } }
  else:
    required: [affinity]
    properties:
      affinity:
        required: [nodeAffinity]
        properties: { nodeAffinity: { minProperties: 1 } }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
        # ^^^^ Deployment `api` has no node selector or node affinity
            containers: [{ name: api, image: "registry.example/api:1.4.2" }]
    - |
      # Pod affinity and empty values do not count.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        nodeSelector: {}
        affinity:
      # ^^^^^^^^ Pod `api` has no node selector or node affinity
          podAntiAffinity: {}
        containers: [{ name: api, image: "registry.example/api:1.4.2" }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        nodeSelector: { kubernetes.io/arch: arm64 }
        containers: [{ name: api, image: "registry.example/api:1.4.2" }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } }
        containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: node }
      spec:
        selector: { matchLabels: { app: node } }
        template:
          metadata: { labels: { app: node } }
          spec: { containers: [{ name: node, image: "registry.example/node:1.4.2" }] }
