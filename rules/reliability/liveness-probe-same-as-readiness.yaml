summary: Liveness probe is the same as the readiness probe
severity: warning
default: on
since: 0.1.0
docs: |
  A failed readiness probe stops traffic to a pod, but a failed liveness probe kills the container. If both fail at the
  same point, busy pods are restarted. Their load moves to the remaining pods, and an overload becomes an outage.

  Use a cheaper liveness check, or let it fail at least twice as long as the readiness probe.

  `exec` probes are a warning, because starting a client under load often exceeds the one-second timeout (case `exec`).
  Network probes are usually cheap and have severity `info`.
links:
  - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
peers:
  kube-score: [pod-probes-identical]

target: container
needs: [livenessProbe]
workloads: long-running
help: |
  use a cheaper check, or allow more failures than the readiness probe:
  livenessProbe:
    httpGet: { path: /alive, port: http }
    periodSeconds: 20
    failureThreshold: 6
cases:
  exec: { severity: info }
  http-tcp-grpc: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: db
                image: registry.example/db:8.4
                livenessProbe:
              # ^^^^^^^^^^^^^ info: container `db` uses the same check for liveness and readiness
                  exec: { command: [mysql, -e, SELECT 1] }
                  periodSeconds: 5
                readinessProbe:
              # -------------- the same check
                  exec: { command: [mysql, -e, SELECT 1] }
                  periodSeconds: 5
    - |
      # The probes are equal after resolving the port name and the default path.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            ports: [{ name: http, containerPort: 8080 }]
            livenessProbe: { httpGet: { port: 8080, path: / }, failureThreshold: 2 }
          # ^^^^^^^^^^^^^ info: container `api` uses the same check for liveness and readiness
            readinessProbe: { httpGet: { port: http, scheme: HTTP } }
          # -------------- the same check
    - |
      # A network probe by another name.
      apiVersion: v1
      kind: Pod
      metadata: { name: cart }
      spec:
        containers:
          - name: cart
            image: registry.example/cart:1.4.2
            livenessProbe: { exec: { command: [/bin/grpc_health_probe, '-addr=:7070'] } }
          # ^^^^^^^^^^^^^ info: container `cart` uses the same check for liveness and readiness
            readinessProbe: { exec: { command: [/bin/grpc_health_probe, '-addr=:7070'] } }
          # -------------- the same check
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe: { httpGet: { path: /alive, port: 8080 } }
            readinessProbe: { httpGet: { path: /ready, port: 8080 } }
          - name: patient
            image: registry.example/patient:1.4.2
            livenessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 20, failureThreshold: 6 }
            readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 5 }
          - name: grpc
            image: registry.example/grpc:1.4.2
            livenessProbe: { grpc: { port: 9000 } }
            readinessProbe: { grpc: { port: 9000, service: ready } }
          - name: headers
            image: registry.example/headers:1.4.2
            livenessProbe: { httpGet: { port: 80, httpHeaders: [{ name: Host, value: alive.example }] } }
            readinessProbe: { httpGet: { port: 80, httpHeaders: [{ name: Host, value: ready.example }] } }
    - |
      # A placeholder threshold, and a Job, which serves no traffic.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe: { exec: { command: [check] }, failureThreshold: '${PATIENCE}' }
            readinessProbe: { exec: { command: [check] } }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: import }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: import
                image: registry.example/import:1.4.2
                livenessProbe: { exec: { command: [check] } }
                readinessProbe: { exec: { command: [check] } }
