summary: Container failure leaves no termination message
severity: info
default: opt-in
since: 0.1.0
docs: |
  A pod's status shows a failure message only if the application writes it to `/dev/termination-log`, and few do.
  `terminationMessagePolicy: FallbackToLogsOnError` uses the last log lines instead. `kubectl describe pod` shows them
  even after the log is gone.

  Containers with a custom `terminationMessagePath` are not reported.
links:
  - https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/

target: container
only: [regular, sidecar]
when:
  self:
    not:
      required: [terminationMessagePath]
      properties: { terminationMessagePath: { type: string, not: { const: /dev/termination-log } } }
message: container `{name}` leaves no termination message when it fails
help: |
  keep the last lines of the log:
  terminationMessagePolicy: FallbackToLogsOnError
fix:
  title: use the logs as the termination message
  changes:
    - { set: /terminationMessagePolicy, to: FallbackToLogsOnError }
assert:
  required: [terminationMessagePolicy]
  properties: { terminationMessagePolicy: { not: { const: File } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
          # ^^^^ container `api` leaves no termination message when it fails
            image: registry.example/api:1.4.2
    - |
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
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                #                         ^^^^ container `web` leaves no termination message when it fails
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers: [{ name: api, image: "registry.example/api:1.4.2", terminationMessagePolicy: FallbackToLogsOnError }]
    - |
      # A container that writes its own message, and an init container.
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        initContainers: [{ name: init, image: "registry.example/init:1.4.2" }]
        containers: [{ name: api, image: "registry.example/api:1.4.2", terminationMessagePath: /tmp/why }]
