summary: Probe uses HTTP on an HTTPS port
severity: warning
default: on
since: 0.1.0
docs: |
  `httpGet` uses plain HTTP by default, and a TLS server returns `400` or closes the connection. The pod then never
  becomes ready, or keeps restarting.

  The rule reports probes without `scheme` whose port has a name like `https`, or is an unnamed 443 or 8443. Set
  `scheme: HTTPS`, or `HTTP` if that is correct. The kubelet does not verify the certificate.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#http-probes

target: container
needs: [httpGet]
help: |
  probe over HTTPS:
  readinessProbe:
    httpGet:
      scheme: HTTPS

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
            ports: [{ name: https, containerPort: 9443 }]
            #                                     ---- port named `https` here
            readinessProbe:
              httpGet: { path: /ready, port: https }
              #                              ^^^^^ readiness probe of container `api` uses HTTP on the HTTPS port `https`
            livenessProbe:
              httpGet:
                path: /live
                port: 9443
                #     ^^^^ liveness probe of container `api` uses HTTP on the HTTPS port `9443`
          - name: web
            image: registry.example/web:1.4.2
            startupProbe:
              httpGet:
                path: /
                port: 8443
                #     ^^^^ startup probe of container `web` uses HTTP on the HTTPS port `8443`
    - |
      # A TLS sidecar whose port is named after its backend.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            initContainers:
              - name: proxy
                image: registry.example/proxy:1.4.2
                restartPolicy: Always
                ports: [{ name: admin-https, containerPort: 9443 }]
                #                                           ---- port named `admin-https` here
                startupProbe: { httpGet: { path: /ready, port: admin-https } }
                #                                              ^^^^^^^^^^^ startup probe of container `proxy` uses HTTP on the HTTPS port `admin-https`
            containers:
              - { name: db, image: 'registry.example/db:16.4', readinessProbe: { tcpSocket: { port: 5432 } } }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            ports: [{ name: https, containerPort: 8443 }, { name: metrics, containerPort: 8080 }]
            readinessProbe: { httpGet: { path: /ready, port: https, scheme: HTTPS } }
            livenessProbe: { httpGet: { path: /live, port: metrics } }
            startupProbe: { tcpSocket: { port: https } }
    - |
      # The scheme or the port name shows that it is HTTP.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            readinessProbe: { httpGet: { path: /ready, port: 8443, scheme: HTTP } }
          - name: web
            image: registry.example/web:1.4.2
            ports: [{ name: http, containerPort: 8443 }]
            readinessProbe: { httpGet: { path: /ready, port: 8443 } }
          - name: later
            image: registry.example/web:1.4.2
            readinessProbe: { httpGet: { path: /ready, port: https, scheme: '${SCHEME}' } }
