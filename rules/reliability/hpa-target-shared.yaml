summary: Two autoscalers scale one workload
severity: error
default: on
since: 0.1.0
concern: function
class: conflict
docs: |
  Two HorizontalPodAutoscalers for one workload conflict (case `horizontal`). Older Kubernetes versions flap between
  their results every 15 seconds. Newer versions report `AmbiguousSelector` and stop scaling. A KEDA ScaledObject
  counts, because it creates a HorizontalPodAutoscaler. Put all metrics in one autoscaler, which uses the highest
  result.

  A VerticalPodAutoscaler changes the requests that utilization is measured against (case `vertical`). More pods lower
  the usage, which lowers the request and raises utilization again. Use the two autoscalers for different resources, or
  set `updateMode: "Off"` to get only recommendations.
links:
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
  - https://github.com/kubernetes/autoscaler/blob/master/vertical-pod-autoscaler/docs/known-limitations.md

target: object
kinds: [autoscaling/HorizontalPodAutoscaler, keda.sh/ScaledObject, autoscaling.k8s.io/VerticalPodAutoscaler]
help: keep one autoscaler, with the metrics of both
cases:
  horizontal: {}
  vertical:
    severity: warning
    help: |
      control only resources that the other autoscaler does not use:
      spec:
        resourcePolicy:
          containerPolicies:
            - { containerName: '*', controlledResources: [memory] }

examples:
  bad:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api-cpu }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        #                                                              --- also scaled here
        maxReplicas: 6
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api-memory }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        #                                                              ^^^ autoscalers `api-memory` and `api-cpu` both scale Deployment `api`
        maxReplicas: 6
        metrics: [{ type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 70 } } }]
    - |
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: worker }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
        #                                                              ------ also scaled here
        maxReplicas: 6
        targetCPUUtilizationPercentage: 70
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: worker-queue }
      spec:
        scaleTargetRef: { name: worker }
        #                       ^^^^^^ autoscalers `worker-queue` and `worker` both scale Deployment `worker`
        triggers: [{ type: rabbitmq, metadata: { queueName: orders, mode: QueueLength, value: "20" } }]
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        #                                                              --- also scaled here
        maxReplicas: 6
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
      ---
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: { name: api-size }
      spec:
        targetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        #                                                         ^^^ warning: autoscaler `api-size` changes the cpu request that HorizontalPodAutoscaler `api` uses
  good:
    - |
      # Each has its own resource; one of them only recommends.
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        maxReplicas: 6
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
      ---
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: { name: api }
      spec:
        targetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        resourcePolicy: { containerPolicies: [{ containerName: '*', controlledResources: [memory] }] }
      ---
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: { name: api-watch }
      spec:
        targetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        updatePolicy: { updateMode: "Off" }
    - |
      # Different namespaces, different kinds, an autoscaler that KEDA adopts, and a metric that is not utilization.
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: api, namespace: shop }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }, maxReplicas: 6 }
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: api, namespace: staging }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }, maxReplicas: 6 }
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: api-set, namespace: shop }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: api }, maxReplicas: 6 }
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata:
        name: api
        namespace: staging
        annotations: { scaledobject.keda.sh/transfer-hpa-ownership: "true" }
      spec:
        scaleTargetRef: { name: api }
        triggers: [{ type: cron, metadata: { timezone: UTC, start: 0 6 * * *, end: 0 20 * * *, desiredReplicas: "4" } }]
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: queue }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: queue }
        maxReplicas: 6
        metrics: [{ type: Resource, resource: { name: memory, target: { type: AverageValue, averageValue: 512Mi } } }]
      ---
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: { name: queue }
      spec:
        targetRef: { apiVersion: apps/v1, kind: Deployment, name: queue }
