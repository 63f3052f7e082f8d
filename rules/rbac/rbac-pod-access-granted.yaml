summary: Role grants access to running pods
severity: warning
default: opt-in
since: 0.1.0
docs: |
  These subresources expose a pod's Secrets, volumes, token or network. `*` in the core group includes them all.

  - `pods/exec` runs commands. Over a WebSocket, `get` works as well as `create`.
  - `pods/attach` connects to the running process.
  - `pods/portforward` bypasses NetworkPolicies.
  - `pods/ephemeralcontainers` adds a container.

  Grant them temporarily for debugging. Applications rarely need them. The opt-in case `bound` also reports each binding
  of such a role.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
peers:
  polaris:
    [clusterrolePodExecAttach, rolePodExecAttach, clusterrolebindingPodExecAttach, rolebindingClusterRolePodExecAttach,
     rolebindingRolePodExecAttach]
  trivy: [KSV-0053, KSV-0054]
  checkov: [CKV2_K8S_2]
  kics: [c589f42c-7924-4871-aee2-1cede9bc7cbc, d45330fd-f58d-45fb-a682-6481477a0f84, 38fa11ef-dbcc-4da8-9680-7e1fd855b6fb]
  kubescape: [C-0002, C-0063]
  datree: [CONTAINERS_INCORRECT_RESOURCES_VERBS_VALUE]
  monokle: [KBP108]

target: rbac-rule
topic: granted-rights
message: "{kind} `{object}` can run commands in pods"
help: remove the permission, and grant it only temporarily for debugging
cases:
  exec:
    assert:
      if: &by-web-socket
        required: [apiGroups, verbs]
        properties:
          apiGroups: { contains: { enum: ['', '*'] } }
          verbs: { contains: { enum: [get, create, '*'] } }
      then: { properties: { resources: { items: { not: { enum: [pods/exec, 'pods/*', '*/exec', '*'] } } } } }
  attach:
    message: "{kind} `{object}` can attach to running pods"
    assert:
      if: *by-web-socket
      then: { properties: { resources: { items: { not: { enum: [pods/attach, '*/attach'] } } } } }
  port-forward:
    message: "{kind} `{object}` can forward ports to pods, bypassing NetworkPolicies"
    assert:
      if: *by-web-socket
      then: { properties: { resources: { items: { not: { enum: [pods/portforward, '*/portforward'] } } } } }
  ephemeral-containers:
    message: "{kind} `{object}` can add ephemeral containers to pods"
    assert:
      if:
        required: [apiGroups, verbs]
        properties:
          apiGroups: { contains: { enum: ['', '*'] } }
          verbs: { contains: { enum: [update, patch, '*'] } }
      then: { properties: { resources: { items: { not: { enum: [pods/ephemeralcontainers, '*/ephemeralcontainers'] } } } } }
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
      metadata: { name: support }
      rules:
        - apiGroups: [""]
          resources: [pods, pods/exec, pods/attach, pods/portforward]
          #                 ^^^^^^^^^ ClusterRole `support` can run commands in pods
          #                            ^^^^^^^^^^^ ClusterRole `support` can attach to running pods
          #                                         ^^^^^^^^^^^^^^^^ ClusterRole `support` can forward ports to pods, bypassing NetworkPolicies
          verbs: [get, create]
        - apiGroups: [""]
          resources: [pods/ephemeralcontainers]
          #           ^^^^^^^^^^^^^^^^^^^^^^^^ ClusterRole `support` can add ephemeral containers to pods
          verbs: [patch]
    - |
      # `get` on all resources allows a shell in every pod.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: reader, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: ['*']
          #           ^^^ Role `reader` can run commands in pods
          verbs: [get]
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: guest, namespace: shop }
      rules:
        - apiGroups: [""]
          resources: [pods/exec]
          #           ^^^^^^^^^ Role `guest` can run commands in pods
          #           --------- granted here
          verbs: [create]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: jane, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: guest }
      #                                                                 ^^^^^ info: bound to User `jane`: Role `guest` can run commands in pods
      subjects: [{ kind: User, name: jane, apiGroup: rbac.authorization.k8s.io }]
    - |
      # The role is built in, but the binding is not.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:debugging' }
      rules:
        - apiGroups: [""]
          resources: [pods/exec]
          #           --------- granted here
          verbs: [create]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: support, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'system:debugging' }
      #                                                                        ^^^^^^^^^^^^^^^^^^ info: bound to Group `support`: ClusterRole `system:debugging` can run commands in pods
      subjects: [{ kind: Group, name: support, apiGroup: rbac.authorization.k8s.io }]
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: viewer }
      rules:
        - { apiGroups: [""], resources: [pods, pods/log, pods/status], verbs: [get, list] }
        - { apiGroups: [""], resources: [pods/exec], verbs: [list] }
        - { apiGroups: [metrics.k8s.io], resources: ['pods/*'], verbs: [get] }
        - { apiGroups: [""], resources: ['*'], verbs: [list, watch] }
        - { apiGroups: [apps], resources: ['*'], verbs: ['*'] }
    - |
      # Built-in roles, identified by label and by name, and a built-in binding.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: monitoring, labels: { kubernetes.io/bootstrapping: rbac-defaults } }
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:node-debugger' }
      rules: [{ apiGroups: [""], resources: [pods/exec], verbs: [create] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: 'system:node-debugger' }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'system:node-debugger' }
      subjects: [{ kind: Group, name: 'system:nodes', apiGroup: rbac.authorization.k8s.io }]
