summary: Container has no memory request
severity: warning
default: on
since: 0.1.0
docs: |
  The scheduler places pods by their requests, so a pod without one can land on a full node. Under memory pressure, the
  kubelet first evicts pods that exceed their request. A pod without a request always does.

  Request the container's typical usage. A limit also satisfies the rule, because the request defaults to it. So does a
  LimitRange in the namespace or a pod-level request. For jobs and workloads without replicas, the severity
  is `info`.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
peers:
  kube-score: [container-resources]
  polaris: [memoryRequestsMissing]
  kubesec: [RequestsMemory]
  trivy: [KSV-0016]
  checkov: [CKV_K8S_12]
  kics: [229588ef-8fde-40c8-8756-f4f2b5825ded]
  kubescape: [C-0269, C-0004]
  datree: [CONTAINERS_MISSING_MEMORY_REQUEST_KEY]
  popeye: ['106']
  monokle: [KBP004, OPA-KSV016]

target: container
only: [regular, sidecar]
unless: [helm-test, hook, limit-range-memory-request]
when:
  # Pod-level resources, Kubernetes 1.34 and later (KEP-2837); a limit implies the request.
  pod:
    not:
      required: [resources]
      properties:
        resources:
          anyOf:
            - required: [requests]
              properties: { requests: { required: [memory] } }
            - required: [limits]
              properties: { limits: { required: [memory] } }
message: container `{name}` requests no memory
help: |
  request the container's typical usage:
  resources:
    requests:
      memory: 256Mi
topic: resource-missing
assert:
  if:
    not:
      required: [resources]
      properties: { resources: { required: [limits], properties: { limits: { required: [memory] } } } }
  then:
    required: [resources]
    properties:
      resources:
        required: [requests]
        properties:
          requests:
            required: [memory]
            properties:
              memory: { not: { anyOf: [{ const: 0 }, { type: string, pattern: '^0+(\.0+)?[A-Za-z]*$' }] } }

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
    message: container `{name}` has no memory request, so it defaults to the limit
    assert:
      if:
        required: [resources]
        properties: { resources: { required: [limits], properties: { limits: { required: [memory] } } } }
      then:
        properties: { resources: { required: [requests], properties: { requests: { required: [memory] } } } }

examples:
  bad:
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
              - name: app
              # ^^^^ container `app` requests no memory
                image: registry.example/app:1.4.2
              - name: empty
                image: registry.example/empty:1.4.2
                resources: {}
              # ^^^^^^^^^ container `empty` requests no memory
              - name: cpu-only
                image: registry.example/cpu-only:1.4.2
                resources:
                  requests:
                # ^^^^^^^^ container `cpu-only` requests no memory
                    cpu: 100m
                  limits: { cpu: 500m }
    - |
      # A LimitRange of type `Pod` sets no container defaults.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
          - type: Pod
            max: { memory: 1Gi }
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: report
                    image: registry.example/report:2.2.0
                    resources: { requests: { memory: 0 } }
                    #                                ^ info: container `report` requests no memory
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: implied
            image: registry.example/implied:1.4.2
            resources: { limits: { memory: 256Mi } }
          # ^^^^^^^^^ info: container `implied` has no memory request, so it defaults to the limit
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
            resources: { requests: { cpu: 100m } }
            #            ^^^^^^^^ info: container `wipe` requests no memory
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
            resources: { requests: { memory: 256Mi } }
    - |
      # A default limit of the namespace implies the request.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
          - type: Container
            default: { memory: 256Mi }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
    - |
      # A pod-level request, and a short-lived hook.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        resources: { requests: { memory: 1Gi } }
        containers:
          - name: app
            image: registry.example/app:1.4.2
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
        annotations: { helm.sh/hook: 'pre-install,pre-upgrade' }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: migrate
                image: registry.example/app:1.4.2
