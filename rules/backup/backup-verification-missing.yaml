summary: Backups are never verified
severity: info
default: opt-in
since: 0.1.0
docs: |
  A backup repository can become unusable while its jobs still succeed. A key gets lost, a prune is interrupted, or part
  of the write-ahead log is missing. Without verification, you find out when you need to restore.

  Schedule integrity checks, and regularly restore one workload to a separate namespace. The rule cannot see restore
  tests that you run manually or from CI.

  It reports:

  - K8up schedules without `check`.
  - VolSync sources whose repository no destination reads.
  - CloudNativePG backups, if no cluster in the file set bootstraps from a backup.
  - restic, Borg and Kopia jobs, if no job runs a check.
links:
  - https://restic.readthedocs.io/en/stable/045_working_with_repos.html#checking-integrity-and-consistency
  - https://cloudnative-pg.io/documentation/current/recovery/
help: schedule an integrity check or a test restore
cases:
  k8up:
    help: |
      check the repository on a schedule:
      spec:
        check:
          schedule: '@weekly-random'
  volsync: {}
  cloudnative-pg: {}
  job: {}
examples:
  bad:
    - |
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all, namespace: shop}
      spec:
      #^^^ Schedule `all` never checks its backups
        backend: {s3: {endpoint: "https://s3.example.net", bucket: shop}, repoPasswordSecretRef: {name: repo, key: password}}
        backup: {schedule: "@daily-random"}
    - |
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: data, namespace: shop}
      spec: {sourcePVC: data, trigger: {schedule: "0 2 * * *"}, restic: {repository: data-restic, copyMethod: Snapshot}}
      #                                                                              ^^^^^^^^^^^ backups in `data-restic` are never restored
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: orders, namespace: shop}
      spec: {schedule: "0 0 2 * * *", cluster: {name: orders}}
      #                                               ^^^^^^ no cluster is restored from a backup of `orders`
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: files, namespace: shop}
      #                ^^^^^ no job checks the backups of CronJob `files`
      spec:
        schedule: "0 3 * * *"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: restic, image: "restic/restic:0.18.0", args: [backup, /data], command: [restic]}]}}}}
  good:
    - |
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all, namespace: shop}
      spec:
        backend: {s3: {endpoint: "https://s3.example.net", bucket: shop}, repoPasswordSecretRef: {name: repo, key: password}}
        backup: {schedule: "@daily-random"}
        check: {schedule: "@weekly-random"}
        prune: {schedule: "@weekly-random", retention: {keepDaily: 14, keepWeekly: 8}}
    - |
      # A destination of the same repository, a cluster that was recovered, a job that checks.
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: data, namespace: shop}
      spec: {sourcePVC: data, trigger: {schedule: "0 2 * * *"}, restic: {repository: data-restic, copyMethod: Snapshot}}
      ---
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationDestination
      metadata: {name: data, namespace: shop}
      spec: {trigger: {manual: restore-once}, restic: {repository: data-restic, copyMethod: Direct, destinationPVC: data}}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: orders, namespace: shop}
      spec: {schedule: "0 0 2 * * *", cluster: {name: orders}}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: drill, namespace: drill}
      spec: {instances: 1, storage: {size: 10Gi}, bootstrap: {recovery: {source: orders}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: files, namespace: shop}
      spec:
        schedule: "0 3 * * *"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: restic, image: "restic/restic:0.18.0", command: [sh, -c, "restic backup /data && restic check"]}]}}}}
