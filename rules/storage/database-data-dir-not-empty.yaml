summary: Database data directory is the root of a disk
severity: warning
default: on
since: 0.1.0
docs: |
  A new ext4 volume has a `lost+found` directory in its root. PostgreSQL and MySQL 5 refuse to initialize a data
  directory that is not empty, so the first pod never starts.

  The rule applies only if the StorageClass is known to provide block devices. Mount a subdirectory of the volume, or set
  `PGDATA` to a subdirectory. If the volume already contains data, move the data first.
links:
  - https://hub.docker.com/_/postgres#pgdata
target: pod
help: "mount a subdirectory of the volume: `subPath: data`"

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
                image: postgres:17.6
                volumeMounts:
                  - {name: data, mountPath: /var/lib/postgresql/data}
      #                                     ^^^^^^^^^^^^^^^^^^^^^^^^ PostgreSQL cannot initialize volume `data`, whose root contains `lost+found`
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
                image: mysql:5.7
                volumeMounts:
                  - {name: data, mountPath: /var/lib/mysql}
      #                                     ^^^^^^^^^^^^^^ MySQL cannot initialize volume `data`, whose root contains `lost+found`
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
                image: postgres:17.6
                volumeMounts:
                  - {name: data, mountPath: /var/lib/postgresql/data, subPath: data}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
                image: postgres:17.6
                volumeMounts:
                  - {name: data, mountPath: /var/lib/postgresql/data}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
                image: mysql:8.4
                volumeMounts:
                  - {name: data, mountPath: /var/lib/mysql}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
