summary: Failed Job is deleted before it can be debugged
severity: info
default: on
since: 0.1.0
docs: |
  Deleting a failed Job also deletes its pods, logs and exit codes. Keep at least one failed run, and keep finished Jobs
  for a day.

  - `history`: `failedJobsHistoryLimit: 0` deletes failed runs immediately.
  - `ttl`: `ttlSecondsAfterFinished` is less than an hour. It also applies to failed Jobs.

  Hooks are skipped, because the tool that runs them reports the result.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#jobs-history-limits
  - https://kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished/

target: object
kinds: [batch/Job, batch/CronJob]
unless: [hook]
message: "{kind} `{name}` keeps no failed runs"
help: |
  keep failed runs:
  spec:
    failedJobsHistoryLimit: 3
cases:
  history:
    assert:
      properties:
        spec: { properties: { failedJobsHistoryLimit: { not: { const: 0 } } } }
  ttl:
    message: "{kind} `{name}` loses its logs {value} seconds after it finishes or fails"
    help: |
      keep finished Jobs for a day:
      ttlSecondsAfterFinished: 86400
    assert:
      properties:
        spec:
          properties:
            ttlSecondsAfterFinished: { minimum: 3600 }
            jobTemplate:
              properties:
                spec:
                  properties:
                    ttlSecondsAfterFinished: { minimum: 3600 }

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: invoice }
      spec:
        schedule: 0 3 * * *
        failedJobsHistoryLimit: 0
        #                       ^ CronJob `invoice` keeps no failed runs
        jobTemplate:
          spec:
            ttlSecondsAfterFinished: 30
            #                        ^^ CronJob `invoice` loses its logs 30 seconds after it finishes or fails
            template:
              spec: { restartPolicy: Never, containers: [{ name: invoice, image: "registry.example/invoice:1.4.2" }] }
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate }
      spec:
        ttlSecondsAfterFinished: 0
        #                        ^ Job `migrate` loses its logs 0 seconds after it finishes or fails
        template:
          spec: { restartPolicy: Never, containers: [{ name: migrate, image: "registry.example/migrate:1.4.2" }] }
  good:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: invoice }
      spec:
        schedule: 0 3 * * *
        successfulJobsHistoryLimit: 0
        failedJobsHistoryLimit: 1
        jobTemplate:
          spec:
            ttlSecondsAfterFinished: 86400
            template:
              spec: { restartPolicy: Never, containers: [{ name: invoice, image: "registry.example/invoice:1.4.2" }] }
    - |
      # A hook, and a Job with an unknown TTL.
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
        annotations: { helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-succeeded }
      spec:
        ttlSecondsAfterFinished: 60
        template:
          spec: { restartPolicy: Never, containers: [{ name: migrate, image: "registry.example/migrate:1.4.2" }] }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: later }
      spec:
        ttlSecondsAfterFinished: '${TTL}'
        template:
          spec: { restartPolicy: Never, containers: [{ name: later, image: "registry.example/later:1.4.2" }] }
