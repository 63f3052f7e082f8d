summary: Workload is scaled to zero
severity: info
default: opt-in
since: 0.1.0
docs: |
  With `replicas: 0`, no pods run and the Service refuses connections. This is often set for maintenance and then
  forgotten (case `workload`).

  A HorizontalPodAutoscaler can scale up from 0 only with an external metric, because there are no pods to measure (case
  `autoscaler`).
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#replicas
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
peers:
  popeye: ['500']

target: object
message: "{kind} `{name}` has zero replicas"
help: |
  scale the workload up, or delete it:
  spec:
    replicas: 1
cases:
  workload:
    kinds: [apps/Deployment, apps/StatefulSet, apps/ReplicaSet, core/ReplicationController, argoproj.io/Rollout]
    assert:
      properties:
        spec: { properties: { replicas: { not: { const: 0 } } } }
  autoscaler:
    kinds: [autoscaling/HorizontalPodAutoscaler]
    message: "{kind} `{name}` has no metric to scale up from zero"
    help: |
      keep one pod:
      spec:
        minReplicas: 1
    assert:
      properties:
        spec:
          if: { properties: { metrics: { not: { contains: { properties: { type: { enum: [External, Object] } } } } } } }
          then: { properties: { minReplicas: { not: { const: 0 } } } }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        replicas: 0
        #         ^ StatefulSet `db` has zero replicas
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec: { containers: [{ name: db, image: "registry.example/db:16.4" }] }
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 0
        #            ^ HorizontalPodAutoscaler `api` has no metric to scale up from zero
        maxReplicas: 4
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
  good:
    - |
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
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: later }
      spec:
        replicas: '${REPLICAS}'
        selector: { matchLabels: { app: later } }
        template:
          metadata: { labels: { app: later } }
          spec: { containers: [{ name: later, image: "registry.example/later:1.4.2" }] }
    - |
      # A queue metric scales it up again.
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: worker }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
        minReplicas: 0
        maxReplicas: 4
        metrics: [{ type: External, external: { metric: { name: queue_length }, target: { type: AverageValue, averageValue: "20" } } }]
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: other }
      spec: { scaleTargetRef: { name: other }, minReplicaCount: 0, triggers: [] }
