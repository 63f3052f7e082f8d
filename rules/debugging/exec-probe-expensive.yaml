summary: Exec probe is expensive
severity: info
default: on
since: 0.1.0
docs: |
  An `exec` probe starts a process for every check on every replica. A JVM or interpreter can need half a second of CPU
  just to start. Under a CPU limit, it misses the default one-second timeout, and a healthy pod is restarted under load.

  Use `httpGet`, `grpc` or `tcpSocket`, or increase the period and timeout. Small tools such as `pg_isready` and
  `redis-cli ping` are fine.

  - `heavy`: a heavy runtime has a period below 10 seconds or a timeout below 5.
  - `local-request`: `curl` or `wget` calls the container itself. The kubelet can send this request, unless the server
    listens only on `localhost`.
  - `frequent`: the period is below 5 seconds.
links:
  - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/

target: container
needs: [exec]
help: |
  increase the period and the timeout:
  livenessProbe:
    periodSeconds: 30
    timeoutSeconds: 10
cases:
  heavy: {}
  local-request:
    help: |
      use an HTTP probe:
      livenessProbe:
        httpGet: { path: /healthz, port: 8080 }
  frequent: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kafka }
      spec:
        containers:
          - name: kafka
            image: registry.example/kafka:4.0.0
            readinessProbe:
          # ^^^^^^^^^^^^^^ container `kafka` probes with `kafka-broker-api-versions.sh` every 5s, timeout 1s
              exec: { command: [sh, -c, "exec kafka-broker-api-versions.sh --bootstrap-server localhost:9092"] }
              periodSeconds: 5
            livenessProbe:
          # ^^^^^^^^^^^^^ container `kafka` probes with `python3` every 10s, timeout 1s
              exec: { command: [/usr/bin/python3, /opt/alive.py] }
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.4.2
                livenessProbe:
              # ^^^^^^^^^^^^^ `livenessProbe` of container `api` runs a command instead of using `httpGet`
                  exec: { command: [curl, -fsS, "http://localhost:8080/healthz"] }
                readinessProbe:
              # ^^^^^^^^^^^^^^ `readinessProbe` of container `api` runs a command instead of using `httpGet`
                  exec: { command: [sh, -c, "wget -q -O /dev/null http://127.0.0.1:8080/ready || exit 1"] }
                startupProbe:
                  exec: { command: [cat, /tmp/started] }
                  periodSeconds: 1
                  #              ^ `startupProbe` of container `api` runs a command every second
  good:
    - |
      # Small tools, a heavy command with enough time, and requests that need a password or inspect the response.
      apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        containers:
          - name: db
            image: registry.example/db:16.4
            readinessProbe: { exec: { command: [pg_isready, -U, app] }, periodSeconds: 5 }
          - name: queue
            image: registry.example/queue:4.1.0
            livenessProbe: { exec: { command: [rabbitmq-diagnostics, -q, ping] }, periodSeconds: 60, timeoutSeconds: 15 }
          - name: search
            image: registry.example/search:9.0.1
            readinessProbe: { exec: { command: [sh, -c, 'curl -s -u "elastic:$PASSWORD" https://localhost:9200/_cluster/health | grep -v red'] } }
            startupProbe: { exec: { command: [curl, -f, --cacert, /ca.crt, "https://localhost:9200"] } }
    - |
      # A kubelet probe, the application's own helper, and an unknown value.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2 }
            readinessProbe: { exec: { command: [/bin/node-agent, --check] }, periodSeconds: 10 }
            startupProbe: { exec: { command: [java, -jar, /check.jar] }, periodSeconds: '${PERIOD}' }
