summary: Role can create pods or workloads
severity: info
default: opt-in
since: 0.1.0
docs: |
  A subject that creates a pod chooses its ServiceAccount, volumes and node. It can therefore read every Secret in the
  namespace and act as any ServiceAccount there. Creating a Deployment, Job or CronJob has the same effect.

  Operators and deployment tools need this permission, so give each its own namespace.

  Opt-in cases:

  - `modify`, `delete`: the role can modify or delete workloads.
  - `impersonate`: the role grants `impersonate` on workloads, which has no effect.
  - `bound`: also reports each binding of such a role.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/#workload-creation
peers:
  kube-linter: [access-to-create-pods]
  trivy: [KSV-0048]
  kics: [592ad21d-ad9b-46c6-8d2d-fad09d62a942]
  kubescape: [C-0188, C-0007]
  datree: [CIS_INVALID_VALUE_CREATE_POD]
  monokle: [KBP107]
  cis: ['5.1.4']

target: rbac-rule
topic: granted-rights
when:
  self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
message: "{kind} `{object}` can create pods that run as any ServiceAccount"
help: |
  grant only the required verbs, in a namespaced Role:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch]
cases:
  create:
    assert:
      if: &workloads
        required: [apiGroups, resources]
        properties:
          apiGroups: { contains: { enum: ['', apps, batch, '*'] } }
          resources: { contains: { enum: [pods, deployments, statefulsets, daemonsets, replicasets, replicationcontrollers, jobs, cronjobs, '*'] } }
      then: { properties: { verbs: { not: { contains: { enum: [create, '*'] } } } } }
  modify:
    default: opt-in
    message: "{kind} `{object}` can modify workloads to run as any ServiceAccount"
    assert:
      if: *workloads
      then: { properties: { verbs: { not: { contains: { enum: [update, patch] } } } } }
  delete:
    default: opt-in
    message: "{kind} `{object}` can delete workloads"
    assert:
      if: *workloads
      then: { properties: { verbs: { not: { contains: { enum: [delete, deletecollection] } } } } }
  impersonate:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants `impersonate` on workloads, which has no effect"
    assert:
      if: *workloads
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
      kind: Role
      metadata: { name: runner, namespace: ci }
      rules:
        - apiGroups: [""]
          resources: [pods]
          verbs: [get, create]
        # ^^^^^ Role `runner` can create pods that run as any ServiceAccount
        - apiGroups: [batch]
          resources: [cronjobs]
          verbs: [patch]
        # ^^^^^ Role `runner` can modify workloads to run as any ServiceAccount
        - apiGroups: [apps]
          resources: [deployments]
          verbs: [delete]
        # ^^^^^ Role `runner` can delete workloads
        - apiGroups: [apps]
          resources: [daemonsets]
          verbs: [impersonate]
          #       ^^^^^^^^^^^ info: Role `runner` grants `impersonate` on workloads, which has no effect
        - apiGroups: [""]
          resources: [services, '*']
          verbs: [list, deletecollection]
        # ^^^^^ Role `runner` can delete workloads
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: guest, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [pods]
          verbs: [create]
        # ^^^^^ Role `guest` can create pods that run as any ServiceAccount
        # ----- granted here
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: jane, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: guest }
      #                                                                 ^^^^^ info: bound to User `jane`: Role `guest` can create pods that run as any ServiceAccount
      subjects: [{ kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: viewer, namespace: ci }
      rules:
        - { apiGroups: ["", apps, batch], resources: [pods, deployments, cronjobs], verbs: [get, list, watch] }
        - { apiGroups: [example.com], resources: [jobs], verbs: [create] }
        - { apiGroups: [""], resources: [configmaps], verbs: [create] }
        - { apiGroups: [""], resources: ['*'], verbs: [get, list, watch] }
    - |
      # Permissions to drain, scale and read, and a binding for them.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: drain }
      rules:
        - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
        - { apiGroups: [apps], resources: [deployments/scale], verbs: [patch, update] }
        - { apiGroups: [apps], resources: [deployments], resourceNames: [web], verbs: [patch] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: drain }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: drain }
      subjects: [{ kind: ServiceAccount, name: drain, namespace: tools }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: edit }
      rules: [{ apiGroups: ["", apps], resources: [pods, deployments], verbs: [create, delete, patch, update] }]
