summary: Data claims are deleted with their workload
severity: warning
default: on
since: 0.1.0
docs: |
  By default, a StatefulSet keeps its claims. `persistentVolumeClaimRetentionPolicy` changes that. With
  `whenScaled: Delete`, a database that you scale to zero comes back empty. With `whenDeleted: Delete`, renaming or
  pruning the StatefulSet deletes its data.

  The rule checks StatefulSets that run a database, registry, Git server, object store or queue. `Delete` is fine for
  caches and build workers.

  - `operator`: Strimzi's `deleteClaim` and MinIO's `reclaimStorage` have the same effect.
  - `elasticsearch` (info): Elasticsearch deletes claims by default.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
  - https://www.elastic.co/docs/deploy-manage/deploy/cloud-on-k8s/volume-claim-templates

target: object
kinds: [apps/StatefulSet, elasticsearch.k8s.elastic.co/Elasticsearch, kafka.strimzi.io/Kafka, kafka.strimzi.io/KafkaNodePool, minio.min.io/Tenant]
help: retain the claims, and delete them manually when the data is obsolete
cases:
  stateful-set:
    help: |
      keep the claims:
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
  operator: {}
  elasticsearch:
    severity: info
    help: |
      keep the claims:
      spec:
        volumeClaimDeletePolicy: DeleteOnScaledownOnly

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Delete
          #            ^^^^^^ StatefulSet `db` deletes its claims when it is deleted
          whenScaled: Delete
          #           ^^^^^^ StatefulSet `db` deletes its claims when it is scaled down
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec: { containers: [{ name: mysql, image: 'mysql:8.4', volumeMounts: [{ name: data, mountPath: /var/lib/mysql }] }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
    - |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: { name: brokers }
      spec:
        replicas: 3
        roles: [broker]
        storage:
          type: jbod
          volumes:
            - { id: 0, type: persistent-claim, size: 100Gi, deleteClaim: true }
            #                                                            ^^^^ deleting KafkaNodePool `brokers` also deletes its data
      ---
      apiVersion: minio.min.io/v2
      kind: Tenant
      metadata: { name: objects }
      spec:
        pools:
          - servers: 4
            volumesPerServer: 4
            reclaimStorage: true
            #               ^^^^ deleting Tenant `objects` also deletes its data
      ---
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: { name: logs }
      spec:
      #^^^ info: deleting Elasticsearch `logs` also deletes its volumes
        version: 9.1.2
        nodeSets: [{ name: default, count: 3 }]
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec: { containers: [{ name: mysql, image: 'mysql:8.4' }] }
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: { name: events }
      spec: { kafka: { storage: { type: persistent-claim, size: 100Gi, deleteClaim: false } } }
      ---
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: { name: logs }
      spec: { version: 9.1.2, volumeClaimDeletePolicy: DeleteOnScaledownOnly, nodeSets: [{ name: default, count: 3 }] }
    - |
      # A build worker's data is disposable.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: runner }
      spec:
        serviceName: runner
        persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }
        selector: { matchLabels: { app: runner } }
        template:
          metadata: { labels: { app: runner } }
          spec: { containers: [{ name: runner, image: 'gitlab/gitlab-runner:v18.2.0' }] }
    - |
      # A cache fills again.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: sessions }
      spec:
        serviceName: sessions
        persistentVolumeClaimRetentionPolicy: { whenScaled: Delete, whenDeleted: Delete }
        selector: { matchLabels: { app: sessions } }
        template:
          metadata: { labels: { app: sessions } }
          spec: { containers: [{ name: redis, image: 'redis:8.0.3', args: [--maxmemory-policy, allkeys-lru] }] }
