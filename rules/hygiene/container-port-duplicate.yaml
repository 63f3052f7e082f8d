summary: Pod has a duplicate port or container name
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  The containers of a pod share one network, so only one can listen on each port. One container can list the same number
  under two names.

  - `container-name`: the API server rejects two containers with the same name.
  - `name`: it also rejects two ports with the same name in one container.
  - `number` (warning): two containers declare the same port. The second fails if both listen on it.
  - `name-across` (warning): two containers use the same port name, and a Service in the file set refers to it. Only the
    first gets traffic.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/#pod-networking
peers:
  kube-score: [container-ports-check]

target: pod
help: |
  use unique names and port numbers:
  containers:
    - name: app
      ports: [{ name: http, containerPort: 8080 }]
    - name: proxy
      ports: [{ name: proxy, containerPort: 8081 }]
cases:
  container-name: { server: refuses }
  name: { server: refuses }
  name-across: { severity: warning }
  number: { severity: warning }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            ports:
              - { name: http, containerPort: 8080 }
              #         ---- name first used here
              - { name: http, containerPort: 8081 }
              #         ^^^^ container `web` has two ports named `http`
              - { name: metrics, containerPort: 9090 }
              #                                 ---- already used by container `web`
          - name: proxy
          #       ----- name first used here
            image: registry.example/proxy:1.4.2
            ports: [{ name: stats, containerPort: 9090 }]
            #                                     ^^^^ warning: two containers of Pod `web` declare port `9090`
          - name: proxy
          #       ^^^^^ Pod `web` has two containers named `proxy`
            image: registry.example/proxy:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web, labels: { app: web } }
      spec:
        initContainers:
          - name: mesh
            image: registry.example/mesh:1.4.2
            restartPolicy: Always
            ports: [{ name: http, containerPort: 8081 }]
            #               ^^^^ warning: Pod `web` has two ports named `http`, and a Service uses only the first
        containers:
          - name: web
            image: registry.example/web:1.4.2
            ports: [{ name: http, containerPort: 8080 }]
            #               ---- name first used here
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { selector: { app: web }, ports: [{ port: 80, targetPort: http }] }
    - |
      # A duplicate name within one container. Init containers are also checked.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                initContainers:
                  - name: fetch
                    image: registry.example/fetch:1.4.2
                    ports:
                      - { name: http, containerPort: 8080 }
                      #         ---- name first used here
                      - { name: http, containerPort: 8081 }
                      #         ^^^^ container `fetch` has two ports named `http`
                containers:
                  - name: report
                    image: registry.example/report:1.4.2
                    ports: [{ name: http, containerPort: 8080 }]
                  - name: pdf
                    image: registry.example/pdf:1.4.2
                    ports:
                      - { name: http, containerPort: 3000 }
                      #         ---- name first used here
                      - { name: http, containerPort: 3001 }
                      #         ^^^^ container `pdf` has two ports named `http`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: dns }
      spec:
        initContainers:
          - name: setup
            image: registry.example/setup:1.4.2
            ports: [{ containerPort: 8053 }]
        containers:
          - name: dns
            image: registry.example/dns:1.4.2
            ports:
              - { name: dns, containerPort: 53, protocol: UDP }
              - { name: dns-tcp, containerPort: 53, protocol: TCP }
              - { name: health, containerPort: 8080 }
              - { name: metrics, containerPort: 8080 }
              - { containerPort: 8053 }
          - name: later
            image: registry.example/later:1.4.2
            ports: [{ containerPort: '${PORT}' }, { name: health, containerPort: 8082 }]
          - name: later-too
            image: registry.example/later:1.4.2
            ports: [{ containerPort: '${PORT}' }]
    - |
      # The Service that targets `http` selects other pods.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: queue }
      spec:
        serviceName: queue
        selector: { matchLabels: { app: queue } }
        template:
          metadata: { labels: { app: queue } }
          spec:
            containers:
              - { name: queue, image: registry.example/queue:1.4.2, ports: [{ name: http, containerPort: 8080 }] }
              - { name: exporter, image: registry.example/exporter:1.4.2, ports: [{ name: http, containerPort: 9419 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { selector: { app: web }, ports: [{ port: 80, targetPort: http }] }
