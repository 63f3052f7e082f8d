summary: Job TTL is missing or overrides the CronJob history
severity: info
default: opt-in
since: 0.1.0
docs: |
  A finished Job and its pods remain until they are deleted, so one Job per commit soon fills a namespace (case
  `standalone`). Set `ttlSecondsAfterFinished`. One day leaves time for debugging.

  A CronJob keeps Jobs according to `successfulJobsHistoryLimit` and `failedJobsHistoryLimit`. A TTL in its template
  overrides these limits (case `under-cron-job`).

  Helm and Argo CD hooks are skipped. They have their own deletion policy, and Argo CD hangs if a hook deletes itself.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished/
peers:
  kube-linter: [job-ttl-seconds-after-finished]

target: object
unless: [hook]
message: "{kind} `{name}` is not deleted after it finishes"
cases:
  standalone:
    kinds: [batch/Job]
    when:
      self:
        properties:
          metadata: { properties: { ownerReferences: false } }
    help: |
      delete the Job after a day:
      spec:
        ttlSecondsAfterFinished: 86400
    assert:
      required: [spec]
      properties:
        spec: { required: [ttlSecondsAfterFinished] }
  under-cron-job:
    kinds: [batch/CronJob]
    message: "{kind} `{name}` deletes runs after `{value}` seconds despite its history limits"
    help: remove the TTL and use `successfulJobsHistoryLimit` and `failedJobsHistoryLimit`
    assert:
      properties:
        spec:
          properties:
            jobTemplate:
              properties:
                spec:
                  if: { required: [ttlSecondsAfterFinished] }
                  then: { properties: { ttlSecondsAfterFinished: false } }

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: load }
      spec:
      #^^^ Job `load` is not deleted after it finishes
        template:
          spec: { restartPolicy: Never, containers: [{ name: load, image: "registry.example/load:1.4.2" }] }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        failedJobsHistoryLimit: 5
        jobTemplate:
          spec:
            ttlSecondsAfterFinished: 600
        #   ^^^^^^^^^^^^^^^^^^^^^^^ CronJob `report` deletes runs after `600` seconds despite its history limits
            template:
              spec: { restartPolicy: Never, containers: [{ name: report, image: "registry.example/report:1.4.2" }] }
  good:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: load }
      spec:
        ttlSecondsAfterFinished: 86400
        template:
          spec: { restartPolicy: Never, containers: [{ name: load, image: "registry.example/load:1.4.2" }] }
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec: { restartPolicy: Never, containers: [{ name: report, image: "registry.example/report:1.4.2" }] }
    - |
      # A hook, and a Job that a CronJob created.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate, annotations: { argocd.argoproj.io/hook: PreSync } }
      spec:
        template:
          spec: { restartPolicy: Never, containers: [{ name: migrate, image: "registry.example/migrate:1.4.2" }] }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report-29312
        ownerReferences: [{ apiVersion: batch/v1, kind: CronJob, name: report, uid: 1b4e28ba-2fa1-11d2-883f-0016d3cca427, controller: true }]
      spec:
        template:
          spec: { restartPolicy: Never, containers: [{ name: report, image: "registry.example/report:1.4.2" }] }
