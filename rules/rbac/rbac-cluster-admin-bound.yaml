summary: Binding grants `cluster-admin`
severity: error
default: on
since: 0.1.0
docs: |
  `cluster-admin` has no restrictions. If an application has it, the token in any of its pods controls the whole
  cluster.

  Create a role with only the required permissions, or bind `admin` in one namespace. The rule also covers roles in the
  file set that grant everything, and those in the `roles` parameter.

  - Binding the `default` ServiceAccount, all ServiceAccounts or all users is an error.
  - RoleBindings and bindings for people have severity `info`. So do Flux, Argo CD and Fleet controllers (case
    `operator`).
  - `role-of-that-name` (opt-in): the binding refers to an undefined Role with such a name.
  - `every-namespace` (opt-in): `admin` or `edit` is bound cluster-wide, which allows creating pods in `kube-system`.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles
needs: [roleRef, subjects]
peers:
  kube-linter: [cluster-admin-role-binding]
  polaris: [clusterrolebindingClusterAdmin, rolebindingClusterAdminClusterRole, rolebindingClusterAdminRole]
  trivy: [KSV-0111]
  kics: [249328b8-5f0f-409f-b1dd-029f07882e11]
  kubescape: [C-0035, C-0185]
  datree: [CIS_INVALID_ROLE_CLUSTER_ADMIN]
  cis: ['5.1.1']

help: |
  bind a role with only the required permissions:
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: <dedicated role>
params:
  roles: [cluster-admin]
silences: [rbac-default-service-account-bound, rbac-anonymous-bound]
cases:
  broad-subject:
    severity: error
  namespace:
    severity: info
    help: |
      use `admin` for a single namespace:
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: admin
  cluster:
    severity: warning
  operator:
    severity: info
  role-of-that-name:
    severity: info
    default: opt-in
  every-namespace:
    severity: info
    default: opt-in
    help: |
      bind the role only in the subject's namespaces:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: tiller }
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: cluster-admin
        #     ^^^^^^^^^^^^^ warning: ServiceAccount `tools/tiller` and 1 more can do anything in the cluster
      subjects:
        - { kind: ServiceAccount, name: tiller, namespace: tools }
        #                               ------ granted to this subject
        - { kind: User, name: ops@example.com }
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: lazy }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      #                                                                        ------------- role granted here
      subjects:
        - { kind: ServiceAccount, name: default, namespace: shop }
        #                               ^^^^^^^ the `default` ServiceAccount of `shop` can do anything in the cluster
        - { kind: Group, name: system:authenticated, apiGroup: rbac.authorization.k8s.io }
        #                      ^^^^^^^^^^^^^^^^^^^^ everyone in `system:authenticated` can do anything in the cluster
    - |
      # An aggregated role in the file set that grants everything.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: all, labels: { tools.example/part: "yes" } }
      rules:
        - { apiGroups: ['*'], resources: ['*'], verbs: ['*'] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: sum }
      aggregationRule:
        clusterRoleSelectors: [{ matchLabels: { tools.example/part: "yes" } }]
      rules: []
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: sum }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: sum }
      #                                                                        ^^^ warning: ServiceAccount `ci/runner` can do anything in the cluster
      subjects: [{ kind: ServiceAccount, name: runner, namespace: ci }]
      #                                        ------ granted to this subject
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: team, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      #                                                                        ^^^^^^^^^^^^^ info: Group `shop-team` can do anything in the namespace
      subjects: [{ kind: Group, name: shop-team, apiGroup: rbac.authorization.k8s.io }]
      #                               --------- granted to this subject
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: cluster-reconciler }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      #                                                                        ^^^^^^^^^^^^^ info: ServiceAccount `flux-system/kustomize-controller` can do anything in the cluster
      subjects: [{ kind: ServiceAccount, name: kustomize-controller, namespace: flux-system }]
      #                                        -------------------- granted to this subject
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: jane, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: cluster-admin }
      #                                                                 ^^^^^^^^^^^^^ info: RoleBinding `jane` binds an undefined Role `cluster-admin`, not the ClusterRole
      subjects: [{ kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }]
    - |
      # The binding refers to a Role, but its author meant the ClusterRole.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: ops }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: cluster-admin }
      #                                                                 ^^^^^^^^^^^^^ info: User `ops` can do anything in the cluster
      subjects: [{ kind: User, name: ops, apiGroup: rbac.authorization.k8s.io }]
      #                              --- granted to this subject
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: developers }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
      #                                                                        ^^^^ info: Group `developers` gets `edit` in every namespace, including `kube-system`
      subjects: [{ kind: Group, name: developers, apiGroup: rbac.authorization.k8s.io }]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: team, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin }
      subjects: [{ kind: Group, name: shop-team, apiGroup: rbac.authorization.k8s.io }]
    - |
      # Kubernetes' own.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: cluster-admin }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects: [{ kind: Group, name: 'system:masters', apiGroup: rbac.authorization.k8s.io }]
    - |
      # The cloud provider manages this binding and reverts changes.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: 'eks:addon-cluster-admin' }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects: [{ kind: User, name: 'eks:addon-manager', apiGroup: rbac.authorization.k8s.io }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: 'system:controller:token-cleaner', namespace: kube-system }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects: [{ kind: ServiceAccount, name: token-cleaner, namespace: kube-system }]
    - |
      # A Role of another namespace that has the same name.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: team, namespace: blog }
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: [get] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: team, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: team }
      subjects: [{ kind: Group, name: shop-team, apiGroup: rbac.authorization.k8s.io }]
