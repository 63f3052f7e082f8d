summary: Service sends traffic to a Job's pods
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  If a Job or hook has the application's labels, the Service also selects its pods. While a migration runs, some
  requests go to a pod that is not listening, and fail. These brief errors at each release are hard to trace.

  A named target port reaches only pods that declare it. If the Job does not, the severity is `info`. It is also `info`
  for `helm test` pods.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service
target: object
kinds: [core/Service]
help: add a label such as `app.kubernetes.io/component` to the server pods and selector
cases:
  reached: {}
  selected: {severity: info}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        selector: {app: web}
      # ^^^^^^^^ Service `web` also sends traffic to the pods of Job `migrate`
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        template:
          metadata: {labels: {app: web}}
          #          ------ pod labels set here
          spec: {restartPolicy: Never, containers: [{name: migrate, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # A named port that the job does not have; and a hook that has it.
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        selector: {app: web}
      # ^^^^^^^^ info: Service `web` also selects the pods of CronJob `clean`
        ports: [{port: 80, targetPort: http}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api}
      spec:
        selector: {app: api}
      # ^^^^^^^^ Service `api` also sends traffic to the pods of Pod `seed`
        ports: [{port: 80, targetPort: http}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0", ports: [{name: http, containerPort: 8080}]}]}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: clean}
      spec:
        schedule: "0 6 * * *"
        jobTemplate:
          spec:
            template:
              metadata: {labels: {app: web}}
              #          ------ pod labels set here
              spec: {restartPolicy: Never, containers: [{name: clean, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: api, labels: {app: api}}
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0", ports: [{name: http, containerPort: 8080}]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: seed
        labels: {app: api}
      # ------ pod labels set here
        annotations: {helm.sh/hook: post-install}
      spec: {containers: [{name: seed, image: "ghcr.io/example/api:1.0.0", ports: [{name: http, containerPort: 8080}]}]}
  good:
    - |
      # The Job lacks a label that the Service selects.
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web, component: server}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web, component: server}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        template:
          metadata: {labels: {app: web, job: migrate}}
          spec: {restartPolicy: Never, containers: [{name: migrate, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # A Service that selects only a Job is intentional.
      apiVersion: v1
      kind: Service
      metadata: {name: workers}
      spec: {clusterIP: None, selector: {job: training}, ports: [{port: 29500}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: training}
      spec:
        template:
          metadata: {labels: {job: training}}
          spec: {restartPolicy: Never, containers: [{name: training, image: "ghcr.io/example/training:1.0.0"}]}
