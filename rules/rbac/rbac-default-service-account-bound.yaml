summary: Role is bound to the `default` ServiceAccount
severity: info
default: on
since: 0.1.0
docs: |
  Every pod without `serviceAccountName` runs as `default`. A role that is bound to it applies to all such pods in the
  namespace, including debug shells and future workloads. The group `system:serviceaccounts:<namespace>` is even
  broader.

  Create a ServiceAccount for the application, set it in the pod, and bind the role to it.
links:
  - https://kubernetes.io/docs/concepts/security/service-accounts/
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
peers:
  checkov: [CKV_K8S_42]
  kics: [1e749bc9-fde8-471c-af0c-8254efd2dee5]
  kubescape: [C-0189, C-0225, C-0239]
  popeye: ['308']
  cis: ['5.1.5']

target: object
kinds: [rbac.authorization.k8s.io/RoleBinding, rbac.authorization.k8s.io/ClusterRoleBinding]
message: "{kind} `{object}` grants its role to the `default` ServiceAccount"
help: |
  bind a dedicated ServiceAccount and set it as the pod's `serviceAccountName`:
  subjects:
    - kind: ServiceAccount
      name: app
      namespace: shop
mark: name
unless: [managed-access]
assert:
  properties:
    subjects:
      items:
        not:
          required: [kind, name]
          anyOf:
            - properties: { kind: { const: ServiceAccount }, name: { const: default } }
            # The ServiceAccount's user name.
            - properties: { kind: { const: User }, name: { type: string, pattern: '^system:serviceaccount:[^:]+:default$' } }
cases:
  namespace-group:
    message: "{kind} `{object}` grants its role to every pod in a namespace"
    assert:
      properties:
        subjects:
          items:
            not:
              required: [kind, name]
              properties: { kind: { const: Group }, name: { type: string, pattern: '^system:serviceaccounts:.' } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: reader, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
      subjects:
        - kind: ServiceAccount
          name: default
          #     ^^^^^^^ RoleBinding `reader` grants its role to the `default` ServiceAccount
          namespace: shop
        - kind: User
          name: system:serviceaccount:tools:default
          #     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ RoleBinding `reader` grants its role to the `default` ServiceAccount
        - kind: Group
          name: system:serviceaccounts:tools
          #     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ RoleBinding `reader` grants its role to every pod in a namespace
    - |
      # A cluster-wide grant to every pod in a namespace.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: { name: tiller }
          roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
          subjects: [{ kind: ServiceAccount, name: ci, namespace: default }, { kind: ServiceAccount, name: default, namespace: tools }]
          #                                                                                                ^^^^^^^ ClusterRoleBinding `tiller` grants its role to the `default` ServiceAccount
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: { name: readers }
          roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
          subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'system:serviceaccounts:tools' }]
          #                                                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ ClusterRoleBinding `readers` grants its role to every pod in a namespace
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: reader, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
      subjects:
        - { kind: ServiceAccount, name: reader, namespace: default }
        - { kind: User, name: default }
        - { kind: User, name: 'system:serviceaccount:default:reader' }
    - |
      # Kubernetes' own.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: bootstrap, namespace: kube-system, labels: { kubernetes.io/bootstrapping: rbac-defaults } }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
      subjects: [{ kind: ServiceAccount, name: default, namespace: kube-system }]
