summary: Container behind a Service has no readiness probe
severity: warning
default: on
since: 0.1.0
docs: |
  Without a readiness probe, a container is ready as soon as its process starts. A rollout then sends traffic to pods
  that are still loading, and a broken release replaces every healthy pod.

  The rule checks long-running containers that declare a Service's target port or are alone in their pod. It skips
  metrics ports, exporters, known helpers, containers with a startup probe, and Services that publish unready pods. With
  `strict: true`, it checks every regular container.

  - `bare-pod` (opt-in): the pod has no controller.
  - `service-unknown` (opt-in): the namespace's Services are not in the checked files.

  The finding is `info` without replicas. It is also `info` for a single replica that has a liveness probe and stops
  before its replacement starts.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-probes
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
peers:
  kube-linter: [no-readiness-probe]
  kube-score: [pod-probes]
  polaris: [readinessProbeMissing]
  checkov: [CKV_K8S_9]
  kics: [a659f3b5-9bf0-438a-bd9a-7d3a6427f1e3]
  kubescape: [C-0018]
  datree: [CONTAINERS_MISSING_READINESSPROBE_KEY]
  popeye: ["102", "104"]
target: container
only: [regular]
workloads: long-running
unless: [helm-test, hook, known-helper]
params:
  strict: false
help: |
  add a probe that succeeds only when the container can serve:
  readinessProbe:
    httpGet:
      path: /ready
      port: http
silences: [probe-missing]
cases:
  bare-pod: {severity: info, default: opt-in}
  service-unknown: {severity: info, default: opt-in}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec:
            containers:
              - name: api
            #   ^^^^ container `api` serves Service `api` but has no readiness probe
                image: ghcr.io/example/api:1.0.0
                ports: [{name: http, containerPort: 8080}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api}
      spec:
        selector: {app: api}
        ports:
          - port: 80
            targetPort: http
            #           ---- Service targets this port
    - |
      # The sidecar has a probe, the container that serves has none.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db, namespace: shop}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
            #   ^^^^ info: container `db` serves Service `db-0` but has no readiness probe
                image: registry.example/db:1
                ports: [{containerPort: 5432}]
                livenessProbe: {tcpSocket: {port: 5432}}
              - name: backup
                image: registry.example/backup:1
                ports: [{containerPort: 8080}]
                readinessProbe: {httpGet: {path: /, port: 8080}}
      ---
      # A Service for one pod of the set.
      apiVersion: v1
      kind: Service
      metadata: {name: db-0, namespace: shop}
      spec:
        selector: {statefulset.kubernetes.io/pod-name: db-0}
        ports:
          - port: 5432
            #     ---- Service targets this port
    - |
      # The port is undeclared, but the pod has only one container.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
              - name: web
            #   ^^^^ container `web` serves Service `web` but has no readiness probe
                image: registry.example/web:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        selector: {app: web}
        ports:
          - {name: metrics, port: 9090}
          - port: 80
            targetPort: 8080
            #           ---- Service targets this port
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
          - name: web
        #   ^^^^ info: container `web` serves Service `web` but has no readiness probe
            image: registry.example/web:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 8080}]}
      #                                           ---- Service targets this port
    - |
      # The files have no Service in the namespace.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec:
            containers:
              - name: api
            #   ^^^^ info: container `api` has no readiness probe
                image: registry.example/api:1
              - {name: slow, image: "registry.example/slow:1", startupProbe: {tcpSocket: {port: 80}}}
    - params: {strict: true}
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: worker}
        spec:
          selector: {matchLabels: {app: worker}}
          template:
            metadata: {labels: {app: worker}}
            spec:
              containers:
                - name: worker
              #   ^^^^ container `worker` has no readiness probe
                  image: registry.example/worker:1
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec:
            containers:
              - name: api
                image: ghcr.io/example/api:1.0.0
                ports: [{name: http, containerPort: 8080}]
                readinessProbe: {httpGet: {path: /ready, port: http}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api}
      spec: {selector: {app: api}, ports: [{port: 80, targetPort: http}]}
    - |
      # A worker without a Service, a metrics port, another namespace, and a Service that publishes unready pods.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: worker, namespace: shop}
      spec:
        selector: {matchLabels: {app: worker}}
        template:
          metadata: {labels: {app: worker}}
          spec:
            containers:
              - {name: worker, image: "registry.example/worker:1", ports: [{name: http, containerPort: 8080}, {name: http-metrics, containerPort: 9090}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: worker-metrics, namespace: shop}
      spec: {selector: {app: worker}, ports: [{port: 9090, targetPort: http-metrics}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: worker, namespace: other}
      spec: {selector: {app: worker}, ports: [{port: 80, targetPort: http}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: worker-peers, namespace: shop}
      spec: {selector: {app: worker}, clusterIP: None, publishNotReadyAddresses: true, ports: [{port: 80, targetPort: http}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: nothing, namespace: shop}
      spec: {ports: [{port: 80, targetPort: http}]}
    - |
      # A helper, a Job, and a port that belongs to the proxy.
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
              - {name: slow, image: "registry.example/slow:1", ports: [{containerPort: 80}], startupProbe: {tcpSocket: {port: 80}}}
              - {name: exporter, image: "quay.io/prometheuscommunity/smartctl-exporter:v0.14.0", ports: [{containerPort: 80}]}
              - {name: kube-rbac-proxy, image: "quay.io/brancz/kube-rbac-proxy:v0.20.0", ports: [{containerPort: 80}]}
              - {name: istio-proxy, image: "istio/proxyv2:1.27.0", ports: [{containerPort: 80}]}
              - {name: app, image: "registry.example/app:1", ports: [{containerPort: 8080}]}
            initContainers:
              - {name: sidecar, image: "registry.example/sidecar:1", restartPolicy: Always, ports: [{containerPort: 80}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: web}}, spec: {restartPolicy: Never, containers: [{name: web, image: "registry.example/web:1", ports: [{containerPort: 80}]}]}}}
