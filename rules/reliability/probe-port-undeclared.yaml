summary: Probe refers to an undeclared port
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  A named port in a probe or hook must be in the `ports` of the same container. Names from the Service or other
  containers do not count. With an unknown name, the probe never succeeds.

  Declare the port under that name, or use its existing name. Numeric ports work without a declaration and normally
  appear only in the opt-in case `numeric`.

  A number is a warning (`mismatched`) if it looks like a typo of the only declared port, or if the arguments confirm
  that port.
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
  mismatched: { severity: warning, help: probe the port on which the container listens }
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
                  #       ---- declared port
                    containerPort: 8080
                readinessProbe:
                  httpGet:
                    path: /ready
                    port: web
                    #     ^^^ readiness probe of container `api` uses the undeclared port `web`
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
                #                              ^^^^^ `preStop` hook of container `api` uses port `admin` of container `proxy`
          - name: proxy
            image: registry.example/proxy:2.0.0
            ports:
              - { name: admin, containerPort: 9901 }
              #         ----- declared in another container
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
            #                                               ^^^^ info: liveness probe of container `api` uses the undeclared port 8081
            readinessProbe: { grpc: { port: 9000 } }
            #                               ^^^^ info: readiness probe of container `api` uses the undeclared port 9000
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            env: [{ name: PORT, value: "3001" }]
            ports: [{ containerPort: 3001 }]
            #                        ---- declared here
            livenessProbe: { tcpSocket: { port: 3000 } }
            #                                   ^^^^ warning: liveness probe of container `api` uses port 3000, but it listens on 3001
            readinessProbe: { httpGet: { path: /ready, port: 3002 } }
            #                                                ^^^^ info: readiness probe of container `api` uses the undeclared port 3002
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
