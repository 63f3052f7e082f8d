summary: Container has neither requests nor limits
severity: warning
default: on
since: 0.1.0
docs: |
  The scheduler places a container without requests on any node, even a full one, and the kubelet evicts it first.
  Without a memory limit, it can use all memory of its node. The kernel then kills processes there, often in other pods.

  Request the container's typical usage, and set a memory limit above its peak.

  This rule combines `cpu-request-missing`, `memory-request-missing` and `memory-limit-missing`. Their IDs also select,
  configure and suppress it. If you turn one of them off, the other two report by themselves.

  - A LimitRange default in the namespace or pod-level resources also satisfy the rule.
  - Init containers and chart hooks and tests are skipped.
  - `once`, `no-replicas` (info): the workload finishes, or has no pods.
  - `chart-default` (info): a chart leaves `resources` empty for its users.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/
peers:
  kube-linter: [unset-cpu-requirements, unset-memory-requirements]
  kube-score: [container-resources]
  polaris: [cpuRequestsMissing, memoryLimitsMissing, memoryRequestsMissing]
  kubesec: [RequestsCPU, LimitsMemory, RequestsMemory]
  trivy: [KSV-0015, KSV-0018, KSV-0016]
  checkov: [CKV_K8S_10, CKV_K8S_13, CKV_K8S_12]
  kics: [ca469dd4-c736-448f-8ac1-30a642705e0a, b14d1bc4-a208-45db-92f0-e21f8e2588e9, 229588ef-8fde-40c8-8756-f4f2b5825ded]
  kubescape: [C-0268, C-0050, C-0271, C-0004, C-0009, C-0269]
  datree: [CONTAINERS_MISSING_CPU_REQUEST_KEY, CONTAINERS_MISSING_MEMORY_LIMIT_KEY, CONTAINERS_MISSING_MEMORY_REQUEST_KEY]
  popeye: ['106', '107']
  monokle: [KBP002, OPA-KSV015, KBP005, OPA-KSV018, KBP004, OPA-KSV016]
combines: [cpu-request-missing, memory-limit-missing, memory-request-missing]

target: container
only: [regular, sidecar]
unless: [helm-test, hook, limit-range-cpu-request, limit-range-memory-request, limit-range-memory-limit]
when:
  # Pod-level resources, Kubernetes 1.34 and later (KEP-2837).
  pod:
    not: { required: [resources], properties: { resources: { minProperties: 1 } } }
message: container `{name}` has no resource requests and no memory limit
help: |
  request the typical usage, and limit memory above the peak:
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 512Mi }
topic: resource-missing
assert:
  required: [resources]
  properties:
    resources:
      if:
        not: { required: [limits], properties: { limits: { minProperties: 1 } } }
      then:
        required: [requests]
        properties: { requests: { minProperties: 1 } }
cases:
  once:
    severity: info
    when: { facts: [finishes] }
  no-replicas:
    severity: info
    when: { facts: [no-replicas] }
  # Only the check of a chart knows where a value comes from.
  chart-default:
    severity: info
    when: { self: false }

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
              # ^^^^ container `app` has no resource requests and no memory limit
                image: registry.example/app:1.4.2
              - name: empty
                image: registry.example/empty:1.4.2
                resources: {}
              # ^^^^^^^^^ container `empty` has no resource requests and no memory limit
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
              # ^^^^ info: container `app` has no resource requests and no memory limit
                image: registry.example/app:1.4.2
    - |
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
                  # ^^^^ info: container `report` has no resource requests and no memory limit
                    image: registry.example/report:2.2.0
    - path: web/values.yaml
      text: |
        web:
          resources: {}
        # ^^^^^^^^^ info: `web.resources` is empty, so users must set requests and limits
      files:
        web/Chart.yaml: |
          apiVersion: v2
          name: web
          version: 1.0.0
        web/templates/pod.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
                resources:
                  {{- toYaml .Values.web.resources | nindent 8 }}
  good:
    - |
      # The other rules report what these containers still lack.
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
            resources: { requests: { cpu: 100m } }
          - name: proxy
            image: registry.example/proxy:2.0.0
            resources: { limits: { memory: 64Mi } }
    - |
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
