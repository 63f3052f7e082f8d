summary: Autoscaled workload sets `replicas`
severity: warning
default: on
since: 0.1.0
docs: |
  An autoscaler manages `spec.replicas`. If the manifest also sets it, each release or GitOps sync resets the count.
  Twelve busy pods can drop to three and must scale up again.

  Remove the field. For an existing object, the next `kubectl apply` or Helm upgrade resets the count to 1 once.
  Server-side apply does not.

  `replicas: 0` disables a HorizontalPodAutoscaler until you change the count (case `zero`).
links:
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#migrating-deployments-and-statefulsets-to-horizontal-autoscaling
peers:
  kube-score: [deployment-targeted-by-hpa-does-not-have-replicas-configured]
  kics: [5744cbb8-5946-4b75-a196-ade44449525b]

target: object
kinds: [apps/Deployment, apps/StatefulSet, apps/ReplicaSet, extensions/Deployment, core/ReplicationController, argoproj.io/Rollout]
help: remove `replicas` and set the minimum in the autoscaler
cases:
  number: {}
  zero: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        replicas: 3
        #         ^ each apply resets `api` to `replicas: 3` despite HorizontalPodAutoscaler `api`
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api, namespace: shop }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        #                                                              --- autoscaler target set here
        minReplicas: 3
        maxReplicas: 12
    - text: |
        # A queue-based autoscaler in another file, and a disabled autoscaler.
        apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: { name: worker }
        spec:
          replicas: 2
          #         ^ each apply resets `worker` to `replicas: 2` despite ScaledObject `worker`
          selector: { matchLabels: { app: worker } }
          template:
            metadata: { labels: { app: worker } }
            spec: { containers: [{ name: worker, image: "registry.example/worker:1.4.2" }] }
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: cache }
        spec:
          replicas: 0
          #         ^ HorizontalPodAutoscaler `cache` is inactive while `replicas` is 0
          serviceName: cache
          selector: { matchLabels: { app: cache } }
          template:
            metadata: { labels: { app: cache } }
            spec: { containers: [{ name: cache, image: "registry.example/cache:1.4.2" }] }
      files:
        scaling.yaml: |
          apiVersion: keda.sh/v1alpha1
          kind: ScaledObject
          metadata: { name: worker }
          spec:
            scaleTargetRef: { apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: worker }
            #                                                                        ------ autoscaler target set here
            triggers: [{ type: rabbitmq, metadata: { queueName: orders, mode: QueueLength, value: "20" } }]
          ---
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: { name: cache }
          spec:
            scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: cache }
            #                                                               ----- autoscaler target set here
            maxReplicas: 5
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        minReplicas: 3
        maxReplicas: 12
    - |
      # Another namespace, another kind, vertical scaling only, and a placeholder.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        replicas: 3
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api, namespace: staging }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        maxReplicas: 12
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: api-set, namespace: shop }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: api }
        maxReplicas: 12
      ---
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: { name: api, namespace: shop }
      spec:
        targetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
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
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: later }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: later }
        maxReplicas: 12
