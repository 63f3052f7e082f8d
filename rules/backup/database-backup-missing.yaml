summary: Database has no scheduled backup
severity: warning
default: on
since: 0.1.0
docs: |
  Replication is not a backup: a dropped table disappears from the replicas within milliseconds.

  The rule checks CloudNativePG, Zalando, Crunchy, Percona, Scylla and the MySQL and MariaDB operators. It skips replica
  clusters.

  - `section`: the database has no backup configuration.
  - `disabled`: backups are turned off.
  - `schedule`: there is a backup target but no schedule. Archived write-ahead logs cannot be restored without a base
    backup.

  If schedules are separate objects, a missing one is reported only when another database has one or `seaworthy.yaml`
  declares the cluster complete. A dump CronJob in the namespace counts as a backup, including one in a release's
  values. A K8up file backup lowers the severity to `info`.

  If you back up the database another way, annotate it with `seaworthy/backup: external`.
links:
  - https://cloudnative-pg.io/documentation/current/backup/
  - https://docs.percona.com/percona-operators/
  - https://access.crunchydata.com/documentation/postgres-operator/latest/tutorials/backups-disaster-recovery
help: configure scheduled backups to an object store outside the cluster
cases:
  section: {}
  disabled: {}
  schedule: {help: "add a backup schedule and test a restore regularly"}
silences: [volume-backup-missing]
examples:
  bad:
    - |
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: orders, namespace: shop}
      spec:
      #^^^ database `orders` has no backup
        instances: 3
        storage: {size: 50Gi}
    - |
      apiVersion: psmdb.percona.com/v1
      kind: PerconaServerMongoDB
      metadata: {name: carts}
      spec:
        replsets: [{name: rs0, size: 3}]
        backup:
        #^^^^^ database `carts` has a backup target but no schedule
          enabled: true
          storages: {offsite: {type: s3, s3: {bucket: carts, region: eu-central-1}}}
          tasks: [{name: daily, enabled: false, schedule: "0 2 * * *", storageName: offsite}]
      ---
      apiVersion: pxc.percona.com/v1
      kind: PerconaXtraDBCluster
      metadata: {name: users}
      spec:
        pxc: {size: 3}
        backup:
          enabled: false
          #        ^^^^^ database `users` has backups disabled
    - |
      # Write-ahead logs are archived, but one of the two databases has no base backup.
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: orders, namespace: shop}
      spec:
        instances: 3
        backup:
          barmanObjectStore: {destinationPath: "s3://orders"}
          #^^^^^^^^^^^^^^^^ database `orders` has no ScheduledBackup
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: users, namespace: shop}
      spec: {instances: 3, backup: {barmanObjectStore: {destinationPath: "s3://users"}}}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: users, namespace: shop}
      #                ----- backs up another database
      spec: {schedule: "0 30 1 * * *", cluster: {name: users}}
    - |
      # A file backup of a running database lowers the severity.
      apiVersion: mysql.oracle.com/v2
      kind: InnoDBCluster
      metadata: {name: users, namespace: shop}
      spec: {instances: 3, secretName: users}
      #^^^ info: database `users` has no backup
      ---
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all, namespace: shop}
      #                --- backs up only its live files
      spec: {backup: {schedule: "@daily-random"}}
  good:
    - |
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: orders, namespace: shop}
      spec:
        instances: 3
        storage: {size: 50Gi}
        plugins: [{name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: orders-store}}]
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: orders-daily, namespace: shop}
      spec: {schedule: "0 30 1 * * *", cluster: {name: orders}, method: plugin, pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}}
      ---
      # A replica of another cluster.
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: orders-replica, namespace: elsewhere}
      spec: {instances: 1, replica: {enabled: true, source: orders}, storage: {size: 50Gi}}
      ---
      # Another operator's `Cluster` is not checked.
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: {name: prod}
      spec: {}
    - |
      # Dumped by a CronJob of the namespace.
      apiVersion: mysql.oracle.com/v2
      kind: InnoDBCluster
      metadata: {name: users, namespace: shop}
      spec: {instances: 3, secretName: users}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: users-dump, namespace: shop}
      spec:
        schedule: "0 3 * * *"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: dump, image: "mysql:8.4", command: [sh, -c, "mysqldump users > /out/users.sql"]}]}}}}
      ---
      apiVersion: pgv2.percona.com/v2
      kind: PerconaPGCluster
      metadata: {name: carts}
      spec:
        backups: {pgbackrest: {repos: [{name: repo1, schedules: {full: "0 1 * * 0"}, s3: {bucket: carts, endpoint: s3.eu-central-1.amazonaws.com, region: eu-central-1}}]}}
    - |
      # Dumped by a release of its namespace.
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: postgresql, namespace: shop}
      spec: {instances: 3, storage: {size: 8Gi}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: restic, namespace: flux-system}
      spec:
        targetNamespace: shop
        chart: {spec: {chart: app-template, version: 5.0.1, sourceRef: {kind: HelmRepository, name: bjw-s}}}
        interval: 1h
        values:
          controllers:
            restic:
              type: cronjob
              cronjob: {schedule: 5 0 * * *}
              containers:
                restic:
                  image: {repository: registry.example/restic, tag: 0.19.1}
                  command: [sh, -c, "restic backup --stdin-from-command -- pg_dump shop"]
