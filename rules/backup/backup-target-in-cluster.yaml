summary: Backups are stored in the cluster that they protect
severity: error
default: on
since: 0.1.0
docs: |
  A backup in an object store on the cluster's own disks is lost together with the original. Velero's quick start
  deploys MinIO this way for evaluation, and many clusters never change it.

  The rule reads the endpoints of Velero, K8up, VolSync, restic (in Secrets and variables), CloudNativePG, Percona,
  Crunchy, MariaDB, Longhorn, Kasten, Stash, KubeStash and Rancher. In a backup job, it reads the commands
  `mc`, `aws`, `rclone` and `restic`.

  - A host that belongs to a workload, route or Service in the file set is an error.
  - Any other cluster DNS name (`*.svc`) is a warning.
  - A store that keeps its data on NFS or a storage array has severity `info`. The data survives, but you must start the
    store before you can restore.
  - A Service that points outside the cluster (`ExternalName`, or no selector) is not reported.

  `etcd` reports k3s or RKE snapshots that go to an object store defined anywhere in the project.
links:
  - https://velero.io/docs/main/contributions/minio/
  - https://velero.io/docs/main/locations/
  - https://cloudnative-pg.io/documentation/current/appendixes/object_stores/
help: write or replicate backups to another account or site
cases:
  etcd: {severity: warning}
  store: {}
  ephemeral: {}
  name: {severity: warning}
  gateway: {severity: info}
examples:
  bad:
    - |
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: default, namespace: velero}
      spec:
        provider: aws
        objectStorage: {bucket: velero}
        config:
          region: minio
          s3Url: http://minio.velero.svc:9000
          #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ backup target `minio.velero.svc` is in the same cluster, on ephemeral storage
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: minio, namespace: velero}
      #                ----- served by Deployment `minio`
      spec:
        selector: {matchLabels: {component: minio}}
        template:
          metadata: {labels: {component: minio}}
          spec:
            containers: [{name: minio, image: "minio/minio:RELEASE.2025-04-22T22-12-26Z", args: [server, /storage], volumeMounts: [{name: storage, mountPath: /storage}]}]
            volumes: [{name: storage, emptyDir: {}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: minio, namespace: velero}
      spec: {selector: {component: minio}, ports: [{port: 9000}]}
    - |
      # A match by hostname, and a base64-encoded repository.
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all, namespace: shop}
      spec:
        backend:
          s3:
            endpoint: https://s3.example.net
            #         ^^^^^^^^^^^^^^^^^^^^^^ backup target `s3.example.net` is in the same cluster
            bucket: shop
        backup: {schedule: "@daily-random"}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: uploads-restic, namespace: shop}
      data:
        RESTIC_REPOSITORY: czM6aHR0cDovL2dhcmFnZS5zdG9yZTozOTAwL3VwbG9hZHM=
        #                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ backup target `garage.store` is in the same cluster
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: garage, namespace: store}
      #                ------ served by StatefulSet `garage`
      spec:
        selector: {matchLabels: {app: garage}}
        template:
          metadata: {labels: {app: garage}}
          spec: {containers: [{name: garage, image: "dxflrs/garage:v1.1.0", volumeMounts: [{name: data, mountPath: /data}]}]}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Ti}}}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: garage, namespace: store}
      spec: {selector: {app: garage}, ports: [{port: 3900}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: garage, namespace: store}
      spec:
        rules:
          - host: s3.example.net
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: garage, port: {number: 3900}}}}]}
    - |
      # An undefined store with a cluster DNS name, and a gateway to an NFS server.
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: orders, namespace: shop}
      spec:
        backup:
          barmanObjectStore:
            destinationPath: s3://orders
            endpointURL: https://minio.storage.svc.cluster.local
            #            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: backup target `minio.storage.svc` is a cluster-internal name
      ---
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: default, namespace: velero}
      spec:
        provider: aws
        config:
          s3Url: http://gateway:7070
          #      ^^^^^^^^^^^^^^^^^^^ info: restoring from `gateway` needs the in-cluster Deployment `gateway`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: gateway, namespace: velero}
      spec: {selector: {app: gateway}, ports: [{port: 7070}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gateway, namespace: velero}
      spec:
        selector: {matchLabels: {app: gateway}}
        template:
          metadata: {labels: {app: gateway}}
          spec:
            containers: [{name: gateway, image: "versity/versitygw:v1.0.14", volumeMounts: [{name: data, mountPath: /data}]}]
            volumes:
              - name: data
                nfs: {server: nas.example, path: /backups}
      #         --- data stored externally
    - |
      # The values of unrendered charts are also checked.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: velero, namespace: velero}
      spec:
        chart: {spec: {chart: velero, version: 10.1.0, sourceRef: {kind: HelmRepository, name: velero}}}
        values:
          configuration:
            backupStorageLocation:
              - name: default
                provider: aws
                bucket: backups
                config:
                  s3Url: http://minio.minio.svc:9000
                  #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: backup target `minio.minio.svc` is a cluster-internal name
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: dump, namespace: shop}
      spec:
        template:
          spec:
            containers:
              - name: dump
                image: registry.example/tools:1.4.2
                command: [sh, -c, "pg_dump shop > db.sql && aws --endpoint-url=http://s3.store.svc s3 cp db.sql s3://shop"]
                #                                                                     ^^^^^^^^^^^^ warning: backup target `s3.store.svc` is a cluster-internal name
  good:
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: longhorn, namespace: longhorn-system}
      spec:
        chart: {spec: {chart: longhorn, version: 1.10.0, sourceRef: {kind: HelmRepository, name: longhorn}}}
        values: {defaultSettings: {backupTarget: "nfs://nas.example.com:/backups"}}
    - |
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: default, namespace: velero}
      spec: {provider: aws, objectStorage: {bucket: prod-velero-backups}, config: {region: eu-central-1}}
      ---
      apiVersion: longhorn.io/v1beta2
      kind: BackupTarget
      metadata: {name: default, namespace: longhorn-system}
      spec: {backupTargetURL: "s3://backups@eu-central-1/"}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: uploads-restic}
      stringData: {RESTIC_REPOSITORY: "${REPOSITORY}", RESTIC_PASSWORD: "${PASSWORD}"}
    - |
      # A Service that points to an external machine.
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all, namespace: shop}
      spec: {backend: {s3: {endpoint: "http://nas.infra.svc:9000", bucket: shop}}, backup: {schedule: "@daily-random"}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: nas, namespace: infra}
      spec: {type: ExternalName, externalName: nas.example.net}
    - |
      # The source is in the cluster, but the target is not.
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: etcd-backup, namespace: kube-system}
      spec:
        schedule: "41 */6 * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: backup
                    image: registry.example/platform/etcd-backup:2.3.0
                    command: [/bin/sh, -c, "etcdctl snapshot save /data/etcd.db && rclone copy /data/etcd.db elsewhere:etcd"]
                    env: [{name: ETCDCTL_ENDPOINTS, value: "https://etcd.kube-system.svc:2379"}]
    - |
      # The store holds a notebook's models, not backups.
      apiVersion: v1
      kind: Secret
      metadata: {name: models, namespace: notebooks, labels: {opendatahub.io/dashboard: "true"}}
      stringData: {AWS_S3_ENDPOINT: "http://minio.minio.svc:9000", AWS_S3_BUCKET: models}
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: dump, namespace: shop}
      spec:
        template:
          spec:
            containers:
              - name: dump
                image: registry.example/tools:1.4.2
                command: [sh, -c, "pg_dump shop > db.sql && mc alias set near http://s3.store.svc && mc alias set far https://s3.example.com && mc mirror near far"]
