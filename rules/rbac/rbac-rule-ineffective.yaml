summary: RBAC rule grants nothing
severity: warning
default: on
since: 0.1.0
concern: function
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

  In custom API groups, only a kind in place of its plural is reported.
  A permission that another rule of the role grants is not reported.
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
          #               ^^^^^^ ClusterRole `reader` lists `shop-*`, but `resourceNames` does not support wildcards
          verbs: [get]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - apiGroups: [core]
          #           ^^^^ ClusterRole `operator` has the invalid API group `core`; did you mean `""`?
          resources: [services]
          verbs: [get, list]
        - apiGroups: [apps/v1]
          #           ^^^^^^^ ClusterRole `operator` has the invalid API group `apps/v1`; did you mean `apps`?
          resources: [statefulsets]
          verbs: [get, list]
        - apiGroups: [""]
          resources: [pods, deployments, daemonsets]
          #                 ^^^^^^^^^^^ `deployments` and 1 more are in API group `apps`, not in the core group
          verbs: [get, list]
        - apiGroups: [""]
          resources: [pod, pods/logs]
          #           ^^^ ClusterRole `operator` lists the unknown resource `pod`; did you mean `pods`?
          #                ^^^^^^^^^ ClusterRole `operator` lists the unknown `pods/logs`; did you mean `pods/log`?
          verbs: [get, LIST]
          #            ^^^^ ClusterRole `operator` lists the unknown verb `LIST`; did you mean `list`?
        - apiGroups: [batch]
          resources: [jobs]
          verbs: [read]
          #       ^^^^ ClusterRole `operator` lists the unknown verb `read`
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: agent, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [pods, namespaces, nodes/proxy]
          #                             ^^^^^^^^^^^ info: Role `agent` cannot grant access to the cluster-scoped `nodes/proxy`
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
          #            ^^^^^^ Role `leader-election` restricts `create` by `resourceNames`, so it grants nothing
    - |
      # `extensions` no longer serves Deployments, so the first rule does not replace the second.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: reader }
      rules:
        - { apiGroups: [extensions], resources: [deployments], verbs: [get] }
        - apiGroups: [apps/v1]
        #             ^^^^^^^ ClusterRole `reader` has the invalid API group `apps/v1`; did you mean `apps`?
          resources: [deployments]
          verbs: [get]
        - apiGroups: [shop.example]
          resources: [Coupon, cart, stock]
          #           ^^^^^^ ClusterRole `reader` lists the kind `Coupon` instead of its resource name
          #                   ^^^^ ClusterRole `reader` lists the kind `cart` instead of its resource name
          verbs: [get]
      ---
      apiVersion: shop.example/v1
      kind: Cart
      metadata: { name: sample }
      #                 ------ an object of that kind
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
