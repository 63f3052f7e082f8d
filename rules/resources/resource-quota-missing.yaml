summary: Namespace has no ResourceQuota
severity: info
default: opt-in
since: 0.1.0
docs: |
  A ResourceQuota caps the total requests and limits in a namespace. Without one, a single team or mistake can use up
  the cluster.

  Create one in each namespace (case `missing`). It must cover every resource in the `required` parameter (case
  `incomplete`).

  The rule checks the Namespaces in the files, except system namespaces. Set `namespaces: used` to include those that
  workloads only refer to.
links:
  - https://kubernetes.io/docs/concepts/policy/resource-quotas/
peers:
  trivy: [KSV-0040]
  kics: [48a5beba-e4c0-4584-a2aa-e6894e4cf424]
  nsa: ['4.0']

params:
  namespaces: declared
  required: [requests.cpu, requests.memory, limits.cpu, limits.memory]
help: |
  limit the namespace with a ResourceQuota:
  apiVersion: v1
  kind: ResourceQuota
  metadata: { name: quota }
  spec:
    hard:
      requests.cpu: "4"
      requests.memory: 8Gi
      limits.cpu: "8"
      limits.memory: 16Gi
cases:
  missing: {}
  incomplete: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop }
      #                 ^^^^ Namespace `shop` has no ResourceQuota
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: quota, namespace: blog }
      spec:
        hard:
      # ^^^^ ResourceQuota `quota` does not limit requests.memory, limits.cpu, limits.memory
          requests.cpu: "4"
    - params: { required: [pods] }
      text: |
        apiVersion: v1
        kind: ResourceQuota
        metadata: { name: quota, namespace: shop }
        #           ^^^^ ResourceQuota `quota` does not limit pods
        spec: {}
    - params: { namespaces: used, required: [pods] }
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web, namespace: blog }
        #                                 ^^^^ Namespace `blog` has no ResourceQuota
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
  good:
    - |
      apiVersion: v1
      kind: Namespace
      metadata: { name: shop }
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: quota, namespace: shop }
      spec: { hard: { cpu: "4", memory: 8Gi, limits.cpu: "8", limits.memory: 16Gi } }
    - |
      # Two quotas that together cover everything, and a system namespace.
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: requests, namespace: shop }
      spec: { hard: { requests.cpu: "4", requests.memory: 8Gi } }
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: { name: limits, namespace: shop }
      spec: { hard: { limits.cpu: "4", limits.memory: 8Gi } }
      ---
      apiVersion: v1
      kind: Namespace
      metadata: { name: kube-public }
