summary: Resource request differs from its limit
severity: info
default: opt-in
since: 0.1.0
docs: |
  If requests equal limits, the pod is Guaranteed and among the last to be evicted. Lower memory requests overcommit the
  node, which runs out when several containers reach their limits.

  Memory matters most, so the cases `cpu` and `ephemeral-storage` are opt-in. The `resources` parameter lists the
  resources to compare.

  - Quantities are compared by value: `1` equals `1000m`.
  - A missing request defaults to the limit.
  - A request without a limit is reported, except for `ephemeral-storage`.
  - A container with neither is not reported.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/
peers:
  kube-score:
    - container-resource-requests-equal-limits
    - container-cpu-requests-equal-limits
    - container-memory-requests-equal-limits
    - container-ephemeral-storage-request-equals-limit
  kics: [9d43040e-e703-4e16-8bfe-8d4da10fa7e6, aee3c7d2-a811-4201-90c7-11c028be9a46, aafa7d94-62de-4fbf-8838-b69ee217b0e6]
  datree: [EKS_INVALID_MEMORY_REQUEST_LIMIT]

target: container
params:
  resources: [memory, cpu, ephemeral-storage]
help: |
  set the request equal to the limit:
  resources:
    requests:
      memory: 512Mi
    limits:
      memory: 512Mi
cases:
  cpu: { default: opt-in }
  memory: {}
  ephemeral-storage: { default: opt-in }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            resources:
              requests: { memory: 128Mi, cpu: 100m }
              #                   ^^^^^ container `web` requests `128Mi` of memory but has a limit of `256Mi`
              #                               ^^^^ container `web` requests `100m` of cpu but has a limit of `1`
              limits: { memory: 256Mi, cpu: "1" }
              #                 ----- limit set here
              #                             --- limit set here
          - name: no-limit
            image: registry.example/web:1.0.0
            resources: { requests: { memory: 128Mi } }
            #                                ^^^^^ container `no-limit` requests `128Mi` of memory but has no limit
    - params: { resources: [cpu, ephemeral-storage] }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: registry.example/web:1.0.0
              resources:
                requests: { cpu: 100m, memory: 1Gi, ephemeral-storage: 1Gi }
                #                ^^^^ container `web` requests `100m` of cpu but has a limit of `1`
                #                                                      ^^^ container `web` requests `1Gi` of ephemeral-storage but has a limit of `2Gi`
                limits: { cpu: "1", memory: 2Gi, ephemeral-storage: 2Gi }
                #              --- limit set here
                #                                                   --- limit set here
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            resources: { requests: { memory: 1Gi, cpu: 100m }, limits: { memory: 1024Mi, cpu: 0.1 } }
          - name: implied
            image: registry.example/web:1.0.0
            resources: { limits: { memory: 1Gi } }
          - name: nothing
            image: registry.example/web:1.0.0
    - params: { resources: [ephemeral-storage] }
      text: |
        # Values are compared only if both are set and known.
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: registry.example/web:1.0.0
              resources: { requests: { ephemeral-storage: 1Gi } }
            - name: later
              image: registry.example/web:1.0.0
              resources: { requests: { ephemeral-storage: 1Gi }, limits: { ephemeral-storage: '${DISK}' } }
