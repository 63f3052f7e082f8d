summary: Container has no `preStop` hook
severity: info
default: opt-in
since: 0.1.0
docs: |
  A terminating pod gets SIGTERM while nodes and load balancers are still removing its endpoint. If it exits
  immediately, some requests fail during every rollout.

  Add a `preStop` hook that sleeps for a few seconds. Since Kubernetes 1.30, this needs no binary in the image. An
  application that delays its own shutdown needs no hook.

  The rule checks pods that a Service selects. If the files have no Service in the namespace, it checks all pods (case
  `service-unknown`).
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
  - https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
peers:
  datree: [CONTAINERS_MISSING_PRESTOP_KEY]

target: container
only: [regular]
workloads: long-running
unless: [known-helper]
help: |
  delay the shutdown until traffic stops:
  lifecycle:
    preStop:
      sleep: { seconds: 5 }
cases:
  service-unknown: {}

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
              # ^^^^ container `api` receives Service traffic but has no `preStop` hook
                image: registry.example/api:1.4.2
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec:
        selector: { app: api }
      # -------- selected by Service `api`
        ports: [{ port: 80 }]
    - |
      # A hook of another kind.
      apiVersion: v1
      kind: Pod
      metadata: { name: web, labels: { app: web } }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            lifecycle:
          # ^^^^^^^^^ container `web` receives Service traffic but has no `preStop` hook
              postStart: { exec: { command: [warm-up] } }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { selector: { app: web }, ports: [{ port: 80 }] }
      #       -------- selected by Service `web`
    - |
      # The namespace's Services are defined elsewhere.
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
              # ^^^^ container `api` has no `preStop` hook
                image: registry.example/api:1.4.2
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
            containers: [{ name: api, image: "registry.example/api:1.4.2", lifecycle: { preStop: { sleep: { seconds: 5 } } } }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec: { selector: { app: api }, ports: [{ port: 80 }] }
    - |
      # No Service selects the pod.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: worker }
      spec:
        selector: { matchLabels: { app: worker } }
        template:
          metadata: { labels: { app: worker } }
          spec: { containers: [{ name: worker, image: "registry.example/worker:1.4.2" }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: other }
      spec: { selector: { app: other }, ports: [{ port: 80 }] }
