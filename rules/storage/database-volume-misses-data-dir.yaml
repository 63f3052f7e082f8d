summary: Database volume does not cover the data directory
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  The claim is mounted but stays empty. The database writes to another directory, which is lost with the container.

  - `beside`: the mount path is wrong. PostgreSQL uses `/var/lib/postgresql/data` up to version 17 and
    `/var/lib/postgresql/<version>/docker` from 18, unless you set `PGDATA`. Bitnami images use `/bitnami/<name>`.
  - `hidden`: the claim is mounted above a directory that the image declares as a volume. The runtime covers that
    directory with a temporary volume. Mount the claim at the directory itself, or set `PGDATA` to another path below
    the mount.

  The rule checks official images. For PostgreSQL, the tag must include the version.
links:
  - https://github.com/docker-library/docs/blob/master/postgres/README.md#pgdata
  - https://github.com/docker-library/postgres/pull/1259

target: pod
needs: [volumeMounts]
help: |
  mount the claim at the data directory:
  containers:
    - name: db
      volumeMounts:
        - { name: data, mountPath: /var/lib/postgresql/data }
cases:
  beside: {}
  hidden: {}

examples:
  bad:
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
                image: postgres:16-alpine
                #      ------------------ image determines the data directory
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql }]
                #                                       ^^^^^^^^^^^^^^^^^^^ volume `data` is hidden by the PostgreSQL image's volume at `/var/lib/postgresql/data`
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: new }
      spec:
        selector: { matchLabels: { app: new } }
        template:
          metadata: { labels: { app: new } }
          spec:
            containers:
              - name: postgres
                image: postgres:18.1
                #      ------------- image determines the data directory
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
                #                                       ^^^^^^^^^^^^^^^^^^^^^^^^ volume `data` does not cover the PostgreSQL data in `/var/lib/postgresql/18/docker`
            volumes:
              - name: data
                persistentVolumeClaim: { claimName: new }
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mongo }
      spec:
        serviceName: mongo
        selector: { matchLabels: { app: mongo } }
        template:
          metadata: { labels: { app: mongo } }
          spec:
            containers:
              - name: mongo
                image: mongo:8.0
                #      --------- image determines the data directory
                command: [mongod, --replSet, rs0]
                volumeMounts: [{ name: data, mountPath: /data }]
                #                                       ^^^^^ volume `data` is hidden by the MongoDB image's volume at `/data/db`
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
  good:
    - |
      # A configuration file might set the data directory.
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
                image: postgres:17.5
                args: [-c, config_file=/etc/postgresql/postgresql.conf]
                volumeMounts: [{ name: data, mountPath: /srv/postgresql }, { name: settings, mountPath: /etc/postgresql }]
              - name: mysql
                image: mysql:8.4
                volumeMounts: [{ name: data, mountPath: /srv/mysql }, { name: settings, mountPath: /etc/mysql/conf.d }]
            volumes: [{ name: settings, configMap: { name: settings } }]
        volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } } }]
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
                image: postgres:16-alpine
                env: [{ name: PGDATA, value: /var/lib/postgresql/16/data }]
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql }, { name: backup, mountPath: /backup }]
              - name: new
                image: postgres:18.1
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql }]
              - name: newer
                image: timescale/timescaledb:2.23.0-pg17
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data, subPath: data }]
              - name: any
                image: postgres:latest
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
              - name: mysql
                image: mysql:8.4
                args: [--datadir=/srv/mysql]
                volumeMounts: [{ name: data, mountPath: /srv }]
            volumes:
              - name: backup
                persistentVolumeClaim: { claimName: backup }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
