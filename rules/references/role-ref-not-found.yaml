summary: Binding refers to a missing role or ServiceAccount
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  The API server accepts a binding to a missing role, and the application later gets `forbidden`. A RoleBinding can
  refer only to Roles in its own namespace. If the ServiceAccount is missing, anyone who can create it gains the
  permissions.

  The object might be defined outside the checked files. The finding is certain if `seaworthy.yaml` declares the cluster
  complete or the name is one letter from an existing name. It is likely if the files define others of that kind in the
  namespace. Otherwise it appears only with `--show possible`. For a chart, only namespaces with its own pods make a
  finding likely.

  Built-in roles, objects in other directories and those listed under `external:` count as defined.

  In a chart, a name that contains the release's name is an error if the chart does not create it (case `chart`).
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/
peers:
  polaris: [clusterrolebindingPodExecAttach, rolebindingClusterRolePodExecAttach, rolebindingRolePodExecAttach]
  popeye: ["1300"]
  monokle: [LNK001]
target: object
kinds: [rbac.authorization.k8s.io/RoleBinding, rbac.authorization.k8s.io/ClusterRoleBinding]
cases:
  chart: {}
  near-miss: {severity: warning}
  object: {severity: warning}
  subject: {severity: warning}
  cross-namespace: {severity: warning}
examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: reader, namespace: shop}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-raeder}
      #                                                                ^^^^^^^^^^ warning: Role `pod-raeder` does not exist; did you mean `pod-reader`?
      subjects: [{kind: ServiceAccount, name: fronted, namespace: shop}]
      #                                       ^^^^^^^ warning: ServiceAccount `fronted` does not exist; did you mean `frontend`?
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: pod-reader, namespace: shop}
      #                ---------- Role `pod-reader` defined here
      rules: []
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: frontend, namespace: shop}
      #                -------- ServiceAccount `frontend` defined here
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: deployer, namespace: test}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer}
      #                                                                ^^^^^^^^ warning: RoleBinding `deployer` cannot bind Role `deployer` from the other namespace `shop`
      subjects: [{kind: Group, name: developers, apiGroup: rbac.authorization.k8s.io}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: deployer, namespace: shop}
      #                -------- defined in namespace `shop`
      rules: []
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: metrics}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: metrics}
      #                                                                       ^^^^^^^ info: possible: ClusterRole `metrics` is not defined in any checked file
      subjects: [{kind: ServiceAccount, name: scraper, namespace: monitoring}]
      #                                       ^^^^^^^ warning: possible: ServiceAccount `scraper` is not defined in any checked file
    - |
      # The chart has no pods in this namespace, so its other Role there does not suggest that this one is missing.
      # Source: viz/templates/web.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: viz}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      # Source: viz/templates/rbac.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: web, namespace: mesh}
      rules: []
      ---
      # Source: viz/templates/rbac.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: metadata, namespace: mesh}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-metadata}
      #                                                                ^^^^^^^^^^^^^^^^^^ warning: possible: Role `extension-metadata` is not defined in any checked file
    - |
      # A ClusterRole that another application installs.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: discovery}
      rules: []
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: queue-metrics}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: queue-metrics-reader}
      #                                                                       ^^^^^^^^^^^^^^^^^^^^ info: possible: ClusterRole `queue-metrics-reader` is not defined in any checked file
      subjects: [{kind: User, name: jane, apiGroup: rbac.authorization.k8s.io}]
    - |
      # The chart has pods in this namespace, so the finding is likely.
      # Source: viz/templates/web.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: viz}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      # Source: viz/templates/rbac.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: web, namespace: viz}
      rules: []
      ---
      # Source: viz/templates/rbac.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: metadata, namespace: viz}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-metadata}
      #                                                                ^^^^^^^^^^^^^^^^^^ warning: possible: Role `extension-metadata` is not defined in any checked file
    - |
      # An installer binds a role for optional components. The control plane creates its own ServiceAccounts.
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: source-controller, namespace: flux-system}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: adapter, namespace: kube-system}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: controllers}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects:
        - {kind: ServiceAccount, name: source-controller, namespace: flux-system}
        - {kind: ServiceAccount, name: image-controller, namespace: flux-system}
        #                              ^^^^^^^^^^^^^^^^ info: possible: ServiceAccount `image-controller` is not defined in any checked file
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: scaling}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects:
        - {kind: ServiceAccount, name: horizontal-pod-autoscaler, namespace: kube-system}
        #                              ^^^^^^^^^^^^^^^^^^^^^^^^^ info: possible: ServiceAccount `horizontal-pod-autoscaler` is not defined in any checked file
  good:
    - |
      # Built-in objects.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: viewers, namespace: shop}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: default, namespace: shop}, {kind: User, name: jane, apiGroup: rbac.authorization.k8s.io}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: aggregator, namespace: kube-system}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: delegator}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
    - |
      # A ServiceAccount without a namespace, and a placeholder name.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: web}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: web}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: web}
      rules: []
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: web}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: later}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "${ROLE}"}
