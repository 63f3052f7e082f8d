summary: Container has no ephemeral storage limit
severity: info
default: opt-in
since: 0.1.0
docs: |
  Logs, writable container layers and `emptyDir` volumes share the node's disk. One container can fill it and get other
  pods evicted.

  Set a limit, which also serves as the request. The rule skips containers with a LimitRange default, and those with a
  read-only root and no disk-backed `emptyDir`.
links:
  - https://kubernetes.io/docs/concepts/storage/ephemeral-storage/
peers:
  kube-score: [container-ephemeral-storage-request-and-limit]

target: container
only: [regular, sidecar, init]
help: |
  limit the ephemeral storage:
  resources:
    requests:
      ephemeral-storage: 1Gi
    limits:
      ephemeral-storage: 2Gi

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: build }
      spec:
        containers:
          - name: build
          # ^^^^ container `build` has no ephemeral storage limit
            image: registry.example/build:1.0.0
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            resources:
              requests: { ephemeral-storage: 1Gi }
              limits: { cpu: "1", ephemeral-storage: 0 }
              #                                      ^ container `web` has no ephemeral storage limit
          - name: read-only
            image: registry.example/web:1.0.0
            securityContext: { readOnlyRootFilesystem: true }
            volumeMounts: [{ name: scratch, mountPath: /scratch }]
            resources: { limits: { cpu: "1" } }
            #            ^^^^^^ container `read-only` has no ephemeral storage limit
        volumes: [{ name: scratch, emptyDir: {} }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            resources: { requests: { ephemeral-storage: 1Gi }, limits: { ephemeral-storage: 2Gi } }
          - name: implied
            image: registry.example/web:1.0.0
            resources: { limits: { ephemeral-storage: 2Gi } }
          - name: read-only
            image: registry.example/web:1.0.0
            securityContext: { readOnlyRootFilesystem: true }
            volumeMounts: [{ name: memory, mountPath: /tmp }]
        volumes: [{ name: memory, emptyDir: { medium: Memory } }]
    - |
      # A LimitRange sets a default.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: shop }
      spec: { limits: [{ type: Container, default: { ephemeral-storage: 2Gi } }] }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
