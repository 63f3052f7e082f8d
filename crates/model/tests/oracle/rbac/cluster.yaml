apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ops }
aggregationRule:
  clusterRoleSelectors:
    - matchLabels: { to-ops: "true" }
    - matchExpressions: [{ key: team, operator: In, values: [ops, base] }, { key: "off", operator: DoesNotExist }]
# The aggregation controller replaces these rules.
rules: [{ apiGroups: [""], resources: [secrets], verbs: ["*"] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: read-pods, labels: { to-ops: "true" } }
rules: [{ apiGroups: [""], resources: [pods, pods/log], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: scale, labels: { team: ops } }
rules: [{ apiGroups: [apps], resources: ["*/scale"], verbs: [update] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: exec, labels: { team: ops, "off": "" } }
rules: [{ apiGroups: [""], resources: [pods/exec], verbs: [create] }]
---
# Itself aggregated, and aggregated on.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: base, labels: { team: base } }
aggregationRule: { clusterRoleSelectors: [{ matchLabels: { to-base: "true" } }] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: jobs, labels: { to-base: "true" } }
rules: [{ apiGroups: [batch], resources: [jobs], verbs: [deletecollection] }]
---
# Selects every ClusterRole, itself left out.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: everything }
aggregationRule: { clusterRoleSelectors: [{}] }
---
# Selects nothing.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: nothing }
aggregationRule: { clusterRoleSelectors: [] }
rules: [{ apiGroups: ["*"], resources: ["*"], verbs: ["*"] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: pages }
rules: [{ nonResourceURLs: [/healthz, /healthz/*], verbs: [get] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: deploy, namespace: shop }
rules:
  - { apiGroups: [apps], resources: [deployments], verbs: [get, patch, create] }
  - { apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: [tls] }
---
# Of the same name, in another namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: deploy, namespace: blog }
rules: [{ apiGroups: [""], resources: [pods], verbs: [delete] }]
---
# An account of another namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: deploy, namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: deploy }
subjects: [{ kind: ServiceAccount, name: ci, namespace: blog }, { kind: User, apiGroup: rbac.authorization.k8s.io, name: alice }]
---
# A subject without a namespace is of the binding's own.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: deploy, namespace: blog }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: deploy }
subjects: [{ kind: ServiceAccount, name: ci }]
---
# A ClusterRole in one namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: ops, namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ops }
subjects: [{ kind: Group, apiGroup: rbac.authorization.k8s.io, name: ops }, { kind: Group, apiGroup: rbac.authorization.k8s.io, name: "system:serviceaccounts:shop" }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: audit, namespace: blog }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: everything }
subjects: [{ kind: Group, apiGroup: rbac.authorization.k8s.io, name: auditors }]
---
# In a ClusterRoleBinding, a ServiceAccount without a namespace matches nothing.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: nobody }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: exec }
subjects: [{ kind: ServiceAccount, name: ci }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: jobs }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: base }
subjects: [{ kind: ServiceAccount, name: web, namespace: blog }, { kind: User, apiGroup: rbac.authorization.k8s.io, name: "system:serviceaccount:shop:ci" }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: pages }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pages }
subjects: [{ kind: Group, apiGroup: rbac.authorization.k8s.io, name: "system:unauthenticated" }, { kind: Group, apiGroup: rbac.authorization.k8s.io, name: "system:serviceaccounts" }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: nothing }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nothing }
subjects: [{ kind: User, apiGroup: rbac.authorization.k8s.io, name: alice }]
---
# Binds a missing role.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: gone }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gone }
subjects: [{ kind: User, apiGroup: rbac.authorization.k8s.io, name: bob }]
