summary: Role can approve certificate signing requests
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Approving certificate signing requests can create credentials for any user or node. It requires `update` on
  `certificatesigningrequests/approval` and `approve` on the signer. The rule reports each of these permissions.

  Kubelet certificate approvers and service meshes need them.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/#csrs-and-certificate-issuing
peers:
  checkov: [CKV_K8S_156]
  kubescape: [C-0280]
  cis: ['5.1.11']

target: rbac-rule
topic: granted-rights
kinds: [rbac.authorization.k8s.io/ClusterRole]
message: ClusterRole `{object}` can approve certificate signing requests
help: remove the permission, or limit it to one signer with `resourceNames`
cases:
  approval:
    assert:
      if:
        required: [apiGroups, verbs]
        properties:
          apiGroups: { contains: { enum: [certificates.k8s.io, '*'] } }
          verbs: { contains: { enum: [update, patch, '*'] } }
      then:
        properties: { resources: { items: { not: { enum: [certificatesigningrequests/approval, '*/approval', '*'] } } } }
  signer:
    when:
      self: { not: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } } }
    message: ClusterRole `{object}` can approve or sign for any signer
    assert:
      if:
        required: [apiGroups, verbs]
        properties:
          apiGroups: { contains: { enum: [certificates.k8s.io, '*'] } }
          verbs: { contains: { enum: [approve, '*'] } }
      then: { properties: { resources: { items: { not: { const: signers } } } } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: approver }
      rules:
        - apiGroups: [certificates.k8s.io]
          resources: [certificatesigningrequests/approval]
          #           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ ClusterRole `approver` can approve certificate signing requests
          verbs: [update]
        - apiGroups: [certificates.k8s.io]
          resources: [signers]
          #           ^^^^^^^ ClusterRole `approver` can approve or sign for any signer
          verbs: [approve]
    - |
      # A wildcard, and an empty list of signers, which means all signers.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: mesh }
      rules:
        - { apiGroups: ['*'], resources: ['*/approval'], verbs: [patch] }
        #                                 ^^^^^^^^^^^^ ClusterRole `mesh` can approve certificate signing requests
        - { apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [], verbs: ['*'] }
        #                                                 ^^^^^^^ ClusterRole `mesh` can approve or sign for any signer
    - |
      # All resources of the group.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: issuer }
      rules:
        - { apiGroups: [certificates.k8s.io], resources: ['*'], verbs: ['*'] }
        #                                                 ^^^ ClusterRole `issuer` can approve certificate signing requests
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: requester }
      rules:
        - { apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [create, get, watch] }
        - { apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [example.com/app], verbs: [approve] }
    - |
      # cert-manager's own requests, and the built-in approver.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'cert-manager-controller-approve:cert-manager-io' }
      rules:
        - { apiGroups: [cert-manager.io], resources: [signers], verbs: [approve] }
        - { apiGroups: [cert-manager.io], resources: [certificaterequests/approval], verbs: [update] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:controller:certificate-controller' }
      rules:
        - { apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/approval], verbs: [update] }
