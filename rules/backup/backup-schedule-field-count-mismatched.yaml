summary: Backup schedule has the wrong number of fields
severity: error
default: on
since: 0.1.0
docs: |
  CloudNativePG schedules start with a seconds field. A five-field cron expression is accepted but shifted: `0 3 * * *`
  means minute 3 of every hour, not 03:00. The nightly base backup then runs 24 times a day and fills the bucket.

  Velero, VolSync, K8up and snapscheduler expect five fields. They reject a schedule with seconds and never create a
  backup. The error appears only in the object's status.
links:
  - https://cloudnative-pg.io/documentation/current/backup/#scheduled-backups
  - https://pkg.go.dev/github.com/robfig/cron#hdr-CRON_Expression_Format
  - https://velero.io/docs/main/api-types/schedule/
target: object
message: schedule `{value}` of `{object}` has the wrong number of fields
cases:
  seconds-missing:
    kinds: [postgresql.cnpg.io/ScheduledBackup]
    message: schedule `{value}` of `{object}` has five fields, but the first means seconds
    help: add a leading seconds field, usually `0`
    assert:
      properties:
        spec:
          properties:
            schedule:
              # The day of the week is optional, so `0 0 3 * *` runs daily at 03:00.
              if: { not: { pattern: '^0 \d+ \d[\d,/]* \* \*$' } }
              then:
                not: { pattern: '^\s*((CRON_)?TZ=\S+\s+)?[^@\s=]+(\s+\S+){4}\s*$' }
  every-second:
    kinds: [postgresql.cnpg.io/ScheduledBackup]
    severity: info
    message: schedule `{value}` of `{object}` starts more than one backup per minute
    help: set the seconds field to a single value, usually `0`
    assert:
      properties:
        spec:
          properties:
            schedule:
              not: { pattern: '^\s*\S*[*/]\S*(\s+\S+){5}\s*$' }
  seconds-unknown:
    kinds: [velero.io/Schedule, snapscheduler.backube/SnapshotSchedule]
    message: schedule `{value}` of `{object}` has six fields, not five, so no backup runs
    help: remove the seconds field
    assert:
      properties:
        spec:
          properties:
            schedule: &five
              not: { pattern: '^\s*((CRON_)?TZ=\S+\s+)?[^@\s=]+(\s+\S+){5}\s*$' }
  seconds-unknown-trigger:
    kinds: [volsync.backube/ReplicationSource]
    message: schedule `{value}` of `{object}` has six fields, not five, so no backup runs
    help: remove the seconds field
    assert:
      properties:
        spec:
          properties:
            trigger:
              properties:
                schedule: *five
  seconds-unknown-job:
    kinds: [k8up.io/Schedule]
    message: schedule `{value}` of `{object}` has six fields, not five, so the job never runs
    help: remove the seconds field
    assert:
      properties:
        spec:
          properties:
            backup: { properties: { schedule: *five } }
            check: { properties: { schedule: *five } }
            prune: { properties: { schedule: *five } }
examples:
  bad:
    - |
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: nightly}
      spec:
        schedule: "0 3 * * *"
        #         ^^^^^^^^^^^ schedule `0 3 * * *` of `nightly` has five fields, but the first means seconds
        cluster: {name: orders}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: restless}
      spec:
        schedule: "* 0 3 * * *"
        #         ^^^^^^^^^^^^^ info: schedule `* 0 3 * * *` of `restless` starts more than one backup per minute
        cluster: {name: orders}
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: 0 0 2 * * *
        #         ^^^^^^^^^^^ schedule `0 0 2 * * *` of `nightly` has six fields, not five, so no backup runs
        template: {}
      ---
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: uploads}
      spec:
        sourcePVC: uploads
        trigger: {schedule: "0 17 * * * *"}
        #                   ^^^^^^^^^^^^^^ schedule `0 17 * * * *` of `uploads` has six fields, not five, so no backup runs
      ---
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all}
      spec:
        backup: {schedule: "0 0 1 * * *"}
        #                  ^^^^^^^^^^^^^ schedule `0 0 1 * * *` of `all` has six fields, not five, so the job never runs
        check: {schedule: "@weekly-random"}
  good:
    - |
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: nightly}
      spec: {schedule: "0 0 3 * * *", cluster: {name: orders}}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: daily}
      spec: {schedule: "@daily", cluster: {name: orders}}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: later}
      spec: {schedule: "${BACKUP_SCHEDULE}", cluster: {name: orders}}
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "CRON_TZ=Europe/Berlin 0 2 * * *", template: {}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: often, namespace: velero}
      spec: {schedule: "@every 6h", template: {}}
      ---
      apiVersion: k8up.io/v1
      kind: Schedule
      metadata: {name: all}
      spec: {backup: {schedule: "@daily-random"}, prune: {schedule: "30 2 * * 0"}}
