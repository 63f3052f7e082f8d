summary: CronJob starting deadline is missing or too short
severity: info
default: opt-in
since: 0.1.0
docs: |
  `startingDeadlineSeconds` limits how late a run can start.

  - `below-10s` (enabled by default): the controller checks every ten seconds, so a shorter deadline makes it miss runs.
  - `missing`: without a deadline, the controller counts all missed runs, for example after a suspension or outage.
    After more than 100, it starts one late run and logs a warning.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#starting-deadline
  - https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/cron-job-v1/#CronJobSpec
peers:
  kube-score: [cronjob-has-deadline]
  kics: [192fe40b-b1c3-448a-aba2-6cc19a300fe3]
  datree: [CRONJOB_MISSING_STARTINGDEADLINESECOND_KEY]

target: object
kinds: [batch/CronJob]
message: "{kind} `{name}` has no starting deadline"
help: |
  set how late a run can start:
  spec:
    startingDeadlineSeconds: 300
cases:
  missing:
    assert:
      properties:
        spec: { required: [startingDeadlineSeconds] }
  below-10s:
    default: on
    message: "{kind} `{name}` might miss runs with a starting deadline of `{value}` seconds"
    assert:
      properties:
        spec:
          properties:
            startingDeadlineSeconds: { minimum: 10 }

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: dump }
      spec:
        schedule: '0 3 * * *'
        startingDeadlineSeconds: 5
        #                        ^ CronJob `dump` might miss runs with a starting deadline of `5` seconds
        jobTemplate: {}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
      #^^^ CronJob `report` has no starting deadline
        schedule: '0 4 * * *'
        jobTemplate: {}
    - |
      # Null means no deadline, and 0 can never be met.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: batch/v1
          kind: CronJob
          metadata: { name: sweep }
          spec: { schedule: '@hourly', startingDeadlineSeconds: 0, jobTemplate: {} }
          #                                                     ^ CronJob `sweep` might miss runs with a starting deadline of `0` seconds
        - apiVersion: batch/v1beta1
          kind: CronJob
          metadata: { name: mail }
          spec: { schedule: '*/5 * * * *', suspend: true, jobTemplate: {} }
        # ^^^^ CronJob `mail` has no starting deadline
  good:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: dump }
      spec:
        schedule: '0 3 * * *'
        startingDeadlineSeconds: 10
        jobTemplate: {}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: later }
      spec:
        schedule: '0 3 * * *'
        startingDeadlineSeconds: '${DEADLINE}'
        jobTemplate: {}
    - |
      # In Argo Workflows, 0 means that missed runs are skipped.
      apiVersion: argoproj.io/v1alpha1
      kind: CronWorkflow
      metadata: { name: dump }
      spec: { schedules: ['0 3 * * *'], startingDeadlineSeconds: 0, workflowSpec: { entrypoint: dump } }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: dump }
      spec:
        activeDeadlineSeconds: 5
        template:
          spec: { restartPolicy: Never, containers: [{ name: dump, image: 'registry.example/dump:1.4.2' }] }
