summary: Database stores its data on ephemeral storage
severity: error
default: on
since: 0.1.0
docs: |
  If the data directory has no volume, or only an `emptyDir` or `ephemeral` volume, all data is lost when the pod is
  replaced. Any eviction or node upgrade causes this.

  Mount a claim at that directory. In a StatefulSet, use a claim template.

  The rule checks servers from official images. It skips clients, Jobs, and workloads named as tests or caches. Redis
  counts as a cache if it disables saving, evicts keys or has a configuration file. Other Redis and RabbitMQ servers are
  a warning, because their data is sometimes disposable (case `loseable`).
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
  - https://kubernetes.io/docs/tasks/run-application/run-replicated-stateful-application/

target: pod
help: |
  mount a claim at the data directory:
  volumes:
    - name: data
      persistentVolumeClaim: { claimName: db }
cases:
  store: {}
  loseable: { severity: warning }
silences: [stateful-set-claim-missing]

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: db }
      spec:
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: postgres
                image: postgres:17
                env: [{ name: PGDATA, value: /var/lib/postgresql/data/pgdata }]
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
                #                                       ------------------------ data stored here
            volumes:
              - name: data
                emptyDir: { sizeLimit: 10Gi }
              # ^^^^^^^^ PostgreSQL in container `postgres` stores its data in the ephemeral volume `data`
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mysql }
      spec:
        serviceName: mysql
        selector: { matchLabels: { app: mysql } }
        template:
          metadata: { labels: { app: mysql } }
          spec:
            containers:
              - name: mysql
                image: docker.io/library/mysql:8.4
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ MySQL in container `mysql` has no volume for `/var/lib/mysql`
                args: [--max-connections=500]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: cart }
      spec:
        selector: { matchLabels: { app: cart } }
        template:
          metadata: { labels: { app: cart } }
          spec:
            containers:
              - name: redis
                image: redis:8.2-alpine
                volumeMounts: [{ name: data, mountPath: /data }]
                #                                       ----- data stored here
            volumes:
              - name: data
                emptyDir: { sizeLimit: 1Gi }
              # ^^^^^^^^ warning: Redis in container `redis` stores its data in the ephemeral volume `data`
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: postgres
                image: postgres:17
                env: [{ name: PGDATA, value: /var/lib/postgresql/data/pgdata }]
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
    - |
      # Clients, a Job, and an unknown data directory.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: tools }
      spec:
        selector: { matchLabels: { app: tools } }
        template:
          metadata: { labels: { app: tools } }
          spec:
            initContainers:
              - { name: wait, image: 'postgres:17', command: [pg_isready] }
            containers:
              - { name: psql, image: 'postgres:17', command: [sleep, infinity] }
              - { name: dump, image: 'mysql:8.4', args: [mysqldump, --all-databases] }
              - { name: later, image: 'postgres:17', env: [{ name: PGDATA, value: '${DIR}' }] }
              - { name: influx, image: 'influxdb:3-core' }
              - { name: own, image: 'registry.example/library/postgres:17' }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: once }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: db, image: 'postgres:17' }]
    - |
      # Caches, and a member that keeps nothing.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: parts }
      spec:
        selector: { matchLabels: { app: parts } }
        template:
          metadata: { labels: { app: parts } }
          spec:
            containers:
              - { name: a, image: 'redis:8.2', args: [--save, '', --appendonly, 'no'] }
              - { name: b, image: 'redis:8.2', command: [redis-server, /conf/redis.conf] }
              - { name: c, image: 'redis:8.2', args: [--maxmemory-policy, allkeys-lru] }
              - { name: arbiter, image: 'mongo:8.0', command: [mongod] }
              - { name: ingest, image: 'docker.elastic.co/elasticsearch/elasticsearch:9.1.2', env: [{ name: node.roles, value: ingest }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: session-cache }
      spec:
        selector: { matchLabels: { app: session-cache } }
        template:
          metadata: { labels: { app: session-cache } }
          spec:
            containers: [{ name: redis, image: 'redis:8.2' }]
