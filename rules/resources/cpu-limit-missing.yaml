summary: Container has no CPU limit
severity: info
default: opt-in
since: 0.1.0
docs: |
  CPU limits are a policy choice. Without a limit, a container uses spare CPU and gets its requested share under load.
  With a limit, it is throttled even on an idle node.

  Enable this rule if you require limits, for example for multi-tenancy or billing. A LimitRange default in the
  namespace or a pod-level limit also satisfies it.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - https://kubernetes.io/docs/tasks/administer-cluster/manage-resources/cpu-default-namespace/
peers:
  kube-score: [container-resources]
  polaris: [cpuLimitsMissing]
  kubesec: [LimitsCPU]
  trivy: [KSV-0011]
  checkov: [CKV_K8S_11]
  kics: [4ac0e2b7-d2d2-4af7-8799-e8de6721ccda]
  kubescape: [C-0270, C-0050, C-0009]
  datree: [CONTAINERS_MISSING_CPU_LIMIT_KEY]
  popeye: ['106', '107']
  monokle: [KBP003, OPA-KSV011]

target: container
only: [regular, sidecar]
unless: [helm-test, hook, limit-range-cpu-limit]
when:
  # Pod-level resources, Kubernetes 1.34 and later (KEP-2837).
  pod:
    not:
      required: [resources]
      properties: { resources: { required: [limits], properties: { limits: { required: [cpu] } } } }
message: container `{name}` has no CPU limit
help: |
  set a CPU limit:
  resources:
    limits:
      cpu: 500m
topic: resource-missing
assert:
  required: [resources]
  properties:
    resources:
      required: [limits]
      properties:
        limits:
          required: [cpu]
          properties:
            cpu: { not: { anyOf: [{ const: 0 }, { type: string, pattern: '^0+(\.0+)?[A-Za-z]*$' }] } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` has no CPU limit
            image: registry.example/app:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            resources:
              limits:
            # ^^^^^^ container `helper` has no CPU limit
                memory: 256Mi
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources:
              requests: { cpu: 100m }
              limits: { cpu: 0 }
              #              ^ container `app` has no CPU limit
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
            resources: { limits: { cpu: 500m } }
    - |
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
          - type: Container
            default: { cpu: 500m }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
    - |
      # The maximum is also the default limit.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: bounds }
      spec: { limits: [{ type: Container, max: { cpu: "1" } }] }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { containers: [{ name: app, image: "registry.example/app:1.4.2" }] }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        resources: { limits: { cpu: 2 } }
        containers:
          - name: app
            image: registry.example/app:1.4.2
