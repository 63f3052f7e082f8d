summary: Role can read all Secrets
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Secrets contain ServiceAccount tokens, private keys and passwords. A subject that can read them all can act as any of
  their owners. `list` and `watch` reveal the contents, just like `get`.

  List the required Secrets in `resourceNames`, or mount them in the pod, which needs no role. In a namespaced Role, the
  severity is `info`.

  Opt-in cases:

  - `write`, `write-namespace`: the role can modify Secrets.
  - `impersonate`: the role grants `impersonate` on Secrets, which has no effect.
  - `bound`: also reports each binding of such a role.

  A rule that includes Secrets through `*` (`all-resources`) is reported by default, because that is rarely intended.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/#listing-secrets
  - https://kubernetes.io/docs/concepts/security/secrets-good-practices/
peers:
  kube-linter: [access-to-secrets]
  trivy: [KSV-0041, KSV-0113]
  checkov: [CKV2_K8S_5]
  kics: [b7bca5c4-1dab-4c2c-8cbe-3050b9d59b14, 056ac60e-fe07-4acc-9b34-8e1d51716ab9]
  kubescape: [C-0015, C-0186]
  datree: [CIS_INVALID_VERB_SECRETS]
  cis: ['5.1.2']

target: rbac-rule
topic: granted-rights
when:
  self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
message: ClusterRole `{object}` can read every Secret in the cluster
help: |
  list the required Secrets:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [app]
    verbs: [get]
params:
  verbs: [get, list, watch]
assert:
  if:
    required: [apiGroups, verbs]
    properties:
      apiGroups: { contains: { enum: ['', '*'] } }
      verbs: { contains: { anyOf: [{ const: '*' }, { enum: { param: verbs } }] } }
  then: { properties: { resources: { items: { not: { enum: [secrets, '*'] } } } } }
cases:
  all-resources:
    default: on
    when:
      self: { required: [resources], properties: { resources: { contains: { const: '*' } } } }
    message: '{kind} `{object}` can read all resources, including Secrets'
    help: list the resources that are needed
  namespace:
    severity: info
    kinds: [rbac.authorization.k8s.io/Role]
    message: Role `{object}` can read every Secret in its namespace
  write:
    default: opt-in
    kinds: [rbac.authorization.k8s.io/ClusterRole]
    message: ClusterRole `{object}` can modify any Secret in the cluster
    assert: &reads-only
      if:
        required: [apiGroups, verbs]
        properties:
          apiGroups: { contains: { enum: ['', '*'] } }
          verbs: { contains: { enum: [create, update, patch, delete, deletecollection] } }
      then: { properties: { resources: { items: { not: { enum: [secrets, '*'] } } } } }

  write-namespace:
    default: opt-in
    severity: info
    kinds: [rbac.authorization.k8s.io/Role]
    message: Role `{object}` can modify any Secret in its namespace
    assert: *reads-only
  impersonate:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants `impersonate` on Secrets, which has no effect"
    assert:
      if:
        required: [apiGroups, resources]
        properties:
          apiGroups: { contains: { enum: ['', '*'] } }
          resources: { contains: { enum: [secrets] } }
      then: { properties: { verbs: { items: { not: { const: impersonate } } } } }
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
        - apiGroups: [""]
          resources: [configmaps, secrets]
          #                       ^^^^^^^ ClusterRole `operator` can read every Secret in the cluster
          verbs: [list]
        - apiGroups: [""]
          resources: [secrets]
          #           ^^^^^^^ ClusterRole `operator` can modify any Secret in the cluster
          verbs: [create]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: app, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: ['*']
          #           ^^^ Role `app` can read all resources, including Secrets
          verbs: [get]
        - apiGroups: [""]
          resources: [secrets]
          #           ^^^^^^^ info: Role `app` can modify any Secret in its namespace
          verbs: [patch]
        - apiGroups: [""]
          resources: [secrets]
          verbs: [impersonate]
          #       ^^^^^^^^^^^ info: Role `app` grants `impersonate` on Secrets, which has no effect
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: guest, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [secrets]
          #           ^^^^^^^ info: Role `guest` can read every Secret in its namespace
          #           ------- granted here
          verbs: [get]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: jane, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: guest }
      #                                                                 ^^^^^ info: bound to User `jane`: Role `guest` can read every Secret in its namespace
      subjects: [{ kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - { apiGroups: [""], resources: [secrets], resourceNames: [app], verbs: [get] }
        - { apiGroups: [""], resources: [configmaps], verbs: [get] }
        - { apiGroups: [secrets.example.com], resources: [secrets], verbs: [get] }
    - |
      # A binding of a role that reads one Secret, and custom resources that generate Secrets.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: tls, namespace: shop }
      rules: [{ apiGroups: [""], resources: [secrets], resourceNames: [shop-tls], verbs: [get, watch] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: tls, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: tls }
      subjects: [{ kind: ServiceAccount, name: proxy, namespace: shop }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: developer }
      rules:
        - { apiGroups: [external-secrets.io, bitnami.com], resources: [externalsecrets, secretstores, sealedsecrets], verbs: ['*'] }
        - { apiGroups: [apps], resources: ['*'], verbs: [get, list] }
