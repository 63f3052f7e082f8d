summary: RBAC rule grants nothing
severity: warning
default: on
since: 0.1.0
docs: |
  The API server does not validate group and resource names in a role. A wrong rule is accepted, and the application
  later gets `forbidden`. Typical mistakes:

  - The resource is in the wrong group, or is singular (`pod` instead of `pods`).
  - The group includes a version. Use `apiGroups: [apps]`, or `apiGroups: [""]` for the core group.
  - `resourceNames` restricts `create`, although the name is unknown at that point. This is accepted together with
    `patch`, for server-side apply.
  - `resourceNames` contains `*`, which is a literal name there.
  - A Role lists cluster-scoped resources. This has severity `info`, because charts often share rules between Roles and
    ClusterRoles.

  Only built-in API groups are checked. A permission that another rule of the role grants is not reported.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources
  - https://kubernetes.io/docs/reference/kubectl/generated/kubectl_api-resources/

target: rbac-rule
help: |
  use the group and name from `kubectl api-resources`:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch]
cases:
  api-group: {}
  wrong-group: {}
  resource: {}
  subresource: {}
  verb: {}
  cluster-scoped:
    severity: info
    help: |
      use a ClusterRole with a ClusterRoleBinding:
      - apiGroups: [""]
        resources: [nodes]
        verbs: [get, list, watch]
  resource-name:
    help: |
      use a separate rule without `resourceNames`:
      - apiGroups: [coordination.k8s.io]
        resources: [leases]
        verbs: [create]

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: reader }
      rules:
        - apiGroups: [""]
          resources: [secrets]
          resourceNames: [shop-*]
          #               ^^^^^^ `resourceNames` knows no patterns: this is about an object called `shop-*`, and there is none
          verbs: [get]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - apiGroups: [core]
          #           ^^^^ no API group is called `core`, so this grants nothing: the core group is `""`
          resources: [services]
          verbs: [get, list]
        - apiGroups: [apps/v1]
          #           ^^^^^^^ no API group is called `apps/v1`, so this grants nothing: a group has no version, it is `apps`
          resources: [statefulsets]
          verbs: [get, list]
        - apiGroups: [""]
          resources: [pods, deployments, daemonsets]
          #                 ^^^^^^^^^^^ `deployments` and 1 more are not in the core group, so this grants nothing on them: the group is `apps`
          verbs: [get, list]
        - apiGroups: [""]
          resources: [pod, pods/logs]
          #           ^^^ no resource is called `pod`, so this grants nothing on it: it is `pods`
          #                ^^^^^^^^^ `pods` have no `logs`, so this grants nothing on it: it is `pods/log`
          verbs: [get, LIST]
          #            ^^^^ no verb is called `LIST`, so it grants nothing: it is `list`
        - apiGroups: [batch]
          resources: [jobs]
          verbs: [read]
          #       ^^^^ no verb is called `read`, so it grants nothing
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: agent, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [pods, namespaces, nodes/proxy]
          #                             ^^^^^^^^^^^ info: `nodes/proxy` stand in no namespace, so a Role grants nothing on them: a ClusterRole does
          verbs: [get]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: leader-election }
      rules:
        - apiGroups: [coordination.k8s.io]
          resources: [leases]
          resourceNames: [app-leader]
          verbs: [get, create, update]
          #            ^^^^^^ `create` cannot be restricted by `resourceNames`, so it grants nothing
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - { apiGroups: ["", apps, extensions], resources: [pods, deployments, ingresses], verbs: [get, list] }
        - { apiGroups: ["", core], resources: [services, 'pods/*', '*/scale', configmaps/finalizers], verbs: ['*'] }
        - { apiGroups: [""], resources: [users, groups, serviceaccounts], verbs: [impersonate] }
        - { apiGroups: ['*'], resources: [pod], verbs: [sync] }
        - { apiGroups: [example.com], resources: [deployments, widget], verbs: [start] }
        - { apiGroups: [metrics.k8s.io], resources: [pods], verbs: [get] }
        - { apiGroups: [certificates.k8s.io], resources: [signers], verbs: [approve, sign] }
        - { apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: ['example.com/*'], verbs: [approve] }
        - { apiGroups: [cert-manager.io], resources: [signers], resourceNames: ['issuers.cert-manager.io/*'], verbs: [approve] }
        - { apiGroups: [projectcalico.org], resources: [tier.networkpolicies], resourceNames: ['default.*'], verbs: [get] }
        - { apiGroups: [policy], resources: [podsecuritypolicies], verbs: [use] }
        - { nonResourceURLs: [/metrics], verbs: [get, post] }
    - |
      # A leftover next to the correct rule, and a valid use of `resourceNames`.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - { apiGroups: [""], resources: [pods, deployments], verbs: [get] }
        - { apiGroups: [apps], resources: [deployments], verbs: [get] }
        - { apiGroups: [""], resources: [configmaps], resourceNames: [leader], verbs: [get, create, update] }
        - { apiGroups: [""], resources: [configmaps], verbs: [create] }
        - { apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [app], verbs: [create] }
        - { apiGroups: [""], resources: [secrets], resourceNames: [app], verbs: [create, patch] }
