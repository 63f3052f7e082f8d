summary: Autoscaler minimum is too low
severity: info
default: opt-in
since: 0.1.0
docs: |
  Under low load, an autoscaler scales down to `minReplicas`, which defaults to 1. A single pod is unavailable during a
  drain or restart, and takes the whole next traffic spike.

  The `min` parameter sets the required minimum. A KEDA ScaledObject can scale to 0, which is its purpose.
links:
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
peers:
  kube-linter: [hpa-minimum-three-replicas]
  kube-score: [horizontalpodautoscaler-replicas]
  polaris: [hpaMinAvailability]
  datree: [HPA_MISSING_MINREPLICAS_KEY]

target: object
params:
  min: 2
message: "{kind} `{name}` can scale down to too few replicas"
cases:
  autoscaler:
    kinds: [autoscaling/HorizontalPodAutoscaler]
    help: |
      keep at least two replicas:
      spec:
        minReplicas: 2
    assert:
      required: [spec]
      properties:
        spec:
          required: [minReplicas]
          properties: { minReplicas: { minimum: { param: min } } }
  keda:
    kinds: [keda.sh/ScaledObject]
    help: |
      keep at least two replicas:
      spec:
        minReplicaCount: 2
    assert:
      properties:
        spec:
          if: { properties: { minReplicaCount: { not: { const: 0 } } } }
          then: { properties: { minReplicaCount: { minimum: { param: min } } } }

examples:
  bad:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 1
        #            ^ HorizontalPodAutoscaler `api` can scale down to too few replicas
        maxReplicas: 4
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
      #^^^ HorizontalPodAutoscaler `web` can scale down to too few replicas
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        maxReplicas: 4
    - params: { min: 3 }
      text: |
        apiVersion: keda.sh/v1alpha1
        kind: ScaledObject
        metadata: { name: worker }
        spec:
          scaleTargetRef: { name: worker }
          minReplicaCount: 2
          #                ^ ScaledObject `worker` can scale down to too few replicas
          triggers: []
  good:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 2
        maxReplicas: 4
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: later }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: later }
        minReplicas: '${MIN}'
        maxReplicas: 4
    - |
      # Scales to zero based on a queue.
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: worker }
      spec: { scaleTargetRef: { name: worker }, minReplicaCount: 0, triggers: [] }
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: other }
      spec: { scaleTargetRef: { name: other }, triggers: [] }
