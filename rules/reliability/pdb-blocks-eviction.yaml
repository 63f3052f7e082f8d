summary: PodDisruptionBudget blocks all evictions
severity: error
default: on
since: 0.1.0
docs: |
  If a budget requires every pod to stay, `kubectl drain`, cluster upgrades and node autoscalers retry forever.
  Operators then often force-delete all pods, which defeats the budget.

  Use `maxUnavailable: 1`, which works for any replica count. A single pod needs a second replica, not a budget.

  - `zero-unavailable`, `all-available`: `maxUnavailable` is 0, or `minAvailable` is 100%.
  - `single-replica`, `above-replicas` (warning): `minAvailable` is at least the replica count. Percentages round up,
    and the pods of all selected workloads count.
  - `above-hpa-minimum` (warning): drains are blocked while the autoscaler is at its minimum.
links:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
  - https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
peers:
  kube-linter: [pdb-max-unavailable, pdb-min-available]
  polaris: [pdbDisruptionsIsZero, pdbMinAvailableGreaterThanHPAMinReplicas]
  popeye: ['901']

target: object
kinds: [policy/PodDisruptionBudget]
help: |
  allow one eviction at a time:
  spec:
    maxUnavailable: 1
cases:
  zero-unavailable: {}
  all-available: {}
  single-replica: { severity: warning }
  above-replicas: { severity: warning }
  above-hpa-minimum: { severity: warning }

examples:
  bad:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
        maxUnavailable: 0
        #               ^ PodDisruptionBudget `api` allows no evictions, which blocks node drains
        selector: { matchLabels: { app: api } }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        maxUnavailable: 0%
        #               ^^ PodDisruptionBudget `web` allows no evictions, which blocks node drains
        selector: { matchLabels: { app: web } }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: queue }
      spec:
        minAvailable: "100%"
        #             ^^^^^^ PodDisruptionBudget `queue` requires all pods, which blocks node drains
        selector: { matchLabels: { app: queue } }
    - |
      # One of one, 67% of three (rounded up), and an autoscaler's minimum.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
        minAvailable: 1
        #             ^ warning: budget `api` blocks drains: it needs 1 pod, and Deployment `api` has 1
        selector: { matchLabels: { app: api } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      #                 --- 1 pod
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: db }
      spec:
        minAvailable: 67%
        #             ^^^ warning: budget `db` blocks drains: it needs 3 pods, and StatefulSet `db` has 3
        selector: { matchExpressions: [{ key: app, operator: In, values: [db, cache] }] }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        replicas: 3
        #         - 3 pods
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec: { containers: [{ name: db, image: "registry.example/db:16.4" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        minAvailable: 2
        #             ^ warning: budget `web` blocks drains: it needs 2 pods, and Deployment `web` has 2 at minimum
        selector: { matchLabels: { app: web } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "registry.example/web:1.4.2" }] }
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        minReplicas: 2
        #            - 2 pods
        maxReplicas: 9
    - |
      # KEDA scales up from zero to a single pod.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: import }
      spec:
        minAvailable: 50%
        #             ^^^ warning: budget `import` blocks drains: it needs 1 pod, and Deployment `import` has 1 at minimum
        selector: { matchLabels: { app: import } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: import }
      spec:
        selector: { matchLabels: { app: import } }
        template:
          metadata: { labels: { app: import } }
          spec: { containers: [{ name: import, image: "registry.example/import:1.4.2" }] }
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: import }
      #                 ------ 1 pod
      spec: { scaleTargetRef: { name: import }, triggers: [{ type: cron }] }
    - |
      # The API server rejects this, but the intent is clear.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec: { maxUnavailable: "0", selector: { matchLabels: { app: web } } }
      #                       ^^^ PodDisruptionBudget `web` allows no evictions, which blocks node drains
    - |
      # The API server rejects having both fields, and one of them would block evictions.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec: { minAvailable: 100%, maxUnavailable: 1, selector: { matchLabels: { app: web } } }
      #                     ^^^^ PodDisruptionBudget `web` requires all pods, which blocks node drains
  good:
    - |
      # One at a time, and percentages that allow at least one eviction.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: api } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        replicas: 1
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: db }
      spec: { minAvailable: 66%, selector: { matchLabels: { app: db } } }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        replicas: 3
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec: { containers: [{ name: db, image: "registry.example/db:16.4" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec: { maxUnavailable: 1%, selector: { matchLabels: { app: web } } }
    - |
      # Two workloads together, zero replicas, unknown counts, and no selected pods.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: both }
      spec: { minAvailable: 1, selector: { matchLabels: { team: shop } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: blue }
      spec:
        replicas: 1
        selector: { matchLabels: { app: blue } }
        template:
          metadata: { labels: { app: blue, team: shop } }
          spec: { containers: [{ name: web, image: "registry.example/web:1.4.2" }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: green }
      spec:
        replicas: 1
        selector: { matchLabels: { app: green } }
        template:
          metadata: { labels: { app: green, team: shop } }
          spec: { containers: [{ name: web, image: "registry.example/web:1.4.2" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: off }
      spec: { minAvailable: 1, selector: { matchLabels: { app: off } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: off }
      spec:
        replicas: 0
        selector: { matchLabels: { app: off } }
        template:
          metadata: { labels: { app: off } }
          spec: { containers: [{ name: off, image: "registry.example/off:1.4.2" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: later }
      spec: { minAvailable: 1, selector: { matchLabels: { app: later } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: later }
      spec:
        replicas: '${REPLICAS}'
        selector: { matchLabels: { app: later } }
        template:
          metadata: { labels: { app: later } }
          spec: { containers: [{ name: later, image: "registry.example/later:1.4.2" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: elsewhere }
      spec: { minAvailable: 3, selector: { matchLabels: { app: elsewhere } } }
