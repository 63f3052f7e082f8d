summary: Single-architecture image can run on any node
severity: info
default: opt-in
since: 0.1.0
docs: |
  A tag that ends in `amd64` or `arm64` refers to an image for that architecture only. On other nodes, the container
  fails with `exec format error`.

  Use the multi-architecture tag if there is one. Otherwise, add a node selector or node affinity for the architecture.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#multi-architecture-images-with-image-indexes
  - https://kubernetes.io/docs/reference/labels-annotations-taints/#kubernetes-io-arch

target: container
message: container `{name}` has a single-architecture image but can be scheduled on any node
help: |
  use the multi-architecture image:
  image: registry.example/app:1.4.2
when:
  pod:
    not:
      anyOf:
        - required: [nodeSelector]
          properties:
            nodeSelector:
              anyOf:
                - required: [kubernetes.io/arch]
                - required: [beta.kubernetes.io/arch]
        - required: [affinity]
          properties:
            affinity:
              required: [nodeAffinity]
              properties:
                nodeAffinity:
                  required: [requiredDuringSchedulingIgnoredDuringExecution]
                  properties:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      required: [nodeSelectorTerms]
                      properties:
                        nodeSelectorTerms:
                          contains:
                            required: [matchExpressions]
                            properties:
                              matchExpressions:
                                contains: { properties: { key: { enum: [kubernetes.io/arch, beta.kubernetes.io/arch] } } }
        - required: [nodeName]
assert:
  properties:
    image: { not: { pattern: '[-_.:](amd64|x86_64|arm64|arm64v8|aarch64)(@.*)?$' } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2-amd64
            #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `api` has a single-architecture image but can be scheduled on any node
    - |
      # These node labels do not select an architecture.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                nodeSelector: { kubernetes.io/os: linux }
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms: [{ matchExpressions: [{ key: topology.kubernetes.io/zone, operator: In, values: [a] }] }]
                initContainers:
                  - name: fetch
                    image: registry.example:5000/fetch:arm64@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
                    #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ container `fetch` has a single-architecture image but can be scheduled on any node
                containers:
                  - { name: report, image: registry.example/report:1.4.2 }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        nodeSelector: { kubernetes.io/arch: amd64 }
        containers:
          - name: api
            image: registry.example/api:1.4.2-amd64
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web-amd64/app:1.4.2
    - |
      # One DaemonSet per architecture.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent-arm64 }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/arch, operator: In, values: [arm64] }] }]
            containers:
              - { name: agent, image: registry.example/agent:1.4.2-arm64 }
