summary: Deployment has too few replicas
severity: info
default: opt-in
since: 0.1.0
docs: |
  A Deployment with one replica (the default) is down during every node drain, eviction or crash. The `min` parameter
  sets the required count.

  The rule checks Deployments that a Service selects. The opt-in case `unserved` covers the others. The opt-in case
  `stateful-set` covers StatefulSets, whose application must support replication.

  Deployments with a single-node volume are skipped. `hpa-min-replicas-too-low` covers autoscaled workloads, and
  `replicas-zero` covers those with no replicas.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
peers:
  kube-linter: [minimum-three-replicas]
  kube-score: [deployment-replicas]
  polaris: [deploymentMissingReplicas]
  datree: [DEPLOYMENT_INCORRECT_REPLICAS_VALUE]

target: object
kinds: [apps/Deployment, extensions/Deployment, apps.openshift.io/DeploymentConfig, apps/StatefulSet]
params:
  min: 2
cases:
  unserved: { default: opt-in }
  stateful-set: { default: opt-in }
help: |
  run at least two replicas:
  spec:
    replicas: 2

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        replicas: 1
        #         ^ Deployment `api` has 1 replica, fewer than 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec: { selector: { app: api }, ports: [{ port: 80 }] }
      #       -------- selected by Service `api`
    - params: { min: 3 }
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api }
        spec:
        #^^^ Deployment `api` has 1 replica, fewer than 3
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: cache }
      spec:
        replicas: 1
        #         ^ StatefulSet `cache` has 1 replica, fewer than 2
        serviceName: cache
        selector: { matchLabels: { app: cache } }
        template:
          metadata: { labels: { app: cache } }
          spec: { containers: [{ name: cache, image: "registry.example/cache:1.4.2" }] }
  good:
    - |
      # Two replicas, zero replicas, an autoscaler, and a single-node volume.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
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
      spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, maxReplicas: 4 }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: disk }
      spec:
        selector: { matchLabels: { app: disk } }
        template:
          metadata: { labels: { app: disk } }
          spec:
            containers: [{ name: disk, image: "registry.example/disk:1.4.2" }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: disk }
      spec: { selector: { app: disk }, ports: [{ port: 80 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { selector: { app: web }, ports: [{ port: 80 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec: { selector: { app: api }, ports: [{ port: 80 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: off }
      spec: { selector: { app: off }, ports: [{ port: 80 }] }
    - |
      # The count comes from KEDA, a variable, or the number of nodes.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: worker }
      spec:
        selector: { matchLabels: { app: worker } }
        template:
          metadata: { labels: { app: worker } }
          spec: { containers: [{ name: worker, image: "registry.example/worker:1.4.2" }] }
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: { name: worker }
      spec: { scaleTargetRef: { name: worker }, triggers: [{ type: cron }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: '${REPLICAS}'
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "registry.example/web:1.4.2" }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { selector: { app: web }, ports: [{ port: 80 }] }
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec: { containers: [{ name: agent, image: "registry.example/agent:1.4.2" }] }
