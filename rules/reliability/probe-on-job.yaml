summary: Job container has a probe
severity: info
default: opt-in
since: 0.1.0
docs: |
  A liveness probe can kill a busy computation, which then starts over (case `liveness`). A readiness probe has no use
  unless a Service selects the Job's pods (case `readiness`).

  Remove the probes, and limit the run time with `activeDeadlineSeconds`.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/job/#job-termination-and-cleanup

target: container
kinds: [batch/Job, batch/CronJob]
only: [regular]
help: remove the probe and set the Job's `activeDeadlineSeconds`
cases:
  liveness: {}
  readiness: {}

examples:
  bad:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: reindex }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: reindex
                image: registry.example/search:3.0.0
                livenessProbe: { httpGet: { path: /alive, port: 8080 } }
              # ^^^^^^^^^^^^^ container `reindex` has a liveness probe that might interrupt its Job
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              metadata: { labels: { app: report } }
              spec:
                restartPolicy: Never
                containers:
                  - name: report
                    image: registry.example/report:1.4.2
                    readinessProbe: { tcpSocket: { port: 8080 } }
                  # ^^^^^^^^^^^^^^ container `report` has a readiness probe, but no Service selects its Job
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: other }
      spec: { selector: { app: other }, ports: [{ port: 80 }] }
  good:
    - |
      # A sidecar with a probe, and workers behind a Service.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: train }
      spec:
        completionMode: Indexed
        template:
          metadata: { labels: { app: train } }
          spec:
            restartPolicy: Never
            initContainers:
              - { name: proxy, image: "registry.example/proxy:1.4.2", restartPolicy: Always, livenessProbe: { tcpSocket: { port: 9090 } } }
            containers: [{ name: train, image: "registry.example/train:1.4.2", readinessProbe: { tcpSocket: { port: 8080 } } }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: train }
      spec: { clusterIP: None, selector: { app: train }, ports: [{ port: 8080 }] }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers: [{ name: api, image: "registry.example/api:1.4.2", livenessProbe: { tcpSocket: { port: 8080 } } }]
