summary: Role grants access to the kubelet API
severity: warning
default: on
since: 0.1.0
docs: |
  `nodes/proxy` opens the kubelet API, which can run commands in every container on the node. Over a WebSocket, `get` is
  enough, and it bypasses audit logs and admission control. `*/proxy` includes it, but `nodes/*` matches nothing.

  For monitoring, grant `nodes/metrics`, `nodes/stats` or `nodes/log` instead. Kubernetes 1.33 adds `nodes/healthz` and
  `nodes/pods`.

  The opt-in case `in-role` reports the permission in a Role, where it has no effect.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/#access-to-proxy-subresource-of-nodes
peers:
  trivy: [KSV-0047]
  checkov: [CKV2_K8S_2]
  kubescape: [C-0279]
  cis: ['5.1.10']

target: rbac-rule
topic: granted-rights
message: "{kind} `{object}` can run commands in any container through the kubelet"
help: |
  scrape the kubelets directly, and grant only the subresources for metrics:
  - apiGroups: [""]
    resources: [nodes/metrics, nodes/stats]
    verbs: [get]
assert:
  if:
    required: [apiGroups, resources, verbs]
    properties:
      apiGroups: { contains: { enum: ['', '*'] } }
      verbs: { contains: { enum: [get, create, '*'] } }
  then:
    properties: { resources: { items: { not: { type: string, pattern: '^(nodes|\*)/proxy$' } } } }
cases:
  in-role:
    severity: info
    default: opt-in
    kinds: [rbac.authorization.k8s.io/Role]
    message: Role `{object}` lists the kubelet API, which only a ClusterRole can grant

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: prometheus }
      rules:
        - apiGroups: [""]
          resources:
            - nodes
            - nodes/proxy
            # ^^^^^^^^^^^ ClusterRole `prometheus` can run commands in any container through the kubelet
            - pods
          verbs: [get, list, watch]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: scraper, namespace: monitoring }
      rules:
        - apiGroups: [""]
          resources: [nodes/proxy]
          #           ^^^^^^^^^^^ info: Role `scraper` lists the kubelet API, which only a ClusterRole can grant
          verbs: [get]
    - |
      # Additional groups and verbs, and a wildcard proxy, grant the same access.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: support }
      rules:
        - { apiGroups: [metrics.k8s.io, ""], resources: [nodes/metrics, nodes/proxy], verbs: [list, create] }
        #                                                               ^^^^^^^^^^^ ClusterRole `support` can run commands in any container through the kubelet
        - { apiGroups: ['*'], resources: ['*/proxy'], verbs: [get] }
        #                                 ^^^^^^^^^ ClusterRole `support` can run commands in any container through the kubelet
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: prometheus }
      rules:
        - { apiGroups: [""], resources: [nodes, nodes/metrics, nodes/stats, services/proxy], verbs: [get, list, watch] }
        - { apiGroups: [""], resources: [nodes/proxy], verbs: [list, watch] }
        - { apiGroups: [metrics.k8s.io], resources: [nodes/proxy], verbs: [get] }
        - { apiGroups: [""], resources: ['nodes/*'], verbs: ['*'] }
    - |
      # Kubernetes' own.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:kubelet-api-admin' }
      rules:
        - { apiGroups: [""], resources: [nodes/proxy], verbs: ['*'] }
