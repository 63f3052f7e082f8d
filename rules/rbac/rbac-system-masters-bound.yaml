summary: Binding refers to `system:masters`
severity: error
default: on
since: 0.1.0
docs: |
  Members of `system:masters` bypass authorization entirely. A binding for this group is misleading: it grants nothing,
  and deleting it revokes nothing.

  Reserve the group for emergency credentials. Put users in a separate group and bind that.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles
peers:
  trivy: [KSV-0123]
  kubescape: [C-0246]
  datree: [CIS_INVALID_VALUE_SYSTEM_MASTERS]
  cis: ['5.1.7']

target: object
kinds: [rbac.authorization.k8s.io/RoleBinding, rbac.authorization.k8s.io/ClusterRoleBinding]
message: "{kind} `{object}` binds `system:masters`, which bypasses RBAC"
help: |
  bind a dedicated group:
  subjects:
    - kind: Group
      apiGroup: rbac.authorization.k8s.io
      name: platform-team
mark: name
unless: [managed-access]
assert:
  properties:
    subjects:
      items:
        not:
          required: [kind, name]
          properties: { kind: { const: Group }, name: { const: 'system:masters' } }
cases:
  user:
    severity: info
    default: opt-in
    message: "{kind} `{object}` binds the group `system:masters` as a user"
    assert:
      properties:
        subjects:
          items:
            not:
              required: [kind, name]
              properties: { kind: { const: User }, name: { const: 'system:masters' } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: ops }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects:
        - kind: Group
          name: platform-team
        - kind: Group
          name: system:masters
          #     ^^^^^^^^^^^^^^ ClusterRoleBinding `ops` binds `system:masters`, which bypasses RBAC
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: ops }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
      subjects: [{ kind: User, name: 'system:masters' }]
      #                              ^^^^^^^^^^^^^^^^ info: ClusterRoleBinding `ops` binds the group `system:masters` as a user
  good:
    - |
      # Kubernetes' own.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: cluster-admin }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects: [{ kind: Group, name: 'system:masters' }]
    - |
      # Ordinary groups, and a ServiceAccount with a similar name.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: 'kubeadm:cluster-admins' }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'kubeadm:cluster-admins' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: view, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
      subjects:
        - { apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'system:authenticated' }
        - { kind: ServiceAccount, name: masters, namespace: system }
