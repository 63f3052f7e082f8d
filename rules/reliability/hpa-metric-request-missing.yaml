summary: Autoscaler needs a resource request that is missing
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  `averageUtilization: 70` means 70% of the pod's requests, including sidecars. If any container has no request, the
  autoscaler reports `missing request for cpu in container …` and never scales on that metric. An autoscaler without
  metrics targets 80% of the CPU request.

  Set the request in every container, or measure one container with a `ContainerResource` metric. A limit, a LimitRange
  default or `max`, or pod-level resources also satisfy the rule.
links:
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#support-for-resource-metrics
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#container-resource-metrics

target: object
kinds: [autoscaling/HorizontalPodAutoscaler, keda.sh/ScaledObject]
help: set the request in every container, or use a `ContainerResource` metric

examples:
  bad:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        maxReplicas: 10
        metrics:
          - type: Resource
            resource:
              name: cpu
              #     ^^^ autoscaler `api` needs a cpu request in container `api`
              target: { type: Utilization, averageUtilization: 70 }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
              # ---- no cpu request here
                image: registry.example/api:1.4.2
              - name: proxy
                image: registry.example/proxy:1.4.2
                resources: { requests: { cpu: 50m } }
    - |
      # The default metric, a sidecar, and KEDA.
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
      #^^^ autoscaler `web` needs a cpu request in container `web` and 1 other
        scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: web }
        maxReplicas: 10
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: web }
      spec:
        serviceName: web
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            initContainers:
              - { name: migrate, image: "registry.example/web:1.4.2" }
              - { name: proxy, image: "registry.example/proxy:1.4.2", restartPolicy: Always }
              #   ---- no cpu request here
            containers:
              - name: web
                image: registry.example/web:1.4.2
                resources: { requests: { memory: 64Mi } }
              # --------- no cpu request here
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: worker }
      spec:
        scaleTargetRef: { name: worker }
        triggers:
          - type: memory
            #     ^^^^^^ autoscaler `worker` needs a memory request in container `worker`
            metricType: Utilization
            metadata: { value: "70" }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: worker }
      spec:
        selector: { matchLabels: { app: worker } }
        template:
          metadata: { labels: { app: worker } }
          spec:
            containers:
              - name: worker
              # ---- no memory request here
                image: registry.example/worker:1.4.2
  good:
    - |
      # A request, a limit, and a resource that is not used for scaling.
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        maxReplicas: 10
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            initContainers: [{ name: migrate, image: "registry.example/api:1.4.2" }]
            containers:
              - { name: api, image: "registry.example/api:1.4.2", resources: { requests: { cpu: 250m } } }
              - { name: proxy, image: "registry.example/proxy:1.4.2", resources: { limits: { cpu: 100m } } }
    - |
      # An absolute value, a single container, a LimitRange default and maximum, pod-level resources, and a placeholder.
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api, namespace: shop }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        maxReplicas: 10
        metrics:
          - { type: Resource, resource: { name: memory, target: { type: AverageValue, averageValue: 400Mi } } }
          - { type: ContainerResource, containerResource: { name: cpu, container: api, target: { type: Utilization, averageUtilization: 70 } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - { name: api, image: "registry.example/api:1.4.2", resources: { requests: { cpu: 250m } } }
              - { name: proxy, image: "registry.example/proxy:1.4.2" }
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: web, namespace: front }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, maxReplicas: 4, targetCPUUtilizationPercentage: 80 }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: front }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "registry.example/web:1.4.2" }] }
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: front }
      spec: { limits: [{ type: Container, defaultRequest: { cpu: 100m } }] }
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: bound, namespace: bounds }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: bound }, maxReplicas: 4, targetCPUUtilizationPercentage: 80 }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: bound, namespace: bounds }
      spec:
        selector: { matchLabels: { app: bound } }
        template:
          metadata: { labels: { app: bound } }
          spec: { containers: [{ name: bound, image: "registry.example/bound:1.4.2" }] }
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: bounds, namespace: bounds }
      spec: { limits: [{ type: Container, max: { cpu: "1" } }] }
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: pod, namespace: whole }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: pod }, maxReplicas: 4, targetCPUUtilizationPercentage: 80 }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: pod, namespace: whole }
      spec:
        selector: { matchLabels: { app: pod } }
        template:
          metadata: { labels: { app: pod } }
          spec:
            resources: { requests: { cpu: "1" } }
            containers: [{ name: pod, image: "registry.example/pod:1.4.2" }]
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: later, namespace: later }
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: later }, maxReplicas: 4, targetCPUUtilizationPercentage: 80 }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: later, namespace: later }
      spec:
        selector: { matchLabels: { app: later } }
        template:
          metadata: { labels: { app: later } }
          spec: { containers: [{ name: later, image: "registry.example/later:1.4.2", resources: '${RESOURCES}' }] }
