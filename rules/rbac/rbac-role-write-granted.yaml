summary: Role can modify roles or bindings
severity: warning
default: opt-in
since: 0.1.0
docs: |
  A subject that can modify bindings can pass its own permissions to anyone. By deleting roles or bindings, it can lock
  others out. It cannot grant permissions that it does not have.

  Operators that install their own roles need this. In a namespaced Role, the severity is `info`.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
peers:
  trivy: [KSV-0051, KSV-0052, KSV-0055]

target: rbac-rule
topic: granted-rights
when:
  self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
message: "{kind} `{object}` can modify roles or bindings cluster-wide"
help: |
  allow only reading:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles, rolebindings]
    verbs: [get, list, watch]
assert:
  if:
    required: [apiGroups, resources]
    properties:
      apiGroups: { contains: { enum: [rbac.authorization.k8s.io, '*'] } }
      resources: { contains: { enum: [roles, rolebindings, clusterroles, clusterrolebindings, '*'] } }
  then: { properties: { verbs: { not: { contains: { enum: [create, update, patch, delete, '*'] } } } } }
cases:
  namespace:
    severity: info
    kinds: [rbac.authorization.k8s.io/Role]
    message: Role `{object}` can modify roles or bindings in its namespace

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [rolebindings]
          verbs: [get, create]
        # ^^^^^ ClusterRole `operator` can modify roles or bindings cluster-wide
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: operator, namespace: shop }
      rules:
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [roles]
          verbs: [delete]
        # ^^^^^ info: Role `operator` can modify roles or bindings in its namespace
    - |
      # All resources of the group.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: installer }
      rules:
        - { apiGroups: [apps, rbac.authorization.k8s.io], resources: ['*'], verbs: [get, patch] }
        #                                                                   ^^^^^ ClusterRole `installer` can modify roles or bindings cluster-wide
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: viewer }
      rules:
        - { apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [get, list, watch] }
        - { apiGroups: [iam.example.com], resources: [roles], verbs: [create] }
    - |
      # An operator that updates its own role, a built-in role, and database roles.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - { apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [operator-agent], verbs: [get, update] }
        - { apiGroups: [postgresql.example.com], resources: [roles, rolebindings], verbs: ['*'] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: admin }
      rules: [{ apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create, delete, get, patch, update] }]
