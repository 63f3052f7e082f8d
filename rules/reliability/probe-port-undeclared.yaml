summary: Probe refers to an undeclared port
severity: error
default: on
since: 0.1.0
docs: |
  A named port in a probe or hook must be in the `ports` of the same container. Names from the Service or other
  containers do not count. With an unknown name, the probe never succeeds.

  Declare the port under that name, or use its existing name. Numeric ports work without a declaration and are reported
  only by the opt-in case `numeric`.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#use-a-named-port
peers:
  kube-linter: [liveness-port, readiness-port, startup-port]

target: container
help: |
  use the name of a declared port, or declare it:
  ports:
    - name: http
      containerPort: 8080
cases:
  named: {}
  numeric:
    severity: info
    default: opt-in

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
                image: registry.example/api:1.4.2
                ports:
                  - name: http
                  #       ---- a port it declares
                    containerPort: 8080
                readinessProbe:
                  httpGet:
                    path: /ready
                    port: web
                    #     ^^^ the readiness probe of container `api` goes to port `web`, which the container does not declare
                livenessProbe:
                  tcpSocket: { port: http }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            lifecycle:
              preStop:
                httpGet: { path: /drain, port: admin }
                #                              ^^^^^ the `preStop` hook of container `api` goes to port `admin`, which only container `proxy` declares
          - name: proxy
            image: registry.example/proxy:2.0.0
            ports:
              - { name: admin, containerPort: 9901 }
              #         ----- a name is known inside its container only
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            ports: [{ containerPort: 8080 }, { containerPort: 9000, protocol: UDP }]
            livenessProbe: { httpGet: { path: /alive, port: 8081 } }
            #                                               ^^^^ info: the liveness probe of container `api` goes to port 8081, which the container does not declare
            readinessProbe: { grpc: { port: 9000 } }
            #                               ^^^^ info: the readiness probe of container `api` goes to port 9000, which the container does not declare
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            ports: [{ name: http, containerPort: 8080 }]
            readinessProbe: { httpGet: { path: /ready, port: http } }
            livenessProbe: { httpGet: { path: /alive, port: 8080 } }
            startupProbe: { grpc: { port: '${PORT}' } }
    - |
      # A placeholder name, and an exec probe.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            ports: [{ name: '${PORT_NAME}', containerPort: 8080 }]
            readinessProbe: { httpGet: { path: /ready, port: http } }
            livenessProbe: { exec: { command: [/bin/alive] } }
          - name: other
            image: registry.example/other:1.4.2
            readinessProbe: { tcpSocket: { port: '{{ .Values.port }}' } }
    - |
      # The operator adds its own ports.
      apiVersion: databases.example/v1
      kind: Cluster
      metadata: { name: db }
      spec:
        podTemplate:
          spec:
            containers:
              - name: db
                image: registry.example/db:16.4
                readinessProbe: { tcpSocket: { port: sql } }
