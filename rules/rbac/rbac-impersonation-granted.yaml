summary: Role allows impersonation
severity: warning
default: on
since: 0.1.0
docs: |
  `impersonate` on users, groups or ServiceAccounts lets a client act as any of them. Without `resourceNames`, this
  includes `system:masters`, which bypasses RBAC.

  If an application must act for its users, list them in `resourceNames`. The severity is then `info`. It is also `info`
  in a Role, and for the verb `*` on ServiceAccounts.

  - `elsewhere` (opt-in): the verb is granted on a resource where it has no effect.
  - `bound` (opt-in): also reports each binding of such a role.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/authentication/#user-impersonation
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
peers:
  trivy: [KSV-0043]
  checkov: [CKV2_K8S_3]
  kics: [9f85c3f6-26fd-4007-938a-2e0cb0100980]
  kubescape: [C-0065, C-0191]
  datree: [CIS_INVALID_VALUE_BIND_IMPERSONATE_ESCALATE]
  cis: ['5.1.8']

target: rbac-rule
topic: granted-rights
message: "{kind} `{object}` can impersonate anyone, including administrators"
help: |
  list the subjects to impersonate:
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [impersonate]
    resourceNames: [deployer]
when:
  object:
    properties:
      metadata:
        properties:
          labels: { propertyNames: { not: { pattern: '^rbac\.authorization\.k8s\.io/aggregate-to-' } } }
assert:
  if:
    required: [apiGroups, resources, verbs]
    properties:
      apiGroups: { contains: { enum: ['', authentication.k8s.io, '*'] } }
      resources: { contains: { type: string, pattern: '^(users|groups|serviceaccounts|userextras(/.*)?|uids)$' } }
  then:
    properties: { verbs: { items: { not: { const: impersonate } } } }
cases:
  named:
    severity: info
    when:
      self: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } }
    message: "{kind} `{object}` can impersonate the subjects that it lists"
  attributes:
    severity: info
    when:
      self: { properties: { resources: { items: { pattern: '^(userextras(/.*)?|uids)$' } } } }
    message: "{kind} `{object}` can set the attributes of a user that it impersonates"
  namespace:
    severity: info
    kinds: [rbac.authorization.k8s.io/Role]
    message: "{kind} `{object}` can impersonate ServiceAccounts in its namespace"
  wildcard:
    severity: info
    when:
      self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
    message: "{kind} `{object}` grants `*`, which allows impersonating ServiceAccounts"
    help: |
      list only the required verbs:
      - apiGroups: [""]
        resources: [serviceaccounts]
        verbs: [get, list, watch, create, update, delete]
    assert:
      if:
        required: [apiGroups, resources, verbs]
        properties:
          apiGroups: { contains: { enum: ['', authentication.k8s.io] } }
          resources: { contains: { enum: [users, groups, serviceaccounts] } }
      then:
        properties: { verbs: { items: { not: { const: '*' } } } }

  any-resource:
    severity: info
    default: opt-in
    when:
      self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
    message: "{kind} `{object}` grants `*` on all resources, including `impersonate`"
    help: |
      list only the required resources and verbs:
      - apiGroups: [""]
        resources: [configmaps, services]
        verbs: [get, list, watch]
    assert:
      if:
        required: [apiGroups, resources, verbs]
        properties:
          apiGroups: { contains: { enum: ['', '*'] } }
          resources: { contains: { const: '*' } }
      then:
        properties: { verbs: { items: { not: { enum: [impersonate, '*'] } } } }
  elsewhere:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants `impersonate` on a resource where it has no effect"
    help: |
      remove the verb, or correct the resource:
      - apiGroups: [""]
        resources: [serviceaccounts]
        verbs: [impersonate]
        resourceNames: [deployer]
    assert:
      if:
        required: [resources, verbs]
        properties:
          resources: { not: { contains: { type: string, pattern: '^(\*|users|groups|serviceaccounts|userextras(/.*)?|uids)$' } } }
      then:
        properties: { verbs: { items: { not: { const: impersonate } } } }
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
      metadata: { name: portal }
      rules:
        - apiGroups: [""]
          resources: [users, groups]
          verbs: [get, impersonate]
          #            ^^^^^^^^^^^ ClusterRole `portal` can impersonate anyone, including administrators
        - apiGroups: [""]
          resources: [users]
          resourceNames: [guest]
          verbs: [impersonate]
          #       ^^^^^^^^^^^ info: ClusterRole `portal` can impersonate the subjects that it lists
        - apiGroups: [""]
          resources: [serviceaccounts]
          verbs: ['*']
          #       ^^^ info: ClusterRole `portal` grants `*`, which allows impersonating ServiceAccounts
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: deployer, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [serviceaccounts]
          verbs: [impersonate]
          #       ^^^^^^^^^^^ info: Role `deployer` can impersonate ServiceAccounts in its namespace
        - apiGroups: [""]
          resources: ['*']
          verbs: ['*']
          #       ^^^ info: Role `deployer` grants `*` on all resources, including `impersonate`
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: reader, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [pods]
          verbs: [get, impersonate]
          #            ^^^^^^^^^^^ info: Role `reader` grants `impersonate` on a resource where it has no effect
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: guest, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [serviceaccounts]
          verbs: [impersonate]
          #       ^^^^^^^^^^^ info: Role `guest` can impersonate ServiceAccounts in its namespace
          #       ----------- granted here
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: jane, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: guest }
      #                                                                 ^^^^^ info: bound to User `jane`: Role `guest` can impersonate ServiceAccounts in its namespace
      subjects: [{ kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: portal }
      rules:
        - { apiGroups: [""], resources: [serviceaccounts], verbs: [get, list, watch, create] }
        - { apiGroups: [user.openshift.io], resources: [users, groups], verbs: ['*'] }
        - { apiGroups: [""], resources: [pods], verbs: ['*'] }
        - { apiGroups: [apps], resources: ['*'], verbs: ['*'] }
    - |
      # Aggregated into the built-in `edit` role, which already has this permission.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: extra-edit, labels: { rbac.authorization.k8s.io/aggregate-to-edit: "true" } }
      rules:
        - { apiGroups: [""], resources: [serviceaccounts], verbs: [impersonate] }
