summary: Role can create tokens for any ServiceAccount
severity: warning
default: opt-in
since: 0.1.0
docs: |
  `create` on `serviceaccounts/token` issues long-lived tokens for any ServiceAccount in the role's scope. The subject
  gains their permissions, and no binding shows it.

  List the ServiceAccounts in `resourceNames`. This works with `create` here, because the ServiceAccount already exists.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/#token-request
  - https://kubernetes.io/docs/reference/kubernetes-api/authentication-resources/token-request-v1/
peers:
  kubescape: [C-0282]
  cis: ['5.1.13']

target: rbac-rule
topic: granted-rights
when:
  self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
message: "{kind} `{object}` can create tokens for any ServiceAccount in its scope"
help: |
  list the ServiceAccount:
  - apiGroups: [""]
    resources: [serviceaccounts/token]
    resourceNames: [app]
    verbs: [create]
assert:
  if:
    required: [apiGroups, verbs]
    properties:
      apiGroups: { contains: { enum: ['', '*'] } }
      verbs: { contains: { enum: [create, '*'] } }
  then: { properties: { resources: { items: { not: { enum: [serviceaccounts/token, '*/token', '*'] } } } } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: agent }
      rules:
        - apiGroups: [""]
          resources: [serviceaccounts, serviceaccounts/token]
          #                            ^^^^^^^^^^^^^^^^^^^^^ ClusterRole `agent` can create tokens for any ServiceAccount in its scope
          verbs: [get, create]
    - |
      # A namespaced Role with a wildcard.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: vault, namespace: shop }
      rules:
        - { apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [], verbs: [create] }
        #                                ^^^^^^^^^^^^^^^^^^^^^ Role `vault` can create tokens for any ServiceAccount in its scope
        - { apiGroups: ['*'], resources: ['*/token'], verbs: ['*'] }
        #                                 ^^^^^^^^^ Role `vault` can create tokens for any ServiceAccount in its scope
        - { apiGroups: [""], resources: ['*'], verbs: [get, create] }
        #                                ^^^ Role `vault` can create tokens for any ServiceAccount in its scope
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: agent, namespace: shop }
      rules:
        - { apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [app], verbs: [create] }
        - { apiGroups: [""], resources: [serviceaccounts], verbs: [create] }
    - |
      # Token reviews create no tokens. The other role is built in.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: gateway }
      rules:
        - { apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create] }
        - { apiGroups: [""], resources: [serviceaccounts/token], verbs: [get] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:kube-controller-manager' }
      rules: [{ apiGroups: [""], resources: [serviceaccounts/token], verbs: [create] }]
