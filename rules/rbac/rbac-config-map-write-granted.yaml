summary: Role can modify cluster-critical ConfigMaps
severity: info
default: opt-in
since: 0.1.0
docs: |
  Some ConfigMaps control the cluster. `aws-auth` defines the administrators on EKS, `coredns` controls name resolution,
  and others in `kube-system` configure core components. A ClusterRole that can modify ConfigMaps includes them all.

  Grant the permission in a Role in the application's namespace.

  - `any` (opt-in): any role that modifies ConfigMaps, including for leader election.
  - `impersonate` (opt-in): the role grants `impersonate` on ConfigMaps, which has no effect.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://docs.aws.amazon.com/eks/latest/userguide/auth-configmap.html
peers:
  trivy: [KSV-0049, KSV-0115]
  kubescape: [C-0037]

target: rbac-rule
topic: granted-rights
message: "{kind} `{object}` can modify cluster-critical ConfigMaps"
help: |
  use a Role in the application's namespace, with `resourceNames`:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [app]
    verbs: [get, update, patch]
cases:
  system:
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    when:
      self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
    assert: &reads-only
      if:
        required: [apiGroups, resources]
        properties:
          apiGroups: { contains: { enum: ['', '*'] } }
          resources: { contains: { enum: [configmaps, '*'] } }
      then: { properties: { verbs: { not: { contains: { enum: [create, update, patch, delete, deletecollection, '*'] } } } } }
  system-named:
    when:
      # In other namespaces, these ConfigMaps belong to an application.
      object:
        anyOf:
          - properties: { kind: { const: ClusterRole } }
          - &in-kube-system { required: [metadata], properties: { metadata: { required: [namespace], properties: { namespace: { const: kube-system } } } } }
      self: { required: [resourceNames], properties: { resourceNames: { contains: { enum: [aws-auth, coredns] } } } }
    assert: *reads-only
  system-namespace:
    kinds: [rbac.authorization.k8s.io/Role]
    when:
      object: *in-kube-system
      self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
    assert: *reads-only
  any:
    default: opt-in
    kinds: [rbac.authorization.k8s.io/Role]
    when:
      object: { properties: { metadata: { properties: { namespace: { not: { const: kube-system } } } } } }
    message: Role `{object}` can modify ConfigMaps in its namespace
    assert: *reads-only
  impersonate:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants `impersonate` on ConfigMaps, which has no effect"
    assert:
      if:
        required: [apiGroups, resources]
        properties:
          apiGroups: { contains: { enum: ['', '*'] } }
          resources: { contains: { enum: [configmaps] } }
      then: { properties: { verbs: { items: { not: { const: impersonate } } } } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - apiGroups: [""]
          resources: [configmaps]
          verbs: [get, update]
        # ^^^^^ ClusterRole `operator` can modify cluster-critical ConfigMaps
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: dns, namespace: kube-system }
      rules:
        - apiGroups: [""]
          resources: [configmaps]
          resourceNames: [coredns]
          verbs: [patch]
        # ^^^^^ Role `dns` can modify cluster-critical ConfigMaps
        - apiGroups: [""]
          resources: [configmaps]
          verbs: [create]
        # ^^^^^ Role `dns` can modify cluster-critical ConfigMaps
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: app, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [configmaps]
          verbs: ['*']
        # ^^^^^ Role `app` can modify ConfigMaps in its namespace
        - apiGroups: [""]
          resources: ['*']
          verbs: [deletecollection]
        # ^^^^^ Role `app` can modify ConfigMaps in its namespace
        - apiGroups: [""]
          resources: [configmaps]
          verbs: [impersonate]
          #       ^^^^^^^^^^^ info: Role `app` grants `impersonate` on ConfigMaps, which has no effect
    - |
      # The ConfigMap of an application's own DNS server.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: dns, namespace: external-dns }
      rules:
        - { apiGroups: [""], resources: [configmaps], resourceNames: [coredns], verbs: [update] }
        #                                                                       ^^^^^ Role `dns` can modify ConfigMaps in its namespace
    - |
      # The EKS `aws-auth` ConfigMap by name, and all ConfigMaps by wildcard.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: node-groups }
      rules:
        - apiGroups: [""]
          resources: [configmaps]
          resourceNames: [aws-auth]
          verbs: [get, patch]
        # ^^^^^ ClusterRole `node-groups` can modify cluster-critical ConfigMaps
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: restore }
      rules:
        - { apiGroups: ['*'], resources: ['*'], verbs: [get, create] }
        #                                       ^^^^^ ClusterRole `restore` can modify cluster-critical ConfigMaps
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: viewer }
      rules:
        - { apiGroups: [""], resources: [configmaps], verbs: [get, list, watch] }
        - { apiGroups: [""], resources: [configmaps], resourceNames: [app], verbs: [update] }
    - |
      # A built-in role, read-only access, and a different resource with the same name.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:controller:root-ca-cert-publisher' }
      rules: [{ apiGroups: [""], resources: [configmaps], verbs: [create, update] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: dns-watcher, namespace: kube-system }
      rules: [{ apiGroups: [""], resources: [configmaps], resourceNames: [coredns], verbs: [get, watch] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: settings }
      rules: [{ apiGroups: [config.example.com], resources: [configmaps], verbs: ['*'] }]
