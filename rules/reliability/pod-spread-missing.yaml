summary: All replicas can be scheduled on one node
severity: info
default: opt-in
since: 0.1.0
docs: |
  Replicas on one node fail together. The scheduler prefers to spread them, but does not guarantee it and never moves
  running pods.

  Add a topology spread constraint or a required or preferred pod anti-affinity. It must select the workload's own pods
  in their namespace, with a key from the `topology-keys` parameter. Add your rack label there if needed.

  The rule checks workloads whose `replicas` or autoscaler minimum is at least `min-replicas`.

  - `topology`: a term has no topology key.
  - `unscaled` (low confidence): the files have neither `replicas` nor an autoscaler.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
  - https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity
peers:
  kube-linter: [no-anti-affinity]
  kube-score: [deployment-has-host-podantiaffinity, statefulset-has-host-podantiaffinity]
  polaris: [topologySpreadConstraint]
  kics: [a31b7b82-d994-48c4-bd21-3bab6c31827a, d740d048-8ed3-49d3-b77b-6f072f3b669e]
  datree: [EKS_MISSING_KEY_TOPOLOGYKEY]

target: pod
kinds:
  - apps/Deployment
  - apps/StatefulSet
  - apps/ReplicaSet
  - core/ReplicationController
  - extensions/Deployment
  - apps.openshift.io/DeploymentConfig
  - argoproj.io/Rollout
params:
  min-replicas: 2
  topology-keys:
    - kubernetes.io/hostname
    - topology.kubernetes.io/zone
    - topology.kubernetes.io/region
    - failure-domain.beta.kubernetes.io/zone
    - failure-domain.beta.kubernetes.io/region
help: |
  prefer different nodes:
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
      labelSelector: { matchLabels: { app: web } } # as in the template's labels
cases:
  unscaled: {}
  topology:
    help: |
      set a topology key:
      topologyKey: kubernetes.io/hostname

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 3
        #         - 3 pods
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
        # ^^^^ all 3 replicas of Deployment `web` can run on one node
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      # Anti-affinity to other pods, an unlisted topology key, and a replica count from an autoscaler.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
        # ^^^^ all 2 replicas of Deployment `web` can run on one node
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }
                  - { topologyKey: kubernetes.io/os, labelSelector: { matchLabels: { app: web } } }
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        minReplicas: 2
        #            - 2 pods
        maxReplicas: 4
    - |
      # Anti-affinity for another namespace, and a term without a topology key.
      apiVersion: apps.openshift.io/v1
      kind: DeploymentConfig
      metadata: { name: web, namespace: shop }
      spec:
        replicas: 2
        #         - 2 pods
        selector: { app: web }
        template:
          metadata: { labels: { app: web } }
          spec:
        # ^^^^ all 2 replicas of DeploymentConfig `web` can run on one node
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - { topologyKey: kubernetes.io/hostname, namespaces: [depot], labelSelector: { matchLabels: { app: web } } }
                  - labelSelector: { matchLabels: { app: web } }
                #   ^^^^^^^^^^^^^ DeploymentConfig `web` has a placement term without `topologyKey`
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      # An autoscaler might be defined elsewhere.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
        # ^^^^ possible: replicas of Deployment `web` can share one node if it is scaled up
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      # The finding also applies without a pod template.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      #           ^^^^ all 3 replicas of Deployment `web` can run on one node
      spec: { replicas: 3, selector: { matchLabels: { app: web } } }
      #                 - 3 pods
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 3
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            topologySpreadConstraints: [{ maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: web } } }]
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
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
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - { weight: 1, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchExpressions: [{ key: app, operator: Exists }] } } }
            containers: [{ name: db, image: "registry.example/db:16.4" }]
    - |
      # A single replica, and a placeholder.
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
        replicas: 3
        selector: { matchLabels: { app: later } }
        template:
          metadata: { labels: { app: later } }
          spec:
            affinity: '${AFFINITY}'
            containers: [{ name: later, image: "registry.example/later:1.4.2" }]
