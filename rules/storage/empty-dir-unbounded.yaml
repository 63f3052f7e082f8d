summary: "`emptyDir` has no effective size limit"
severity: warning
default: opt-in
since: 0.1.0
docs: |
  An `emptyDir` without `sizeLimit` can fill the node's memory or disk. With `medium: Memory`, its files count toward
  the memory of the container that writes them.

  - `memory` (enabled by default): a memory volume can grow until a container is killed.
  - `above-limit` (enabled by default): `sizeLimit` exceeds the memory limit, so the container is killed first.
  - `disk` (opt-in, info): a disk volume can fill the node and cause evictions. An `ephemeral-storage` limit on every
    container that mounts it also satisfies the rule.
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#memory-backed-emptydir

target: pod
needs: [emptyDir]
help: |
  set a size limit:
  volumes:
    - name: cache
      emptyDir: { medium: Memory, sizeLimit: 64Mi }
cases:
  memory: { default: on }
  above-limit: { default: on }
  disk:
    severity: info
    help: |
      set a size limit:
      volumes:
        - name: cache
          emptyDir: { sizeLimit: 1Gi }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: render }
      spec:
        containers:
          - name: render
          # ---- container `render` has no memory limit
            image: registry.example/render:1.4.2
            volumeMounts: [{ name: shm, mountPath: /dev/shm }, { name: tmp, mountPath: /tmp }]
          - name: watch
            image: registry.example/watch:1.4.2
            resources: { limits: { memory: 64Mi } }
            volumeMounts: [{ name: shm, mountPath: /dev/shm, readOnly: true }]
        volumes:
          - name: shm
            emptyDir: { medium: Memory }
            #                   ^^^^^^ volume `shm` can use all memory of the node
          - name: tmp
            emptyDir: {}
          # ^^^^^^^^ info: volume `tmp` can fill the node's disk
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: render }
      spec:
        containers:
          - name: render
            image: registry.example/render:1.4.2
            resources: { limits: { memory: 512Mi } }
            #                              ----- memory limit of container `render`
            volumeMounts: [{ name: shm, mountPath: /dev/shm }]
        volumes:
          - name: shm
            emptyDir: { medium: Memory, sizeLimit: 1Gi }
            #                                      ^^^ size limit `1Gi` of volume `shm` exceeds the container's memory limit
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: render }
      spec:
        containers:
          - name: render
            image: registry.example/render:1.4.2
            resources: { limits: { memory: 512Mi, ephemeral-storage: 2Gi } }
            volumeMounts: [{ name: shm, mountPath: /dev/shm }, { name: tmp, mountPath: /tmp }, { name: run, mountPath: /run }]
          - name: sidecar
            image: registry.example/sidecar:1.4.2
            volumeMounts: [{ name: tls, mountPath: /tls }]
        volumes:
          - name: shm
            emptyDir: { medium: Memory }
          - name: tls
            emptyDir: { medium: Memory, sizeLimit: 1Mi }
          - name: tmp
            emptyDir: {}
          - name: run
            emptyDir: { sizeLimit: 1Mi }
    - |
      # A pod-level limit, and an unmounted volume.
      apiVersion: v1
      kind: Pod
      metadata: { name: render }
      spec:
        resources: { limits: { memory: 1Gi } }
        containers:
          - name: render
            image: registry.example/render:1.4.2
            volumeMounts: [{ name: shm, mountPath: /dev/shm }]
        volumes:
          - name: shm
            emptyDir: { medium: Memory }
          - name: unused
            emptyDir: { medium: Memory }
    - |
      # A default limit of the namespace.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec: { limits: [{ type: Container, default: { memory: 512Mi } }] }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: render }
      spec:
        containers:
          - name: render
            image: registry.example/render:1.4.2
            volumeMounts: [{ name: shm, mountPath: /dev/shm }]
        volumes:
          - name: shm
            emptyDir: { medium: Memory }
