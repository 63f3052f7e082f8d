summary: Workload's ServiceAccount can take over the cluster
severity: warning
default: opt-in
since: 0.1.0
docs: |
  If this workload is compromised, so is the cluster. Its token has `cluster-admin` or a permission that leads to it:

  - Reading all Secrets.
  - Creating pods in any namespace, or running commands in them.
  - Granting permissions or impersonating others.
  - Modifying webhooks or accessing the kubelets.
  - Controlling a namespace that contains a more privileged ServiceAccount (case `escalation`).

  The finding shows each binding and rule on the path. Remove the permission, set `automountServiceAccountToken: false`,
  or move the privileged work to a workload that is not exposed.

  The rule uses the roles in the file set and the built-in `cluster-admin`, `admin` and `edit`. It does not report
  access that stays within a namespace.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://kubernetes.io/docs/concepts/security/service-accounts/
needs: [roleRef, subjects]
peers:
  kubescape: [C-0267, C-0272, C-0053]

help: |
  reduce the permissions, or do not mount the token:
  spec:
    automountServiceAccountToken: false
cases:
  cluster-admin: {}
  takeover: {}
  escalation: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: portal, namespace: shop }
      spec:
        selector: { matchLabels: { app: portal } }
        template:
          metadata: { labels: { app: portal } }
          spec:
            serviceAccountName: portal
            #                   ^^^^^^ Deployment `portal` can take over the cluster by using its `cluster-admin` token
            containers: [{ name: portal, image: 'registry.example/portal:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: portal }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      #                                                                        ------------- bound here
      subjects: [{ kind: ServiceAccount, name: portal, namespace: shop }]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: sync, namespace: shop }
      spec:
        serviceAccountName: sync
        #                   ^^^^ Pod `sync` can take over the cluster by reading every Secret
        containers: [{ name: sync, image: 'registry.example/sync:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: sync }
      rules:
        - apiGroups: [""]
          resources: [secrets]
        # --------- granted here
          verbs: [get, list]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: sync }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: sync }
      #                                                                        ---- bound here
      subjects: [{ kind: ServiceAccount, name: sync, namespace: shop }]
    - |
      # Creating pods in `ci` gives access to `runner`. Running commands in the `web` pods gives their permissions.
      apiVersion: v1
      kind: Pod
      metadata: { name: portal, namespace: web }
      spec:
        serviceAccountName: portal
        #                   ^^^^^^ Pod `portal` can take over the cluster by creating pods as `ci/runner`
        containers: [{ name: portal, image: 'registry.example/portal:1.4.2' }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: support, namespace: desk }
      spec:
        serviceAccountName: support
        #                   ^^^^^^^ Pod `support` can take over the cluster by running commands as `web/portal`
        containers: [{ name: support, image: 'registry.example/support:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: enter, namespace: web }
      rules:
        - { apiGroups: [""], resources: ["*/exec"], verbs: [create] }
        #                    --------- granted here
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: support, namespace: web }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: enter }
      #                                                                 ----- bound here
      subjects: [{ kind: ServiceAccount, name: support, namespace: desk }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: portal, namespace: ci }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
      #                                                                        ---- bound here
      #                                                                        ---- ServiceAccount `portal` bound here
      subjects: [{ kind: Group, apiGroup: rbac.authorization.k8s.io, name: 'system:serviceaccounts:web' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: runner }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      #                                                                        ------------- ServiceAccount `runner` bound here
      subjects: [{ kind: ServiceAccount, name: runner, namespace: ci }]
  good:
    - |
      # In one namespace, without a token, for another account.
      apiVersion: v1
      kind: Pod
      metadata: { name: sync, namespace: shop }
      spec:
        serviceAccountName: sync
        containers: [{ name: sync, image: 'registry.example/sync:1.4.2' }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: mute, namespace: shop }
      spec:
        serviceAccountName: other
        automountServiceAccountToken: false
        containers: [{ name: mute, image: 'registry.example/mute:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: sync }
      rules: [{ apiGroups: [""], resources: [secrets], verbs: [get, list] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: sync, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: sync }
      subjects: [{ kind: ServiceAccount, name: sync, namespace: shop }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: other }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: sync }
      subjects: [{ kind: ServiceAccount, name: other, namespace: shop }, { kind: ServiceAccount, name: sync, namespace: blog }]
    - |
      # The ServiceAccount disables token mounting. The administered namespace has no ServiceAccount with greater privileges.
      apiVersion: v1
      kind: ServiceAccount
      metadata: { name: rook, namespace: storage }
      automountServiceAccountToken: false
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: rook, namespace: storage }
      spec:
        serviceAccountName: rook
        containers: [{ name: rook, image: 'registry.example/rook:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: rook }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects: [{ kind: ServiceAccount, name: rook, namespace: storage }]
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: deploy, namespace: shop }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                serviceAccountName: deploy
                containers: [{ name: deploy, image: 'registry.example/deploy:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: deploy, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin }
      subjects: [{ kind: ServiceAccount, name: deploy, namespace: shop }]
