summary: Job or CronJob is suspended
severity: info
default: opt-in
since: 0.1.0
docs: |
  `suspend: true` stops a CronJob from starting runs and a Job from starting pods. It is often set for maintenance and
  then forgotten.

  Remove the field, or delete the object if you no longer need it. Queue managers such as Kueue suspend Jobs on purpose
  and resume them later.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-suspension
  - https://kubernetes.io/docs/concepts/workloads/controllers/job/#suspending-a-job
peers:
  popeye: ['1500']

target: object
kinds: [batch/Job, batch/CronJob]
message: "{kind} `{name}` is suspended"
help: |
  resume the job:
  spec:
    suspend: false
assert:
  properties:
    spec: { properties: { suspend: { not: { const: true } } } }

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: backup }
      spec:
        schedule: 0 3 * * *
        suspend: true
        #        ^^^^ CronJob `backup` is suspended
        jobTemplate: {}
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: load }
      spec:
        suspend: true
        #        ^^^^ Job `load` is suspended
        template:
          spec: { restartPolicy: Never, containers: [{ name: load, image: "registry.example/load:1.4.2" }] }
  good:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: backup }
      spec: { schedule: 0 3 * * *, suspend: false, jobTemplate: {} }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: backup }
      spec: { schedule: 0 3 * * *, suspend: '${SUSPEND}', jobTemplate: {} }
