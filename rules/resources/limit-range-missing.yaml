summary: Namespace has no default requests and limits
severity: info
default: opt-in
since: 0.1.0
docs: |
  A LimitRange sets default requests and limits, so a container that omits them cannot use up its node.

  Create one in each namespace (case `missing`), with `default` and `defaultRequest` for CPU and memory (case
  `incomplete`). With `strict: true`, it also needs `min` and `max`.

  The rule checks the Namespaces in the files, except system namespaces. Set `namespaces: used` to include those that
  workloads only refer to.
links:
  - https://kubernetes.io/docs/concepts/policy/limit-range/
peers:
  trivy: [KSV-0039]
  kics: [4a20ebac-1060-4c81-95d1-1f7f620e983b]
  nsa: ['4.1']

params:
  namespaces: declared
  strict: false
help: |
  set container defaults in a LimitRange:
  apiVersion: v1
  kind: LimitRange
  metadata: { name: defaults }
  spec:
    limits:
      - type: Container
        defaultRequest: { cpu: 100m, memory: 128Mi }
        default: { cpu: "1", memory: 256Mi }
cases:
  missing: {}
  incomplete: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop }
      #                 ^^^^ Namespace `shop` has no LimitRange
    - |
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: shop }
      spec:
        limits:
          - type: Container
          # ^^^^ LimitRange `defaults` lacks default.cpu, defaultRequest.cpu, defaultRequest.memory
            default: { memory: 256Mi }
          - type: Pod
            max: { cpu: "8" }
    - params: { namespaces: used, strict: true }
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web, namespace: blog }
        #                                 ^^^^ Namespace `blog` has no LimitRange
        spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
        ---
        apiVersion: v1
        kind: LimitRange
        metadata: { name: defaults, namespace: shop }
        spec:
          limits:
            - type: Container
            # ^^^^ LimitRange `defaults` lacks max.cpu, max.memory
              default: { cpu: "1", memory: 256Mi }
              defaultRequest: { cpu: 100m, memory: 256Mi }
              min: { cpu: 10m, memory: 16Mi }
  good:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop }
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: shop }
      spec: { limits: [{ type: Container, default: { cpu: "1", memory: 256Mi }, defaultRequest: { cpu: 100m, memory: 128Mi } }] }
    - |
      # A system namespace, a LimitRange for volumes only, and a namespace that is only referred to.
      apiVersion: v1
      kind: Namespace
      metadata: { name: kube-system }
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: { name: volumes, namespace: shop }
      spec: { limits: [{ type: PersistentVolumeClaim, max: { storage: 1Ti } }] }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: blog }
      spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
