summary: Backup schedule is suspended
severity: warning
default: on
since: 0.1.0
docs: |
  A schedule that is paused for a migration or a restore is easy to forget. Nothing fails and no alert fires, but the
  latest backup keeps getting older.

  The rule checks Velero, VolSync, CloudNativePG, snapscheduler, the MariaDB operator, Kasten, Stash and KubeStash. It
  also checks CronJobs with `suspend: true` that run a known backup command or image.

  A ReplicationSource with only a manual trigger has severity `info`, because this is common in migrations.
links:
  - https://velero.io/docs/main/api-types/schedule/
  - https://volsync.readthedocs.io/en/stable/usage/triggers.html
  - https://cloudnative-pg.io/documentation/current/cloudnative-pg.v1/
help: resume or delete the schedule, or document when the pause ends
target: object
cases:
  product: {}
  cron-job: {}
  manual: {severity: info}
silences: [job-suspended]
examples:
  bad:
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: "0 2 * * *"
        paused: true
        #       ^^^^ Schedule `nightly` is suspended and creates no backups
        template: {includedNamespaces: ["*"]}
    - |
      # A CronJob that backs up a database.
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: orders-dump, namespace: shop}
      spec:
        schedule: "0 3 * * *"
        suspend: true
        #        ^^^^ backup CronJob `orders-dump` is suspended (it runs `pg_dump`)
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: dump
                    image: postgres:17
                    command: [/bin/sh, -c, "pg_dump --format=custom orders > /out/orders"]
    - |
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: uploads}
      spec:
        sourcePVC: uploads
        trigger: {manual: before-move}
        #         ^^^^^^ info: ReplicationSource `uploads` creates a backup only when `manual` changes
        restic: {repository: uploads}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: orders}
      spec:
        schedule: "0 0 3 * * *"
        suspend: yes
        #        ^^^ ScheduledBackup `orders` is suspended and creates no backups
        cluster: {name: orders}
  good:
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", paused: false, template: {}}
      ---
      apiVersion: snapscheduler.backube/v1
      kind: SnapshotSchedule
      metadata: {name: hourly}
      spec: {schedule: "0 * * * *", disabled: "${PAUSED}"}
    - |
      # This suspended job sends mail and is not a backup.
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: newsletter}
      spec:
        schedule: "0 3 * * *"
        suspend: true
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{name: send, image: "ghcr.io/example/newsletter:1.0.0"}]
