summary: Pod has no priority class
severity: info
default: opt-in
since: 0.1.0
docs: |
  When the cluster is full, the scheduler preempts lower-priority pods. All pods without a class have priority 0, so a
  web shop ranks the same as a nightly report.

  Assign an existing class, because pods with an unknown class are rejected. A PriorityClass with `globalDefault: true`
  in the file set also satisfies the rule.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
peers:
  polaris: [priorityClassNotSet]

help: |
  use an existing PriorityClass:
  priorityClassName: high

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
        # ^^^^ Deployment `api` has no priority class
            containers: [{ name: api, image: "registry.example/api:1.4.2" }]
    - |
      # The class is not the global default.
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: { name: high }
      value: 1000
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
            # ^^^^ CronJob `report` has no priority class
                priorityClassName: ""
                restartPolicy: Never
                containers: [{ name: report, image: "registry.example/report:1.4.2" }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        priorityClassName: high
        containers: [{ name: api, image: "registry.example/api:1.4.2" }]
    - |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: { name: normal }
      value: 1000
      globalDefault: true
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
