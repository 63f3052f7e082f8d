summary: Long-running container has no liveness probe
severity: info
default: opt-in
since: 0.1.0
docs: |
  Kubernetes restarts a process that exits. It restarts a hanging process only if a liveness probe fails.

  A bad liveness probe is worse than none, because it restarts busy pods. Treat this rule as a policy choice. Use a
  cheap check without dependencies, and allow it to fail for a minute.

  The rule skips Jobs, hooks, known helpers and databases, which a restart only slows down further.
links:
  - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
peers:
  kube-linter: [no-liveness-probe]
  kube-score: [pod-probes]
  polaris: [livenessProbeMissing]
  checkov: [CKV_K8S_8]
  kics: [ade74944-a674-4e00-859e-c6eab5bde441]
  kubescape: [C-0056]
  datree: [CONTAINERS_MISSING_LIVENESSPROBE_KEY]
  popeye: ['102', '103']

target: container
# Their operators add probes; Ray's since https://github.com/ray-project/kuberay/pull/1674.
kinds: ['!serving.knative.dev/*', '!ray.io/*']
only: [regular]
workloads: long-running
unless: [known-helper]
when:
  self:
    not:
      required: [image]
      properties:
        image:
          type: string
          pattern: '(^|/)(postgres(ql)?|postgis|timescaledb|mysql|mariadb|percona-server|mongo(db)?|redis|valkey|etcd|cassandra|scylla|cockroach|elasticsearch|opensearch|clickhouse-server|influxdb|neo4j|couchdb|rabbitmq|kafka|zookeeper)(:|@|$)'
message: container `{name}` has no liveness probe
help: |
  add a cheap probe without dependencies and with a generous threshold:
  livenessProbe:
    httpGet: { path: /alive, port: http }
    periodSeconds: 20
    failureThreshold: 5
assert:
  required: [livenessProbe]
  properties: { livenessProbe: { minProperties: 1 } }
cases:
  startup-only:
    when:
      self:
        required: [startupProbe]
        not: { required: [readinessProbe] }
    message: container `{name}` has a startup probe but no liveness probe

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
            containers:
              - name: api
              # ^^^^ container `api` has no liveness probe
                image: registry.example/api:1.4.2
                readinessProbe: { httpGet: { path: /ready, port: 8080 } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: slow }
      spec:
        containers:
          - name: slow
          # ^^^^ container `slow` has a startup probe but no liveness probe
            image: registry.example/slow:1.4.2
            startupProbe: { httpGet: { path: /started, port: 8080 } }
            livenessProbe: ~
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            initContainers:
              - name: migrate
                image: registry.example/api:1.4.2
            containers:
              - name: api
                image: registry.example/api:1.4.2
                livenessProbe: { httpGet: { path: /alive, port: 8080 }, periodSeconds: 20, failureThreshold: 5 }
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
                image: registry.example/library/postgres:17.6
                readinessProbe: { exec: { command: [pg_isready] } }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: OnFailure
                containers:
                  - name: report
                    image: registry.example/report:2.2.0
