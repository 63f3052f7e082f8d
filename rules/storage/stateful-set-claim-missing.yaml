summary: StatefulSet has no persistent storage
severity: warning
default: opt-in
since: 0.1.0
docs: |
  A StatefulSet provides stable names and ordered startup. To keep data, it needs claim templates.

  - `keeper`: a data store has no claim.
  - `data-directory`: a data directory is lost with the pod.
  - `no-volumes` (info): the workload could be a Deployment, unless it needs stable names.

  For known databases, `database-storage-ephemeral` reports the problem instead.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/

target: workload
kinds: [apps/StatefulSet]
help: |
  give each pod a claim:
  spec:
    volumeClaimTemplates:
      - metadata: { name: data }
        spec:
          accessModes: [ReadWriteOnce]
          resources: { requests: { storage: 10Gi } }
cases:
  keeper: {}
  data-directory: {}
  no-volumes: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: queue }
      spec:
      #^^^ StatefulSet `queue` runs a database but has no claims
        serviceName: queue
        selector: { matchLabels: { app: queue } }
        template:
          metadata: { labels: { app: queue } }
          spec:
            containers: [{ name: rabbitmq, image: 'rabbitmq:4.1', volumeMounts: [{ name: data, mountPath: /var/lib/rabbitmq }] }]
            volumes: [{ name: data, emptyDir: {} }]
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: ledger }
      spec:
        serviceName: ledger
        selector: { matchLabels: { app: ledger } }
        template:
          metadata: { labels: { app: ledger } }
          spec:
            containers: [{ name: ledger, image: 'registry.example/ledger:1.0.0', volumeMounts: [{ name: data, mountPath: /var/lib/ledger }] }]
            #                                                                                                            ^^^^^^^^^^^^^^^ StatefulSet `ledger` has a data directory on ephemeral storage
            volumes: [{ name: data, emptyDir: {} }]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: leader }
      spec:
      #^^^ info: StatefulSet `leader` has no volumes and could be a Deployment
        serviceName: leader
        selector: { matchLabels: { app: leader } }
        template:
          metadata: { labels: { app: leader } }
          spec: { containers: [{ name: leader, image: 'registry.example/leader:1.0.0' }] }
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: queue }
      spec:
        serviceName: queue
        selector: { matchLabels: { app: queue } }
        template:
          metadata: { labels: { app: queue } }
          spec: { containers: [{ name: rabbitmq, image: 'rabbitmq:4.1', volumeMounts: [{ name: data, mountPath: /var/lib/rabbitmq }] }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
    - |
      # A controller with a stable name and a writable home directory, and a cache.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: controller }
      spec:
        serviceName: controller
        selector: { matchLabels: { app: controller } }
        template:
          metadata: { labels: { app: controller } }
          spec:
            containers: [{ name: controller, image: 'registry.example/controller:1.0.0', volumeMounts: [{ name: home, mountPath: /home/controller }] }]
            volumes: [{ name: home, emptyDir: {} }]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: session-cache }
      spec:
        serviceName: session-cache
        selector: { matchLabels: { app: session-cache } }
        template:
          metadata: { labels: { app: session-cache } }
          spec:
            containers: [{ name: redis, image: 'redis:8.0', volumeMounts: [{ name: data, mountPath: /data }] }]
            volumes: [{ name: data, emptyDir: {} }]
