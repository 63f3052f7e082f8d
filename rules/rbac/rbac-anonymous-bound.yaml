summary: Role is granted to unauthenticated or to all users
severity: error
default: on
since: 0.1.0
docs: |
  `system:anonymous` and `system:unauthenticated` include anyone who can reach the API server. `system:authenticated`
  includes every user and ServiceAccount, and on some clouds every customer of that cloud. Bind specific subjects
  instead.

  For `system:authenticated`, access to Secrets or nodes and write access to workloads are errors. Other read access has
  severity `info`, and the rest is a warning. Roles that only read named objects, such as the Sealed Secrets
  certificate, are not reported.

  The opt-in case `built-in` reports Kubernetes' discovery roles, kubeadm's bindings and `kube-public`. Anonymous users
  cannot use these if `--anonymous-auth` is off or limited to health checks.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/#discovery-roles
needs: [roleRef, subjects]
peers:
  kubesec: [BindingsToSystemAnonymous]
  trivy: [KSV-0122, KSV-01011]
  kubescape: [C-0262, C-0265]

help: |
  bind specific subjects:
  subjects:
    - kind: Group
      apiGroup: rbac.authorization.k8s.io
      name: platform-team
cases:
  anonymous: {}
  authenticated: { severity: warning }
  authenticated-powerful: {}
  authenticated-read-only: { severity: info }
  built-in:
    severity: info
    default: opt-in
    help: limit `anonymous.conditions` in the AuthenticationConfiguration to `/livez`, `/readyz` and `/healthz`

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: open }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
      #                                                                        ---- role granted here
      subjects:
        - { kind: User, name: system:anonymous, apiGroup: rbac.authorization.k8s.io }
        #                     ^^^^^^^^^^^^^^^^ ClusterRoleBinding `open` grants a role to unauthenticated users
        - { kind: Group, name: system:authenticated, apiGroup: rbac.authorization.k8s.io }
        #                      ^^^^^^^^^^^^^^^^^^^^ warning: ClusterRoleBinding `open` grants a role to every user and pod
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: secret-reader }
      rules: [{ apiGroups: [""], resources: [secrets], verbs: [get] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: secret-reader }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: secret-reader }
      #                                                                        ------------- role granted here
      subjects: [{ kind: Group, name: system:serviceaccounts }]
      #                               ^^^^^^^^^^^^^^^^^^^^^^ ClusterRoleBinding `secret-reader` grants a powerful role to every pod
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: class-reader }
      rules: [{ apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: class-reader }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: class-reader }
      #                                                                        ------------ role granted here
      subjects: [{ kind: Group, name: system:authenticated }]
      #                               ^^^^^^^^^^^^^^^^^^^^ info: ClusterRoleBinding `class-reader` grants a role to every user and pod
    - |
      # Built-in bindings of Kubernetes and kubeadm.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: info }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'system:public-info-viewer' }
      subjects: [{ kind: Group, name: 'system:unauthenticated' }]
      #                               ^^^^^^^^^^^^^^^^^^^^^^^^ info: ClusterRoleBinding `info` allows anonymous reads
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: 'kubeadm:bootstrap-signer-clusterinfo', namespace: kube-public }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: 'kubeadm:bootstrap-signer-clusterinfo' }
      subjects: [{ kind: User, name: 'system:anonymous' }]
      #                              ^^^^^^^^^^^^^^^^^^ info: RoleBinding `kubeadm:bootstrap-signer-clusterinfo` allows anonymous reads
  good:
    - |
      # A certificate that is public on purpose.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: service-proxier, namespace: kube-system }
      rules: [{ apiGroups: [""], resources: [services/proxy], resourceNames: ['http:sealed-secrets:'], verbs: [create, get] }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: service-proxier, namespace: kube-system }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: service-proxier }
      subjects: [{ kind: Group, name: system:authenticated }]
    - |
      # Kubernetes' own.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: 'system:discovery' }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'system:discovery' }
      subjects: [{ kind: Group, name: 'system:authenticated' }]
