summary: Resource request exceeds its limit
severity: error
default: on
since: 0.1.0
docs: |
  The API server rejects a pod or pod template with a request above its limit. Quantities are compared exactly: `1Gi` is
  more than `1G`, and any positive request exceeds a limit of zero.

  - `extended`: for devices (`nvidia.com/gpu`) and huge pages, a request needs an equal limit.
  - `pod-sum`: a pod-level request is below the sum of its containers' requests.
  - `pod-limit`: a container's limit exceeds the pod-level limit.
  - `limit-range-default`: the request exceeds the LimitRange's default limit. The Deployment is accepted, but its pods
    are rejected and the rollout hangs.
  - `range`: the bounds of a LimitRange are out of order.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  - https://kubernetes.io/docs/concepts/policy/limit-range/
silences: [object-invalid]

target: object
help: |
  lower the request or raise the limit:
  resources:
    requests:
      memory: 512Mi
    limits:
      memory: 512Mi
server: refuses
cases:
  extended: {}
  pod-sum: {}
  pod-limit: {}
  limit-range-default: {}
  range:
    help: "order the values from lowest to highest: `min`, `defaultRequest`, `default`, `max`"

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.4.2
                resources:
                  requests: { cpu: 100m, memory: 1Gi }
                  #                              ^^^ container `api` requests `1Gi` of memory, more than its limit of `1G`
                  limits: { cpu: 0.5, memory: 1G }
                  #                           -- limit set here
              - name: helper
                image: registry.example/helper:1.4.2
                resources:
                  requests: { cpu: 1m }
                  #                ^^ container `helper` requests `1m` of cpu, more than its limit of `0`
                  limits: { cpu: 0 }
                  #              - limit set here
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: train }
      spec:
        containers:
          - name: train
            image: registry.example/train:1.4.2
            resources:
              requests:
                nvidia.com/gpu: 1
                #               ^ container `train` requests `1` of nvidia.com/gpu, which must equal its limit of `2`
                example.com/dongle: 3
                #                   ^ container `train` requests `3` of example.com/dongle, which requires an equal limit
              limits:
                nvidia.com/gpu: 2
                #               - limit set here
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        resources:
          requests:
            cpu: 1
            #    ^ Pod `web` requests `1` of cpu per pod, less than its containers need
          limits:
            memory: 1Gi
            #       --- pod limit set here
        initContainers:
          - name: proxy
            image: registry.example/proxy:2.0.0
            restartPolicy: Always
            resources: { requests: { cpu: 600m } }
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources: { requests: { cpu: 500m }, limits: { memory: 2Gi } }
            #                                                       ^^^ container `app` has a memory limit of `2Gi`, above the pod's limit of `1Gi`
          - name: nothing
            image: registry.example/nothing:1.4.2
            resources:
              requests: { memory: 64Mi }
              #                   ^^^^ container `nothing` requests `64Mi` of memory, more than its limit of `null`
              limits:
                memory:
              # ------ limit set here
    - |
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: shop }
      spec:
        limits:
          - type: Container
            default: { memory: 256Mi }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.4.2
                resources:
                  requests: { memory: 512Mi }
                  #                   ^^^^^ container `api` requests `512Mi` of memory, above the namespace's default limit `256Mi`
    - |
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
          - type: Container
            defaultRequest: { memory: 512Mi }
            #                         ^^^^^ LimitRange `defaults` sets memory `defaultRequest` to `512Mi`, above `default: 256Mi`
            default: { memory: 256Mi }
            #                  ----- `default`
      ---
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: { name: api }
      spec:
        targetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
        resourcePolicy:
          containerPolicies:
            - containerName: '*'
              minAllowed: { cpu: 2 }
              #                  ^ VerticalPodAutoscaler `api` sets cpu `minAllowed` to `2`, above `maxAllowed: 500m`
              maxAllowed: { cpu: 500m }
              #                  ---- `maxAllowed`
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
              requests: { cpu: 1000m, memory: 1024Mi, nvidia.com/gpu: 1 }
              limits: { cpu: 1, memory: 1Gi, nvidia.com/gpu: "1" }
          - name: open
            image: registry.example/open:1.4.2
            resources:
              requests: { cpu: 4, memory: '${MEMORY}' }
              limits: { memory: 64Mi }
          - name: devices
            image: registry.example/devices:1.4.2
            resources:
              limits: { nvidia.com/gpu: 1 }
    - |
      # An init container has ended when the others begin.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        resources:
          requests: { cpu: 1 }
        initContainers:
          - name: migrate
            image: registry.example/app:1.4.2
            resources: { requests: { cpu: 800m } }
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources: { requests: { cpu: 500m } }
          - name: helper
            image: registry.example/helper:1.4.2
            resources: { limits: { cpu: 500m } }
    - |
      # A default for another namespace; and a LimitRange in order.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: blog }
      spec:
        limits:
          - type: Container
            min: { memory: 4Mi }
            defaultRequest: { memory: 64Mi }
            default: { memory: 64Mi }
            max: { memory: 8Gi }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            resources: { requests: { memory: 512Mi } }
