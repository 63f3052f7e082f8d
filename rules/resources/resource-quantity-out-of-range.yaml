summary: Request or limit is outside the allowed range
severity: warning
default: on
since: 0.1.0
docs: |
  The rule reports nothing until you set a parameter. `min` and `max` bound a container's requests and limits for each
  resource. `max-ratio` bounds the limit divided by the request:

  ```yaml
  rules:
    resource-quantity-out-of-range:
      min: { memory: 16Mi }
      max: { cpu: "8", memory: 32Gi }
      max-ratio: { cpu: 10 }
  ```

  Resources without a bound, and resources that a container does not set, are skipped.
links:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
peers:
  kubescape: [C-0004, C-0050, C-0303]

target: container
params:
  min: {}
  max: {}
  max-ratio: {}
help: use a value in the allowed range, or change the rule's parameters
cases:
  too-low: {}
  too-high: {}
  ratio: {}

examples:
  bad:
    - params: { min: { memory: 16Mi }, max: { cpu: "8", nvidia.com/gpu: 1 } }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: registry.example/web:1.0.0
              resources:
                requests: { cpu: 8000m, memory: 8Mi }
                #                               ^^^ container `web` requests `8Mi` of memory, below the minimum of `16Mi`
                limits: { cpu: 8001m, nvidia.com/gpu: 2 }
                #              ^^^^^ container `web` is limited to `8001m` of cpu, above the maximum of `8`
                #                                     ^ container `web` is limited to `2` of nvidia.com/gpu, above the maximum of `1`
    - params: { max-ratio: { cpu: 2.5 } }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: registry.example/web:1.0.0
              resources:
                requests: { cpu: 100m, memory: 16Mi }
                #                ---- request set here
                limits: { cpu: 251m, memory: 1Gi }
                #              ^^^^ container `web` has a cpu limit of `251m`, more than 2.5 times its request
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            resources: { requests: { cpu: 64, memory: 1Ti } }
    - params: { min: { memory: 16Mi }, max: { cpu: "8" }, max-ratio: { cpu: 2 } }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: registry.example/web:1.0.0
              resources: { requests: { cpu: 4, memory: 16Mi }, limits: { cpu: 8000m } }
            - name: silent
              image: registry.example/web:1.0.0
            - name: later
              image: registry.example/web:1.0.0
              resources: { requests: { cpu: '${CPU}' } }
