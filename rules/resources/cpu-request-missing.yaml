summary: Container has no CPU request
severity: warning
default: on
since: 0.1.0
docs: |
  A busy node shares CPU in proportion to requests, so a container without one gets almost none. The scheduler also
  cannot balance such pods, and autoscalers cannot compute their utilization.

  Request the container's typical usage. A limit also satisfies the rule, because the request defaults to it. So does a
  LimitRange in the namespace or a pod-level request. For jobs and workloads without replicas, the severity
  is `info`.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - https://kubernetes.io/docs/tasks/configure-pod-container/assign-cpu-resource/
peers:
  kube-linter: [unset-cpu-requirements]
  kube-score: [container-resources]
  polaris: [cpuRequestsMissing]
  kubesec: [RequestsCPU]
  trivy: [KSV-0015]
  checkov: [CKV_K8S_10]
  kics: [ca469dd4-c736-448f-8ac1-30a642705e0a]
  kubescape: [C-0268, C-0050]
  datree: [CONTAINERS_MISSING_CPU_REQUEST_KEY]
  popeye: ['106']
  monokle: [KBP002, OPA-KSV015]

target: container
only: [regular, sidecar]
unless: [helm-test, hook, limit-range-cpu-request]
when:
  # Pod-level resources, Kubernetes 1.34 and later (KEP-2837); a limit implies the request.
  pod:
    not:
      required: [resources]
      properties:
        resources:
          anyOf:
            - required: [requests]
              properties: { requests: { required: [cpu] } }
            - required: [limits]
              properties: { limits: { required: [cpu] } }
message: container `{name}` requests no CPU
help: |
  request the container's typical usage:
  resources:
    requests:
      cpu: 100m
topic: resource-missing
assert:
  if:
    not:
      required: [resources]
      properties: { resources: { required: [limits], properties: { limits: { required: [cpu] } } } }
  then:
    required: [resources]
    properties:
      resources:
        required: [requests]
        properties:
          requests:
            required: [cpu]
            properties:
              cpu: { not: { anyOf: [{ const: 0 }, { type: string, pattern: '^0+(\.0+)?[A-Za-z]*$' }] } }

cases:
  once:
    severity: info
    when: { facts: [finishes] }
  no-replicas:
    severity: info
    when: { facts: [no-replicas] }
  chart-default:
    severity: info
    when: { self: false }
  from-limit:
    severity: info
    default: opt-in
    message: container `{name}` has no CPU request, so it defaults to the limit
    assert:
      if:
        required: [resources]
        properties: { resources: { required: [limits], properties: { limits: { required: [cpu] } } } }
      then:
        properties: { resources: { required: [requests], properties: { requests: { required: [cpu] } } } }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: db
              # ^^^^ container `db` requests no CPU
                image: registry.example/db:16.4
              - name: exporter
                image: registry.example/exporter:1.0.0
                resources:
                  requests:
                # ^^^^^^^^ container `exporter` requests no CPU
                    memory: 64Mi
                  limits: { memory: 64Mi }
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            containers:
              - name: agent
                image: registry.example/agent:1.4.2
                resources:
                  requests: { cpu: 0m, memory: 64Mi }
                  #                ^^ container `agent` requests no CPU
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: implied
            image: registry.example/implied:1.4.2
            resources: { limits: { cpu: 1 } }
          # ^^^^^^^^^ info: container `implied` has no CPU request, so it defaults to the limit
    - |
      # A pod that is started manually on one node.
      apiVersion: v1
      kind: Pod
      metadata: { name: wipe }
      spec:
        restartPolicy: Never
        nodeName: storage-1
        containers:
          - name: wipe
            image: registry.example/wipe:1.4.2
            resources: { requests: { memory: 64Mi }, limits: { memory: 64Mi } }
            #            ^^^^^^^^ info: container `wipe` requests no CPU
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        initContainers:
          - name: wait
            image: registry.example/busybox:1.37
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources: { requests: { cpu: 0.5 } }
    - |
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
          - type: Container
            defaultRequest: { cpu: 100m }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources: {}
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        resources: { limits: { cpu: 2 } }
        containers:
          - name: app
            image: registry.example/app:1.4.2
