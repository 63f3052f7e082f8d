summary: Environment variable is set twice
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  If `env` has two entries with the same name, the container gets the last one. Editing the first has no effect.
  Server-side apply, which Argo CD and Flux use, might reject the object or drop one entry later.

  An entry that refers to the earlier one, such as `PATH` set to `$(PATH):/opt/bin`, is not reported. Overriding a
  variable from `envFrom` is also fine.
links:
  - https://kubernetes.io/docs/tasks/inject-data-application/define-environment-variable-container/
peers:
  kube-linter: [duplicate-env-var]
  kube-score: [environment-variable-key-duplication]
  kubescape: [C-0295]

target: container
needs: [env]
server: warns
help: remove one of the two entries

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
            env:
              - name: LOG_LEVEL
                #     --------- this value is ignored
                value: debug
              - name: MODE
                value: fast
              - name: LOG_LEVEL
                #     ^^^^^^^^^ container `api` sets `LOG_LEVEL` twice
                value: info
    - |
      # Entries between the two still see the first value.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: dump }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: dump
                    image: registry.example/dump:1.4.2
                    env:
                      - { name: HOST, value: db.example }
                      #         ---- applies only until the duplicate
                      - { name: URL, value: 'postgres://$(HOST)/shop' }
                      - name: HOST
                      #       ^^^^ container `dump` sets `HOST` twice
                        valueFrom: { fieldRef: { fieldPath: status.hostIP } }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        initContainers:
          - name: setup
            image: registry.example/api:1.4.2
            env: [{ name: LOG_LEVEL, value: debug }]
        containers:
          - name: api
            image: registry.example/api:1.4.2
            envFrom: [{ configMapRef: { name: api } }]
            env:
              - { name: LOG_LEVEL, value: info }
              - { name: PATH, value: /usr/bin }
              - { name: PATH, value: '$(PATH):/opt/bin' }
              - { name: '${A}', value: a }
              - { name: '${A}', value: b }
    - |
      # Names that differ in case are distinct, and containers can share a list.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
                env: &proxy
                  - { name: HTTP_PROXY, value: 'http://proxy.example:3128' }
                  - { name: http_proxy, value: 'http://proxy.example:3128' }
              - name: worker
                image: registry.example/worker:1.4.2
                env: *proxy
