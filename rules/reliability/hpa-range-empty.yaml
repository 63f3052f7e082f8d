summary: Autoscaler has no range to scale in
severity: warning
default: on
since: 0.1.0
docs: |
  An autoscaler needs `maxReplicas` above `minReplicas` (default 1). Raise the maximum, or remove the autoscaler and set
  `replicas` in the workload.

  - `equal`: the replica count never changes. This often happens when only the minimum is raised.
  - `inverted`: the API server rejects a maximum below the minimum.
  - `unbounded` (opt-in): it also rejects a missing maximum.
links:
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
peers:
  polaris: [hpaMaxAvailability]

target: object
kinds: [autoscaling/HorizontalPodAutoscaler]
help: |
  set the maximum above the minimum:
  spec:
    minReplicas: 2
    maxReplicas: 6
cases:
  equal: {}
  inverted: { server: refuses }
  unbounded: { server: refuses, default: opt-in }

examples:
  bad:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 3
        #            - the lower bound
        maxReplicas: 3
        #            ^ `api` never scales: it has 3 pods at least and at most
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } } }]
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        maxReplicas: 1
        #            ^ `web` never scales: it has 1 pod at least and at most
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 4
        #            - the lower bound
        maxReplicas: 2
        #            ^ `api` is refused: its upper bound of 2 pods is below its lower bound of 4
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
      #^^^ `api` has no upper bound
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 3
  good:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 2
        maxReplicas: 6
    - |
      # A placeholder, and an autoscaler that can scale to zero.
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: '${MIN}'
        maxReplicas: 1
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: batch }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: batch }
        minReplicas: 0
        maxReplicas: 1
