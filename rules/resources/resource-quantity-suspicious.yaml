summary: Resource quantity probably has the wrong unit
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  The API server accepts most unit mistakes. Use `Mi` and `Gi` (or the slightly smaller `M` and `G`) for memory and
  storage. Use cores (`2`, `0.5`) or millicores (`500m`) for CPU.

  - `milli`: `512m` of memory is half a byte, so the container is killed at startup.
  - `tiny`: `512` of memory is 512 bytes. For a request or a claim size, this is a warning.
  - `grammar`: `1GB` and `512mi` are invalid and are rejected.
  - `cpu-many` (warning): `500` means 500 cores, so the pod stays Pending.
  - `cpu-unit` (warning): `500Mi` uses a memory unit for CPU.
  - `cpu-tiny` (warning): the smallest amount of CPU is `1m`.
  - `huge` (info): only the largest machines have this much memory or storage.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#meaning-of-memory
  - https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/

target: object
help: |
  use `Mi` or `Gi` for bytes, and cores or `m` for CPU:
  resources:
    requests:
      cpu: 500m
      memory: 512Mi
cases:
  grammar: {}
  milli: { server: warns }
  tiny: {}
  tiny-request: { severity: warning }
  cpu-unit: { severity: warning }
  cpu-many: { severity: warning }
  cpu-tiny: { severity: warning }
  huge: { severity: info }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            resources:
              requests:
                cpu: 500
                #    ^^^ warning: cpu request of container `api` is `500`, in whole cores; did you mean `500m`?
                memory: 400m
                #       ^^^^ memory request of container `api` is `400m`, in millibytes; did you mean `400Mi`?
              limits:
                cpu: 1Gi
                #    ^^^ warning: cpu limit of container `api` is `1Gi`, which uses a memory unit
                memory: 512
                #       ^^^ memory limit of container `api` is `512`, which means bytes without a unit
          - name: helper
            image: registry.example/helper:1.4.2
            resources:
              requests:
                cpu: 100u
                #    ^^^^ warning: cpu request of container `helper` is `100u`, below the minimum of `1m`
                memory: 64Ki
                #       ^^^^ warning: memory request of container `helper` is `64Ki`, less than 1Mi
              limits:
                memory: 512mi
                #       ^^^^^ memory limit of container `helper` is `512mi`, which is invalid; did you mean `512Mi`?
        volumes:
          - name: cache
            emptyDir:
              sizeLimit: 1GB
              #          ^^^ size limit of volume `cache` is `1GB`, which is invalid; did you mean `1Gi`?
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10
            #        ^^ warning: storage request of claim `data` is `10`, which means bytes without a unit
      ---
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
                image: registry.example/db:16.4
        volumeClaimTemplates:
          - metadata: { name: data }
            spec:
              accessModes: [ReadWriteOnce]
              resources: { requests: { storage: 10 Gi } }
              #                                 ^^^^^ storage request of claim `data` is `10 Gi`, which is invalid; did you mean `10Gi`?
    - |
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
          - type: Container
            default: { memory: 256m }
            #                  ^^^^ `default` of memory is `256m`, in millibytes; did you mean `256Mi`?
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec:
        hard:
          requests.cpu: 400
          limits.memory: 64gb
          #              ^^^^ limits.memory quota is `64gb`, which is invalid; did you mean `64Gi`?
          pods: "50"
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: warehouse }
      spec:
        resources:
          requests: { memory: 16Ti }
          #                   ^^^^ info: memory request of the pod is `16Ti`, which is implausibly large
        containers:
          - name: warehouse
            image: registry.example/warehouse:1.4.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources:
              requests: { cpu: 0.5, memory: 1e9, ephemeral-storage: 2Gi, hugepages-64Ki: 640Ki }
              limits: { cpu: "96", memory: 1.5Gi, nvidia.com/gpu: 1 }
          - name: later
            image: registry.example/later:1.4.2
            resources: { limits: { memory: '${MEMORY}Mi', cpu: 0, ephemeral-storage: ' 1Gi ' } }
    - |
      # As the API server itself writes 0.1Gi.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources: { limits: { memory: 107374182400m } }
    - |
      # Totals for many pods, and lower bounds.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: team }
      spec:
        hard: { requests.cpu: 2000, requests.memory: 20Ti, requests.nvidia.com/gpu: 4, count/secrets: 100 }
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: bounds }
      spec:
        limits:
          - type: Container
            min: { cpu: 1m, memory: 1Ki }
            max: { cpu: 512, memory: 2Ti }
