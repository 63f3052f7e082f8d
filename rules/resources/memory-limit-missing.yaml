summary: Container has no memory limit
severity: warning
default: on
since: 0.1.0
docs: |
  A container without a limit can use all memory of its node. The kernel then kills processes there, often in other
  pods. With a limit, only the leaking container is killed (`OOMKilled`).

  Set the limit above the container's peak usage. If it equals the request, the pod is among the last to be evicted.

  - A LimitRange default in the namespace or a pod-level limit also satisfies the rule.
  - Init containers and chart hooks and tests are skipped.
  - Jobs, CronJobs and workloads without replicas have severity `info`.
  - The case `kube-system` is for that namespace, where upstream often omits limits to keep node networking running.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - https://kubernetes.io/docs/tasks/administer-cluster/manage-resources/memory-default-namespace/
peers:
  kube-linter: [unset-memory-requirements]
  kube-score: [container-resources]
  polaris: [memoryLimitsMissing]
  kubesec: [LimitsMemory]
  trivy: [KSV-0018]
  checkov: [CKV_K8S_13]
  kics: [b14d1bc4-a208-45db-92f0-e21f8e2588e9]
  kubescape: [C-0271, C-0004, C-0009]
  datree: [CONTAINERS_MISSING_MEMORY_LIMIT_KEY]
  popeye: ['106', '107']
  monokle: [KBP005, OPA-KSV018]

target: container
only: [regular, sidecar]
unless: [helm-test, hook, limit-range-memory-limit]
when:
  # Pod-level resources, Kubernetes 1.34 and later (KEP-2837).
  pod:
    not:
      required: [resources]
      properties: { resources: { required: [limits], properties: { limits: { required: [memory] } } } }
message: container `{name}` has no memory limit
help: |
  set a limit above the container's peak usage:
  resources:
    limits:
      memory: 512Mi
topic: resource-missing
assert:
  required: [resources]
  properties:
    resources:
      required: [limits]
      properties:
        limits:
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
  kube-system:
    when:
      object: { required: [metadata], properties: { metadata: { required: [namespace], properties: { namespace: { const: kube-system } } } } }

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
            initContainers:
              - name: migrate
                image: registry.example/app:1.4.2
              - name: proxy
              # ^^^^ container `proxy` has no memory limit
                image: registry.example/proxy:2.0.0
                restartPolicy: Always
            containers:
              - name: app
              # ^^^^ container `app` has no memory limit
                image: registry.example/app:1.4.2
              - name: empty
                image: registry.example/empty:1.4.2
                resources: {}
              # ^^^^^^^^^ container `empty` has no memory limit
              - name: cpu-only
                image: registry.example/cpu-only:1.4.2
                resources:
                  requests: { cpu: 100m, memory: 128Mi }
                  limits:
                # ^^^^^^ container `cpu-only` has no memory limit
                    cpu: 500m
                    memory:
              - name: zero
                image: registry.example/zero:1.4.2
                resources: { limits: { memory: "0" } }
                #                              ^^^ container `zero` has no memory limit
    - |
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
                resources:
                  limits: {}
                # ^^^^^^ info: container `import` has no memory limit
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: kube-proxy, namespace: kube-system }
      spec:
        selector: { matchLabels: { k8s-app: kube-proxy } }
        template:
          metadata: { labels: { k8s-app: kube-proxy } }
          spec:
            containers:
              - name: kube-proxy
              # ^^^^ container `kube-proxy` has no memory limit
                image: registry.example/kube-proxy:v1.34.2
    - |
      # A default in another namespace does not apply.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: shop }
      spec:
        limits:
          - type: Container
            default: { memory: 256Mi }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: blog }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` has no memory limit
            image: registry.example/app:1.4.2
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
            resources: { requests: { cpu: 100m, memory: 64Mi } }
          # ^^^^^^^^^ info: container `wipe` has no memory limit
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
            resources: { limits: { memory: 256Mi } }
          - name: bytes
            image: registry.example/bytes:1.4.2
            resources: { limits: { memory: 268435456 } }
          - name: later
            image: registry.example/later:1.4.2
            resources: { limits: { memory: '${MEMORY}' } }
    - |
      # A LimitRange sets a default.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: shop }
      spec:
        limits:
          - type: Container
            default: { memory: 256Mi }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
    - |
      # A pod-level limit.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        resources: { limits: { memory: 1Gi } }
        containers:
          - name: app
            image: registry.example/app:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
    - |
      # Runs briefly during `helm test`.
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-test
        annotations: { helm.sh/hook: test }
      spec:
        restartPolicy: Never
        containers:
          - name: wget
            image: registry.example/busybox:1.37
            command: [wget, 'web:80']
