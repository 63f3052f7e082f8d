summary: CronJob schedule or time zone is invalid
severity: error
default: on
since: 0.1.0
class: value
docs: |
  A schedule has five fields: minute, hour, day of month, month and day of week. Weekdays are 0 (Sunday) to 6, or `sun`
  to `sat`. The API server rejects `7`, full names, `L`, `W`, `#`, seconds and `@reboot`. Put the IANA time zone in
  `timeZone`, not in the schedule.

  An impossible date such as February 30 is accepted, but the job never runs (case `never-fires`, a warning).
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax
peers:
  datree: [CRONJOB_INVALID_SCHEDULE_VALUE]

target: object
server: refuses
cases:
  never-fires: { severity: warning }

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: "0 3 * * 7"
        #         ^^^^^^^^^^^ `spec.schedule`: end of range (7) above maximum (6): 7
        timeZone: europe/berlin
        #         ^^^^^^^^^^^^^ `spec.timeZone`: unknown time zone europe/berlin
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: CRON_TZ=UTC 0 3 * * *
        #         ^^^^^^^^^^^^^^^^^^^^^ `spec.schedule`: cannot use TZ or CRON_TZ in schedule, use timeZone field instead
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * SUNDAY
        #         ^^^^^^^^^^^^^^ `spec.schedule`: failed to parse int from SUNDAY
        timeZone: EUROPE/BERLIN
        #         ^^^^^^^^^^^^^ `spec.timeZone`: unknown time zone EUROPE/BERLIN
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 31 feb,apr *
        #         ^^^^^^^^^^^^^^^^ warning: CronJob `report` never runs because `spec.schedule` matches no date
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
  good:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: leap }
      spec:
        schedule: 0 3 29 2 *
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: "*/15 8-18 * jan mon-fri"
        timeZone: Europe/Berlin
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: ${SCHEDULE}
        jobTemplate:
          spec: { template: { spec: { restartPolicy: Never, containers: [{ name: job, image: registry.example/job:1.0.0 }] } } }
