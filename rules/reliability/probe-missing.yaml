summary: Container has no probes
severity: warning
default: on
since: 0.1.0
docs: |
  Without probes, Kubernetes knows only whether the process is running. A pod gets traffic before it can respond,
  rollouts remove old pods too early, and a hanging process is never restarted.

  Add a readiness probe that does not depend on other services. Otherwise one slow dependency makes all pods unready.
  Add a liveness probe only if the application is known to hang, and give it a generous threshold.

  The rule checks containers that declare a port other than a metrics port, and skips known helper containers. The
  opt-in case `any` covers containers without such a port.
links:
  - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/

target: container
# Their operators add probes; Ray's since https://github.com/ray-project/kuberay/pull/1674.
kinds: ['!serving.knative.dev/*', '!ray.io/*']
only: [regular]
workloads: long-running
unless: [known-helper]
message: container `{name}` serves a port but has no probes
help: |
  add a readiness probe that does not depend on other services:
  readinessProbe:
    httpGet: { path: /ready, port: http }
    periodSeconds: 5
cases:
  serving:
    unless: [no-replicas]
    when:
      self: &serves
        required: [ports]
        properties:
          ports:
            contains:
              not:
                anyOf:
                  - required: [protocol]
                    properties: { protocol: { const: UDP } }
                  - required: [name]
                    properties: { name: { type: string, pattern: 'metric|monitor|prom|pprof|profil|debug' } }
    assert: &asked
      if:
        not:
          anyOf:
            - required: [livenessProbe]
              properties: { livenessProbe: { minProperties: 1 } }
            - required: [startupProbe]
              properties: { startupProbe: { minProperties: 1 } }
      then:
        required: [readinessProbe]
        properties: { readinessProbe: { minProperties: 1 } }
  no-replicas:
    severity: info
    when: { self: *serves, facts: [no-replicas] }
    assert: *asked
  any:
    severity: info
    default: opt-in
    when:
      self: { not: *serves }
    message: container `{name}` has no probes
    help: |
      add a probe that detects a hanging process:
      livenessProbe:
        exec: { command: [/bin/healthy] }
        periodSeconds: 30
        failureThreshold: 5
    assert: *asked

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            containers:
              - name: app
              # ^^^^ container `app` serves a port but has no probes
                image: registry.example/shop:1.4.2
                ports: [{ name: http, containerPort: 8080 }]
              - name: empty
                image: registry.example/empty:1.4.2
                ports: [{ containerPort: 9000 }]
                readinessProbe: {}
              # ^^^^^^^^^^^^^^ container `empty` serves a port but has no probes
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: worker }
      spec:
        selector: { matchLabels: { app: worker } }
        template:
          metadata: { labels: { app: worker } }
          spec:
            containers:
              - name: worker
              # ^^^^ info: container `worker` has no probes
                image: registry.example/shop:1.4.2
                args: [worker]
              - name: metrics-only
              # ^^^^ info: container `metrics-only` has no probes
                image: registry.example/shop-stats:1.4.2
                ports: [{ name: http-metrics, containerPort: 9090 }]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: standby }
      spec:
        replicas: 0
        selector: { matchLabels: { app: standby } }
        template:
          metadata: { labels: { app: standby } }
          spec:
            containers:
              - name: app
              # ^^^^ info: container `app` serves a port but has no probes
                image: registry.example/shop:1.4.2
                ports: [{ containerPort: 8080 }]
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            initContainers:
              - name: migrate
                image: registry.example/shop:1.4.2
                ports: [{ containerPort: 8080 }]
            containers:
              - name: app
                image: registry.example/shop:1.4.2
                ports: [{ containerPort: 8080 }]
                readinessProbe: { httpGet: { path: /ready, port: 8080 } }
              - name: slow
                image: registry.example/slow:1.4.2
                ports: [{ containerPort: 9000 }]
                startupProbe: { tcpSocket: { port: 9000 } }
    - |
      # Run-once pods are skipped.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: import }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: import
                image: registry.example/import:1.4.2
                ports: [{ containerPort: 8080 }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web-test, annotations: { helm.sh/hook: test } }
      spec:
        containers:
          - name: wget
            image: registry.example/busybox:1.37
            ports: [{ containerPort: 8080 }]
    - |
      # A helper beside the main container, a native sidecar, and a pause that does nothing.
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        initContainers:
          - name: proxy
            image: registry.example/proxy:2.0.0
            restartPolicy: Always
            ports: [{ containerPort: 15001 }]
        containers:
          - name: app
            image: registry.example/shop:1.4.2
            ports: [{ containerPort: 8080 }]
            livenessProbe: { httpGet: { path: /alive, port: 8080 } }
          - name: kube-rbac-proxy
            image: registry.example/brancz/kube-rbac-proxy:v0.20.0
            ports: [{ name: https, containerPort: 8443 }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: placeholder }
      spec:
        containers:
          - name: pause
            image: registry.example/pause:3.10
    - |
      # Knative adds its own probes.
      apiVersion: serving.knative.dev/v1
      kind: Service
      metadata: { name: hello }
      spec:
        template:
          spec:
            containers:
              - name: hello
                image: registry.example/hello:1.4.2
                ports: [{ containerPort: 8080 }]
    - |
      # KubeRay adds probes to its containers.
      apiVersion: ray.io/v1
      kind: RayCluster
      metadata: { name: training }
      spec:
        headGroupSpec:
          template:
            spec:
              containers:
                - name: ray-head
                  image: registry.example/rayproject/ray:2.49.0
                  ports: [{ containerPort: 6379 }]
