summary: Role grants all verbs on all resources
severity: warning
default: on
since: 0.1.0
docs: |
  A role with every verb on every resource is equivalent to `cluster-admin`. Its subjects can read all Secrets, run pods
  on any node and change all permissions. Audits that search for `cluster-admin` miss it.

  List the required groups, resources and verbs. If a deployment tool really needs everything, bind `cluster-admin` so
  that the access is visible.

  A namespaced Role has severity `info`. If the file set binds the role, `rbac-cluster-admin-bound` reports the binding
  instead.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles
needs: [verbs]
peers:
  polaris: [clusterrolebindingClusterAdmin, rolebindingClusterAdminClusterRole, rolebindingClusterAdminRole]
  trivy: [KSV-0044]
  kubescape: [C-0035, C-0187]

topic: granted-rights
help: |
  list only the required permissions:
  rules:
    - apiGroups: [apps]
      resources: [deployments]
      verbs: [get, list, watch, patch]
cases:
  namespace: { severity: info }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: deployer }
      rules:
        - apiGroups: [""]
          resources: [pods]
          verbs: [get]
        - apiGroups: ['*']
        # ^^^^^^^^^ ClusterRole `deployer` grants everything in the cluster, like `cluster-admin`
          resources: ['*']
          verbs: ['*']
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: team, namespace: shop }
      rules:
        - apiGroups: ['*']
        # ^^^^^^^^^ info: Role `team` grants everything in its namespace
          resources: ['*']
          verbs: [get, list, watch, create, update, patch, delete]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: viewer }
      rules:
        - { apiGroups: ['*'], resources: ['*'], verbs: [get, list, watch] }
        - { apiGroups: [example.com], resources: ['*'], verbs: ['*'] }
    - |
      # Kubernetes' own.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: cluster-admin, labels: { kubernetes.io/bootstrapping: rbac-defaults } }
      rules:
        - { apiGroups: ['*'], resources: ['*'], verbs: ['*'] }
        - { nonResourceURLs: ['*'], verbs: ['*'] }
    - |
      # The binding is reported instead.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: deployer }
      rules:
        - { apiGroups: ['*'], resources: ['*'], verbs: ['*'] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: deployer }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: deployer }
      subjects: [{ kind: ServiceAccount, name: deployer, namespace: ci }]
