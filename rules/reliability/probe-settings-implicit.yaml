summary: Probe relies on default timing
severity: info
default: opt-in
since: 0.1.0
docs: |
  By default, a probe starts immediately, runs every 10 seconds, times out after one second and acts after three
  failures. One second can be too short during garbage collection. Use this rule if your organization requires explicit
  values.

  Each field has its own case. `initialDelaySeconds` is not required if there is a startup probe.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#configure-probes
peers:
  datree:
    - CONTAINERS_INCORRECT_INITIALDELAYSECONDS_VALUE
    - CONTAINERS_INCORRECT_PERIODSECONDS_VALUE
    - CONTAINERS_INCORRECT_TIMEOUTSECONDS_VALUE
    - CONTAINERS_INCORRECT_SUCCESSTHRESHOLD_VALUE
    - CONTAINERS_INCORRECT_FAILURETHRESHOLD_VALUE

target: container
only: [regular, sidecar]
message: "`{key}` of container `{name}` relies on a default value"
help: |
  set the values explicitly:
  livenessProbe:
    initialDelaySeconds: 0
    periodSeconds: 10
    timeoutSeconds: 1
    successThreshold: 1
    failureThreshold: 3
cases:
  initial-delay:
    when: { self: { not: { required: [startupProbe] } } }
    message: "`{key}` of container `{name}` has no `initialDelaySeconds` (default 0)"
    assert:
      properties:
        livenessProbe: { required: [initialDelaySeconds] }
        readinessProbe: { required: [initialDelaySeconds] }
  period:
    message: "`{key}` of container `{name}` has no `periodSeconds` (default 10)"
    assert:
      properties:
        livenessProbe: { required: [periodSeconds] }
        readinessProbe: { required: [periodSeconds] }
        startupProbe: { required: [periodSeconds] }
  timeout:
    message: "`{key}` of container `{name}` has no `timeoutSeconds` (default 1)"
    assert:
      properties:
        livenessProbe: { required: [timeoutSeconds] }
        readinessProbe: { required: [timeoutSeconds] }
        startupProbe: { required: [timeoutSeconds] }
  success-threshold:
    message: "`{key}` of container `{name}` has no `successThreshold` (default 1)"
    assert:
      properties:
        livenessProbe: { required: [successThreshold] }
        readinessProbe: { required: [successThreshold] }
        startupProbe: { required: [successThreshold] }
  failure-threshold:
    message: "`{key}` of container `{name}` has no `failureThreshold` (default 3)"
    assert:
      properties:
        livenessProbe: { required: [failureThreshold] }
        readinessProbe: { required: [failureThreshold] }
        startupProbe: { required: [failureThreshold] }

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
            livenessProbe: { httpGet: { path: /alive, port: 8080 }, periodSeconds: 10, successThreshold: 1, failureThreshold: 3, initialDelaySeconds: 5 }
          # ^^^^^^^^^^^^^ `livenessProbe` of container `api` has no `timeoutSeconds` (default 1)
            readinessProbe: { httpGet: { path: /ready, port: 8080 }, timeoutSeconds: 2, periodSeconds: 5, successThreshold: 1, failureThreshold: 3 }
          # ^^^^^^^^^^^^^^ `readinessProbe` of container `api` has no `initialDelaySeconds` (default 0)
    - |
      # Null counts as unset.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        initContainers:
          - name: proxy
            image: registry.example/proxy:1.4.2
            restartPolicy: Always
            startupProbe: { tcpSocket: { port: 8080 }, timeoutSeconds: 2, periodSeconds: ~, successThreshold: 1, failureThreshold: 3 }
          # ^^^^^^^^^^^^ `startupProbe` of container `proxy` has no `periodSeconds` (default 10)
        containers: [{ name: api, image: "registry.example/api:1.4.2" }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            livenessProbe: { httpGet: { path: /alive, port: 8080 }, initialDelaySeconds: 5, timeoutSeconds: 2, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 }
    - |
      # The startup probe is the delay; and a container without probes.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            startupProbe: { httpGet: { path: /alive, port: 8080 }, timeoutSeconds: 2, periodSeconds: 5, successThreshold: 1, failureThreshold: 30 }
            livenessProbe: { httpGet: { path: /alive, port: 8080 }, timeoutSeconds: 2, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 }
          - { name: plain, image: "registry.example/plain:1.4.2" }
