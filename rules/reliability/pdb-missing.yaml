summary: Workload has no PodDisruptionBudget
severity: info
default: opt-in
since: 0.1.0
docs: |
  A cluster upgrade drains one node after another. It can evict all replicas before their replacements are ready. A
  PodDisruptionBudget makes the drain wait.

  The rule checks Deployments and StatefulSets whose `replicas` or autoscaler minimum is at least `min-replicas`. Case
  `open` covers workloads whose replica count is set elsewhere.

  The finding appears only with `--show possible`, unless the cluster is declared complete or the namespace has other
  budgets in the files.
links:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
peers:
  kube-score: [deployment-has-poddisruptionbudget, statefulset-has-poddisruptionbudget]
  polaris: [missingPodDisruptionBudget]
  kics: [b23e9b98-0cb6-4fc9-b257-1f3270442678, 1db3a5a5-bf75-44e5-9e44-c56cfc8b1ac5]
  popeye: ['206']

target: object
kinds: [apps/Deployment, apps/StatefulSet, extensions/Deployment]
params:
  min-replicas: 2
cases:
  open: {}
help: |
  add a budget:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: { name: api }
  spec:
    maxUnavailable: 1
    selector: { matchLabels: { app: api } } # as in the template's labels

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      #                 ^^^ Deployment `api` has 3 replicas but no PodDisruptionBudget
      spec:
        replicas: 3
        #         - 3 pods
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: other }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: other } } }
    - |
      # The autoscaler's minimum applies.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db, namespace: shop }
      #                 ^^ StatefulSet `db` has 2 replicas but no PodDisruptionBudget
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec: { containers: [{ name: db, image: "registry.example/db:16.4" }] }
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: db, namespace: shop }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: db }
        minReplicas: 2
        #            - 2 pods
        maxReplicas: 4
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: other, namespace: shop }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: other } } }
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      #                 ^^^ possible: Deployment `api` has no PodDisruptionBudget and no replica count
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        replicas: 3
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec: { maxUnavailable: 1, selector: { matchExpressions: [{ key: app, operator: In, values: [api, web] }] } }
    - |
      # A single replica, and an unknown count.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: one }
      spec:
        replicas: 1
        selector: { matchLabels: { app: one } }
        template:
          metadata: { labels: { app: one } }
          spec: { containers: [{ name: one, image: "registry.example/one:1.4.2" }] }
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
      metadata: { name: other }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: other } } }
