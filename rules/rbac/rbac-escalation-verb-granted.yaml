summary: Role grants `bind` or `escalate`
severity: warning
default: on
since: 0.1.0
docs: |
  Normally, you can grant only permissions that you already have. `escalate` lets you add any rule to a role, and `bind`
  lets you bind any role. Either can lead to `cluster-admin`. The verb `*` on roles includes both.

  An operator does not need these verbs if it has the permissions that it grants. Otherwise, list the roles in
  `resourceNames`, which lowers the severity to `info`. Roles that are aggregated into another role are skipped.

  Opt-in cases:

  - `namespace`: a Role grants the verbs in one namespace.
  - `bindings`: `bind` or `*` is granted on bindings. `bind` has an effect only on roles.
  - `everything`: the role grants everything. See `rbac-cluster-admin-equivalent`.
  - `bound`: also reports each binding of such a role.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
peers:
  trivy: [KSV-0050, KSV-0051, KSV-0052]
  checkov: [CKV_K8S_157, CKV_K8S_158, CKV2_K8S_1]
  kics: [8320826e-7a9c-4b0b-9535-578333193432]
  kubescape: [C-0191]
  datree: [CIS_INVALID_VALUE_BIND_IMPERSONATE_ESCALATE]
  cis: ['5.1.8']
silences: [rbac-role-write-granted]

target: rbac-rule
topic: granted-rights
message: ClusterRole `{object}` can escalate to `cluster-admin`
help: |
  list only the required verbs, and the roles to bind:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    verbs: [bind]
    resourceNames: [app-reader]
when:
  object:
    properties:
      metadata:
        properties:
          labels: { propertyNames: { not: { pattern: '^rbac\.authorization\.k8s\.io/aggregate-to-' } } }
  # `resourceNames` does not support wildcards.
  self: { properties: { resourceNames: { not: { contains: { const: '*' } } } } }
cases:
  any:
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    when:
      self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
    assert: &without-the-verbs
      if:
        required: [apiGroups, resources, verbs]
        properties:
          apiGroups: { contains: { enum: [rbac.authorization.k8s.io, '*'] } }
          resources: { contains: { enum: [roles, clusterroles, '*'] } }
      then:
        properties: { verbs: { not: { contains: { enum: [bind, escalate] } } } }
  named:
    severity: info
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    assert: *without-the-verbs
    when:
      self: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } }
    message: ClusterRole `{object}` can bind or escalate the roles that it lists
  namespace:
    severity: info
    default: opt-in
    kinds: [rbac.authorization.k8s.io/Role]
    message: Role `{object}` can grant any permission in its namespace
    assert:
      if:
        required: [apiGroups, resources, verbs]
        properties:
          apiGroups: { contains: { enum: [rbac.authorization.k8s.io, '*'] } }
          resources: { contains: { enum: [roles, clusterroles] } }
      then:
        properties: { verbs: { not: { contains: { enum: [bind, escalate, '*'] } } } }
  bindings:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants `bind` on bindings, but it applies only to roles"
    assert:
      if:
        required: [apiGroups, resources, verbs]
        properties:
          apiGroups: { contains: { enum: [rbac.authorization.k8s.io, '*'] } }
          resources:
            contains: { enum: [rolebindings, clusterrolebindings] }
            not: { contains: { enum: [roles, clusterroles] } }
      then:
        properties: { verbs: { not: { contains: { enum: [bind, '*'] } } } }
  everything:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants everything, including `bind` and `escalate`"
    assert:
      if:
        required: [apiGroups, resources, verbs]
        properties: { apiGroups: { contains: { const: '*' } }, resources: { contains: { const: '*' } } }
      then:
        properties: { verbs: { not: { contains: { const: '*' } } } }
  wildcard:
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    when:
      self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
    message: ClusterRole `{object}` grants `*` on roles, including `bind` and `escalate`
    help: |
      list only the required verbs:
      - apiGroups: [rbac.authorization.k8s.io]
        resources: [roles, rolebindings]
        verbs: [get, list, watch, create, update, patch, delete]
    assert:
      if:
        required: [apiGroups, resources, verbs]
        properties:
          apiGroups: { contains: { const: rbac.authorization.k8s.io } }
          resources: { contains: { enum: [roles, clusterroles, '*'] } }
      then:
        properties: { verbs: { items: { not: { const: '*' } } } }
  bound:
    severity: info
    default: opt-in
    kinds: [rbac.authorization.k8s.io/RoleBinding, rbac.authorization.k8s.io/ClusterRoleBinding]
    help: bind a narrower role, or bind this role only temporarily

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [clusterroles, clusterrolebindings]
          verbs: [get, create, bind, escalate]
        # ^^^^^ ClusterRole `operator` can escalate to `cluster-admin`
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [clusterroles]
          resourceNames: [app-reader]
          verbs: [bind]
        # ^^^^^ info: ClusterRole `operator` can bind or escalate the roles that it lists
        - apiGroups: [rbac.authorization.k8s.io]
          resources: ['*']
          verbs: [bind, create]
        # ^^^^^ ClusterRole `operator` can escalate to `cluster-admin`
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [roles, rolebindings]
          verbs: ['*']
          #       ^^^ ClusterRole `operator` grants `*` on roles, including `bind` and `escalate`
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: operator, namespace: shop }
      rules:
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [roles]
          verbs: ['*']
        # ^^^^^ info: Role `operator` can grant any permission in its namespace
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [rolebindings]
          verbs: [create, bind]
        # ^^^^^ info: Role `operator` grants `bind` on bindings, but it applies only to roles
        - apiGroups: ['*']
          resources: ['*']
          verbs: ['*']
        # ^^^^^ info: Role `operator` grants everything, including `bind` and `escalate`
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: guest }
      rules:
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [clusterroles]
          verbs: [bind]
        # ^^^^^ ClusterRole `guest` can escalate to `cluster-admin`
        # ----- granted here
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: jane }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: guest }
      #                                                                        ^^^^^ info: bound to User `jane`: ClusterRole `guest` can escalate to `cluster-admin`
      subjects: [{ kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }]
  good:
    - |
      # No role is called `*`.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: operator, namespace: shop }
      rules:
        - { apiGroups: [rbac.authorization.k8s.io], resources: [roles], resourceNames: ['*'], verbs: [bind] }
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - { apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [get, list, watch, create, update, patch, delete] }
        - { apiGroups: [apps], resources: [deployments], verbs: ['*'] }
    - |
      # A role that is aggregated into `admin`, and a role that cannot grant permissions.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: extra-admin, labels: { rbac.authorization.k8s.io/aggregate-to-admin: "true" } }
      rules:
        - { apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [bind, escalate] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: operator, namespace: shop }
      rules:
        - { apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [get, create, update] }
