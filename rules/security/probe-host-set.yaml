summary: Probe or hook connects to another host
severity: warning
default: on
since: 0.1.0
docs: |
  With `host`, the kubelet probes that address instead of the pod. The container is then restarted or marked unready
  because of another system. The field also lets pod authors send requests from the kubelet, so the `baseline` Pod
  Security level forbids it since Kubernetes 1.34.

  For a virtual host, set a `Host` header instead. `localhost` means the node, not the container. To probe the
  container, listen on all addresses or use an `exec` probe.

  Loopback addresses are accepted in pods with `hostNetwork`.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#http-probes
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  pss: [baseline/host-probes]

target: container
message: the kubelet connects to `{value}` instead of container `{name}`
help: |
  remove `host`; for a virtual host, use a header:
  httpGet:
    path: /healthz
    port: 8080
    httpHeaders: [{ name: Host, value: app.example }]
assert:
  properties: &handlers
    livenessProbe: &handler
      properties:
        httpGet: &host
          properties:
            host: { anyOf: [{ const: '' }, { pattern: '^(127\..*|169\.254\..*|localhost|\[?::1\]?)$' }] }
        tcpSocket: *host
    readinessProbe: *handler
    startupProbe: *handler
    lifecycle: { properties: { postStart: *handler, preStop: *handler } }
cases:
  loopback:
    when:
      pod: { properties: { hostNetwork: { not: { const: true } } } }
    message: '`{value}` is a local address of the node, so container `{name}` is never probed'
    assert:
      properties:
        livenessProbe: &loopback
          properties:
            httpGet: &not-loopback
              properties:
                host: { not: { type: string, pattern: '^(127\..*|169\.254\..*|localhost|\[?::1\]?)$' } }
            tcpSocket: *not-loopback
        readinessProbe: *loopback
        startupProbe: *loopback
        lifecycle: { properties: { postStart: *loopback, preStop: *loopback } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            livenessProbe:
              httpGet:
                host: app.example
                #     ^^^^^^^^^^^ the kubelet connects to `app.example` instead of container `app`
                path: /
                port: 8080
            readinessProbe:
              tcpSocket: { host: 127.0.0.1, port: 8080 }
              #                  ^^^^^^^^^ `127.0.0.1` is a local address of the node, so container `app` is never probed
            lifecycle:
              preStop:
                httpGet: { host: 10.0.0.5, path: /leave, port: 80 }
                #                ^^^^^^^^ the kubelet connects to `10.0.0.5` instead of container `app`
    - |
      # Variables are not expanded here. The host network allows only loopback addresses.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            hostNetwork: true
            initContainers:
              - name: proxy
                image: registry.example/proxy:1.4.2
                restartPolicy: Always
                startupProbe: { tcpSocket: { host: $(NODE_IP), port: 9879 } }
                #                                  ^^^^^^^^^^ the kubelet connects to `$(NODE_IP)` instead of container `proxy`
            containers:
              - name: agent
                image: registry.example/agent:1.4.2
                lifecycle: { postStart: { httpGet: { host: metadata.internal, path: /join, port: 80 } } }
                #                                          ^^^^^^^^^^^^^^^^^ the kubelet connects to `metadata.internal` instead of container `agent`
                livenessProbe: { httpGet: { host: 127.0.0.1, path: /healthz, port: 9879 } }
  good:
    - |
      # The pod shares the node's loopback interface.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            hostNetwork: true
            containers:
              - name: agent
                image: registry.example/agent:1.4.2
                livenessProbe: { httpGet: { host: 127.0.0.1, path: /healthz, port: 9879 } }
                readinessProbe: { httpGet: { host: localhost, path: /healthz, port: 9879 } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            livenessProbe: { httpGet: { host: '', path: /healthz, port: 8080 } }
            readinessProbe:
              httpGet: { path: /ready, port: 8080, httpHeaders: [{ name: Host, value: app.example }] }
            startupProbe: { httpGet: { host: '${PROBE_HOST}', path: /, port: 8080 } }
