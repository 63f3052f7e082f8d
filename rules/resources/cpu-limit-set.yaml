summary: CPU limit throttles the container
severity: info
default: opt-in
since: 0.1.0
docs: |
  A CPU limit is enforced every 100 ms. A container that has used its quota must wait, even on an idle node. Requests
  alone already share a busy node fairly. If your organization requires limits, use `cpu-limit-missing` instead.

  A limit that equals the request is accepted. The Guaranteed QoS class and the static CPU manager need it.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/cpu-management-policies/
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
peers:
  datree: [EKS_INVALID_CPU_LIMIT]

target: container
params:
  allow-guaranteed: true
help: remove the CPU limit and keep the request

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
              requests: { cpu: 100m, memory: 128Mi }
              limits: { cpu: 500m, memory: 128Mi }
              #              ^^^^ container `web` is throttled at `500m` CPU, even on an idle node
    - params: { allow-guaranteed: false }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: registry.example/web:1.0.0
              resources: { limits: { cpu: 2 } }
              #                           ^ container `web` is throttled at `2` CPU, even on an idle node
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 128Mi } }
    - |
      # The request equals the limit, in another notation or by default.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.0.0
            resources: { requests: { cpu: 1000m }, limits: { cpu: "1" } }
          - name: implied
            image: registry.example/web:1.0.0
            resources: { limits: { cpu: "1" } }
          - name: later
            image: registry.example/web:1.0.0
            resources: { requests: { cpu: 100m }, limits: { cpu: '${CPU}' } }
