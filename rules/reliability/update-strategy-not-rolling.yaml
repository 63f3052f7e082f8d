summary: Workload does not use rolling updates
severity: info
default: opt-in
since: 0.1.0
docs: |
  A rolling update replaces pods gradually and stops if a new pod does not become ready.

  - `recreate`: `Recreate` stops all pods first. This causes downtime, which continues if the new version fails.
  - `all-unavailable`: `maxUnavailable: 100%` has the same effect.
  - `on-delete`: with `OnDelete`, old pods keep running until you delete each one.

  Deployments with a single-node volume need `Recreate` and are skipped. Set `behind-service-only: true` to check only
  workloads that a Service selects.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies
peers:
  kube-linter: [no-rolling-update-strategy]
  kube-score: [deployment-strategy]
  kubescape: [C-0305]

target: object
kinds: [apps/Deployment, extensions/Deployment, apps.openshift.io/DeploymentConfig, apps/StatefulSet, apps/DaemonSet]
params:
  behind-service-only: false
help: |
  replace the pods one at a time:
  spec:
    strategy: { type: RollingUpdate } # `updateStrategy` in a StatefulSet or DaemonSet
cases:
  recreate: {}
  on-delete: {}
  all-unavailable: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        strategy: { type: Recreate }
        #                 ^^^^^^^^ updating `api` stops all its pods before it starts new ones
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        strategy: { rollingUpdate: { maxUnavailable: 100% } }
        #                                            ^^^^ updating `web` can stop all its pods at the same time
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "registry.example/web:1.4.2" }] }
    - params: { behind-service-only: true }
      text: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db }
        spec:
          updateStrategy: { type: OnDelete }
          #                       ^^^^^^^^ updating `db` has no effect until its pods are deleted
          serviceName: db
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec: { containers: [{ name: db, image: "registry.example/db:16.4" }] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: db }
        spec: { clusterIP: None, selector: { app: db }, ports: [{ port: 5432 }] }
  good:
    - |
      # Explicit and default rolling updates, a single-node volume, and a shared volume.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        strategy: { type: RollingUpdate, rollingUpdate: { maxUnavailable: 25% } }
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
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
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: disk }
      spec:
        strategy: { type: Recreate }
        selector: { matchLabels: { app: disk } }
        template:
          metadata: { labels: { app: disk } }
          spec:
            containers: [{ name: disk, image: "registry.example/disk:1.4.2" }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    - params: { behind-service-only: true }
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: worker }
        spec:
          strategy: { type: Recreate }
          selector: { matchLabels: { app: worker } }
          template:
            metadata: { labels: { app: worker } }
            spec: { containers: [{ name: worker, image: "registry.example/worker:1.4.2" }] }
