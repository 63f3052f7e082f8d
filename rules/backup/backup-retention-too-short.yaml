summary: Backup expires before the next one is created
severity: error
default: on
since: 0.1.0
docs: |
  If the retention is shorter than the interval between two runs, there are times without any backup. If it is shorter
  than two intervals, one failed run has the same effect (a warning).

  Velero keeps a backup for 30 days by default, so a monthly schedule has no backup on the 31st. The rule uses the
  longest interval in the calendar.

  Tools that keep a number of copies always keep the latest and are not checked: restic, K8up, VolSync, Longhorn,
  CloudNativePG and k3s.
links:
  - https://velero.io/docs/main/api-types/schedule/
  - https://backube.github.io/snapscheduler/usage.html#retention-policies
help: set the retention to several times the backup interval
target: object
kinds: [velero.io/Schedule, snapscheduler.backube/SnapshotSchedule, kops.k8s.io/Cluster]
cases:
  none-left: {}
  one-left: {severity: warning}
examples:
  bad:
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: weekly, namespace: velero}
      spec:
        schedule: "0 3 * * 0"
        template:
          ttl: 72h0m0s
          #    ^^^^^^^ Schedule `weekly` keeps backups for 3 days, but runs up to 7 days apart
      ---
      # The default of 30 days is shorter than January.
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: monthly, namespace: velero}
      spec:
        schedule: "@monthly"
        #         ^^^^^^^^^^ Schedule `monthly` keeps backups for 30 days, but runs up to 31 days apart
        template: {}
    - |
      apiVersion: snapscheduler.backube/v1
      kind: SnapshotSchedule
      metadata: {name: weekdays}
      spec:
        schedule: "0 1 * * 1-5"
        retention:
          expires: 96h
          #        ^^^ warning: SnapshotSchedule `weekdays` keeps backups for 4 days, less than two intervals of 3 days
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        etcdClusters:
          - name: main
            manager:
              backupInterval: 48h
              backupRetentionDays: 1
              #                    ^ Cluster `prod.example.com` keeps backups for 1 day, but runs up to 2 days apart
  good:
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {ttl: 720h}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: weekly, namespace: velero}
      spec: {schedule: "@every 168h", template: {}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: later, namespace: velero}
      spec: {schedule: "${SCHEDULE}", template: {ttl: "${TTL}"}}
    - |
      # The last copy is always kept.
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all}
      spec: {backup: {schedule: "0 1 * * 0"}, prune: {schedule: "0 2 * * *", retention: {keepDaily: 1}}}
