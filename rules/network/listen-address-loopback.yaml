summary: Server listens only on the loopback address
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  The kubelet and Services connect to the address of the pod. A server that listens on `127.0.0.1` or `localhost`
  refuses them. Its probes fail, although `kubectl port-forward` works.

  Listen on `0.0.0.0`. If only a proxy in the pod must reach the server, point the probe and the Service at the proxy.

  The rule reads flags such as `--host`, `--bind` and `--listen-address`, and needs the port from the same command line.
  It skips scripts, pods with `hostNetwork`, and ports that another container declares.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#http-probes

target: container
help: listen on `0.0.0.0` instead

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: api}
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            command: [uvicorn, "main:app", --host, 127.0.0.1, --port, "8000"]
            #                                      ^^^^^^^^^ container `api` listens only on `127.0.0.1`, so its probe cannot reach it
            ports: [{name: http, containerPort: 8000}]
            readinessProbe: {httpGet: {path: /ready, port: http}}
            #                                              ---- connects to the pod's address
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: exporter, labels: {app: exporter}}
      spec:
        containers:
          - name: exporter
            image: registry.example/exporter:1.4.2
            args: ["--web.listen-address=localhost:9100"]
            #                            ^^^^^^^^^^^^^^ container `exporter` listens only on `localhost:9100`, so its Service cannot reach it
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: exporter}
      spec: {selector: {app: exporter}, ports: [{port: 9100}]}
      #                                                ---- connects to the pod's address
  good:
    - |
      # Only the metrics are local.
      apiVersion: v1
      kind: Pod
      metadata: {name: operator}
      spec:
        containers:
          - name: manager
            image: registry.example/operator:1.4.2
            args: ["--metrics-bind-address=127.0.0.1:8080", "--health-probe-bind-address=:8081"]
            readinessProbe: {httpGet: {path: /ready, port: 8081}}
    - |
      # The flags tell a client where its sidecar listens.
      apiVersion: v1
      kind: Pod
      metadata: {name: worker}
      spec:
        containers:
          - name: worker
            image: registry.example/worker:1.4.2
            args: [--host, localhost, --port, "6379"]
            readinessProbe: {tcpSocket: {port: 6379}}
          - {name: cache, image: "valkey/valkey:8.1.3"}
