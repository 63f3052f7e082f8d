summary: Pod does not use a user namespace
severity: info
default: opt-in
since: 0.1.0
docs: |
  With `hostUsers: false`, root in the pod maps to an unprivileged user on the node, and its capabilities apply only
  inside the pod. This mitigates many runtime vulnerabilities.

  It requires Kubernetes 1.33 (or the feature gate), Linux 6.3 and runtime support. Pods with `hostNetwork`, `hostPID`
  or `hostIPC` cannot use it and are skipped.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/user-namespaces/
peers:
  kubesec: [HostUsers]

target: pod
unless: [windows-pod, static-pod]
when:
  self:
    properties:
      hostNetwork: { not: { const: true } }
      hostPID: { not: { const: true } }
      hostIPC: { not: { const: true } }
message: "{kind} `{name}` has no user namespace, so its root is root on the node"
help: |
  enable a user namespace:
  hostUsers: false
assert:
  required: [hostUsers]
  properties: { hostUsers: { const: false } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
      #^^^ Pod `web` has no user namespace, so its root is root on the node
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostUsers: true
        #          ^^^^ Pod `web` has no user namespace, so its root is root on the node
        containers:
          - name: app
            image: registry.example/web:1.4.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostUsers: false
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      # Host namespaces cannot be combined with a user namespace.
      apiVersion: v1
      kind: Pod
      metadata: { name: gateway }
      spec:
        hostNetwork: true
        containers:
          - name: gateway
            image: registry.example/gateway:1.4.2
