summary: CronJob runs can overlap
severity: info
default: opt-in
since: 0.1.0
docs: |
  Without `concurrencyPolicy`, a new run starts even if the previous one is still active. Two backups might write to the
  same file, and hanging runs pile up until the namespace is full.

  `Forbid` skips the new run, and `Replace` stops the old one. If overlap is safe, set `Allow` and suppress the finding.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#concurrency-policy
peers:
  datree: [CRONJOB_MISSING_CONCURRENCYPOLICY_KEY]

target: object
kinds: [batch/CronJob]
message: "{kind} `{name}` allows overlapping runs"
help: |
  skip a run while the previous one is active:
  spec:
    concurrencyPolicy: Forbid
assert:
  properties:
    spec:
      required: [concurrencyPolicy]
      properties: { concurrencyPolicy: { not: { const: Allow } } }

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
      #^^^ CronJob `report` allows overlapping runs
        schedule: 0 3 * * *
        jobTemplate: {}
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        concurrencyPolicy: Allow
        #                  ^^^^^ CronJob `report` allows overlapping runs
        jobTemplate: {}
  good:
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec: { schedule: 0 3 * * *, concurrencyPolicy: Forbid, jobTemplate: {} }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec: { schedule: 0 3 * * *, concurrencyPolicy: Replace, jobTemplate: {} }
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: later }
      spec: { schedule: 0 3 * * *, concurrencyPolicy: '${POLICY}', jobTemplate: {} }
