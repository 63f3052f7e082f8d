summary: Probe timing is too strict or inconsistent
severity: warning
default: on
since: 0.1.0
docs: |
  A liveness probe restarts the container after `failureThreshold` (default 3) consecutive failures, `periodSeconds`
  (default 10) apart.

  - `single-failure`: with a threshold of 1, one slow response kills a healthy container.
  - `impatient`: the probe allows less than ten seconds in total.
  - `liveness-before-readiness` (info): the container restarts before it is marked unready. This is not reported if
    there is a startup probe.
  - `timeout-exceeds-period` (opt-in): a long timeout delays the next attempt, so failures take longer than the period
    suggests.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#configure-probes

target: container
only: [regular, sidecar]
help: |
  allow 30 seconds of failures before a restart:
  livenessProbe:
    periodSeconds: 10
    timeoutSeconds: 5
    failureThreshold: 3
cases:
  single-failure: {}
  impatient: {}
  timeout-exceeds-period: { severity: info, default: opt-in }
  liveness-before-readiness: { severity: info }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe:
              httpGet: { path: /livez, port: 8080 }
              failureThreshold: 1
              #                 ^ container `api` is restarted after a single failed probe
          - name: worker
            image: registry.example/worker:1.4.2
            livenessProbe:
          # ^^^^^^^^^^^^^ container `worker` is restarted after only 6 seconds of failed probes
              exec: { command: [/bin/alive] }
              periodSeconds: 2
          - name: slow
            image: registry.example/slow:1.4.2
            readinessProbe:
              httpGet: { path: /ready, port: 8081 }
              periodSeconds: 5
              #              - runs every 5 seconds
              timeoutSeconds: 15
              #               ^^ info: container `slow` has a probe timeout of 15 seconds, above its period of 5
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe:
          # ^^^^^^^^^^^^^ info: container `api` is restarted after 30 seconds, before it is marked unready
              httpGet: { path: /livez, port: 8080 }
            readinessProbe:
          # -------------- fails after 120 seconds
              httpGet: { path: /ready, port: 8080 }
              failureThreshold: 12
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe:
              httpGet: { path: /livez, port: 8080 }
              periodSeconds: 15
              timeoutSeconds: 15
              failureThreshold: 4
            readinessProbe:
              httpGet: { path: /ready, port: 8080 }
              periodSeconds: 2
              failureThreshold: 1
          - name: slow
            image: registry.example/slow:1.4.2
            startupProbe: { httpGet: { path: /livez, port: 8081 }, failureThreshold: 1 }
            livenessProbe: { httpGet: { path: /livez, port: 8081 } }
            readinessProbe: { httpGet: { path: /ready, port: 8081 }, failureThreshold: 30 }
    - |
      # A placeholder, and an empty probe.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe: { tcpSocket: { port: 8080 }, failureThreshold: '${THRESHOLD}', periodSeconds: 1 }
          - name: disabled
            image: registry.example/api:1.4.2
            livenessProbe: { failureThreshold: 1 }
