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
silences: [object-invalid]

target: object
kinds: [autoscaling/HorizontalPodAutoscaler]
help: |
  set the maximum above the minimum:
  spec:
    minReplicas: 2
    maxReplicas: 6
cases:
  equal: { severity: info }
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
        #            - minimum set here
        maxReplicas: 3
        #            ^ info: autoscaler `api` never scales: its minimum and maximum are both 3 pods
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } } }]
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        maxReplicas: 1
        #            ^ info: autoscaler `web` never scales: its minimum and maximum are both 1 pod
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 4
        #            - minimum set here
        maxReplicas: 2
        #            ^ autoscaler `api` has a maximum of 2, below its minimum of 4
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
      #^^^ autoscaler `api` has no `maxReplicas`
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
