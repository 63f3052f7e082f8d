summary: Role uses a wildcard
severity: warning
default: opt-in
since: 0.1.0
docs: |
  `*` also grants every resource, verb and subresource that is added later, without any review.

  List the required verbs and resources. If an operator needs `*` on its own API group, add the group to the
  `own-groups` parameter. Built-in roles are skipped. The cases for wildcards in `apiGroups` and `nonResourceURLs` are
  opt-in.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/
peers:
  kube-linter: [wildcard-in-rules]
  trivy: [KSV-0045, KSV-0046, KSV-0112]
  checkov: [CKV_K8S_49]
  kics: [6b896afb-ca07-467a-b256-1a0077a1c08e]
  kubescape: [C-0187]
  datree: [CIS_INVALID_WILDCARD_ROLE]
  cis: ['5.1.3']

target: rbac-rule
topic: granted-rights
message: '{kind} `{object}` grants `{value}`'
help: |
  list only the required permissions:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch]
params:
  own-groups: []
cases:
  verbs:
    message: "{kind} `{object}` grants all current and future verbs"
    assert:
      if:
        required: [apiGroups]
        properties: { apiGroups: { contains: { not: { enum: { param: own-groups } } } } }
      then: { properties: { verbs: { items: { not: { const: '*' } } } } }
  resources:
    message: "{kind} `{object}` grants all current and future resources matching `{value}`"
    assert:
      if:
        required: [apiGroups]
        properties: { apiGroups: { contains: { not: { enum: { param: own-groups } } } } }
      then: { properties: { resources: { items: { not: { type: string, pattern: '^\*(/.*)?$' } } } } }
  api-groups:
    default: opt-in
    message: "{kind} `{object}` grants access in all current and future API groups"
    assert: { properties: { apiGroups: { items: { not: { const: '*' } } } } }
  non-resource-urls:
    default: opt-in
    message: "{kind} `{object}` grants access to all non-resource URLs"
    assert: { properties: { nonResourceURLs: { items: { not: { const: '*' } } } } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - apiGroups: [apps]
          resources: [deployments]
          verbs: ['*']
          #       ^^^ ClusterRole `operator` grants all current and future verbs
        - apiGroups: [batch]
          resources: ['*', '*/status']
          #           ^^^ ClusterRole `operator` grants all current and future resources matching `*`
          #                ^^^^^^^^^^ ClusterRole `operator` grants all current and future resources matching `*/status`
          verbs: [get]
        - apiGroups: ['*']
          #           ^^^ ClusterRole `operator` grants access in all current and future API groups
          resources: [pods]
          verbs: [get]
        - apiGroups: ['*']
          #           ^^^ ClusterRole `operator` grants access in all current and future API groups
          resources: ['*']
          #           ^^^ ClusterRole `operator` grants all current and future resources matching `*`
          verbs: ['*']
          #       ^^^ ClusterRole `operator` grants all current and future verbs
        - nonResourceURLs: ['*']
          #                 ^^^ ClusterRole `operator` grants access to all non-resource URLs
          verbs: [get]
    - params: { own-groups: [shop.example.com] }
      text: |
        # `own-groups` does not cover the other groups in the same rule.
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: { name: operator, namespace: shop }
        rules:
          - { apiGroups: [shop.example.com], resources: ['*'], verbs: ['*'] }
          - { apiGroups: [shop.example.com, apps], resources: ['*/scale'], verbs: ['*'] }
          #                                                    ^^^^^^^^^ Role `operator` grants all current and future resources matching `*/scale`
          #                                                                        ^^^ Role `operator` grants all current and future verbs
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: operator }
      rules:
        - { apiGroups: [apps], resources: [deployments, deployments/status], verbs: [get, list, watch] }
        - { nonResourceURLs: [/metrics, '/healthz/*'], verbs: [get] }
    - |
      # Kubernetes' own.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:controller:namespace-controller' }
      rules: [{ apiGroups: ['*'], resources: ['*'], verbs: [delete, get, list] }]
