summary: Role can modify admission webhooks or policies
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Admission webhooks can read and change every object that is written, including Secrets. A subject that can modify
  their configuration can intercept these objects or disable policies.

  If an operator manages its own webhooks, list them in `resourceNames`. The severity is then `info`. The opt-in case
  `impersonate` reports that verb, which has no effect on webhooks.
links:
  - https://kubernetes.io/docs/concepts/security/rbac-good-practices/#control-admission-webhooks
peers:
  trivy: [KSV-0114]
  checkov: [CKV_K8S_155]
  kubescape: [C-0281]
  cis: ['5.1.12']

target: rbac-rule
topic: granted-rights
message: "{kind} `{object}` can modify admission webhooks or policies"
help: |
  list the required configuration by name:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [app]
    verbs: [get, update, patch]
assert:
  if: &webhooks
    required: [apiGroups, resources]
    properties:
      apiGroups: { contains: { enum: [admissionregistration.k8s.io, '*'] } }
      resources: { contains: { type: string, pattern: '^(\*|(mutating|validating)(webhookconfigurations|admissionpolic(ies|ybindings)))$' } }
  then: { properties: { verbs: { not: { contains: { enum: [create, update, patch, delete, deletecollection, '*'] } } } } }
cases:
  named:
    severity: info
    when:
      self: { required: [resourceNames], properties: { resourceNames: { minItems: 1 } } }
    message: "{kind} `{object}` can modify the webhooks that it lists"
  impersonate:
    severity: info
    default: opt-in
    message: "{kind} `{object}` grants `impersonate` on webhooks, which has no effect"
    assert:
      if: *webhooks
      then: { properties: { verbs: { items: { not: { const: impersonate } } } } }

examples:
  bad:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: injector }
      rules:
        - apiGroups: [admissionregistration.k8s.io]
          resources: [mutatingwebhookconfigurations]
          verbs: [get, list, patch]
        # ^^^^^ ClusterRole `injector` can modify admission webhooks or policies
        - apiGroups: [admissionregistration.k8s.io]
          resources: [validatingwebhookconfigurations]
          verbs: [deletecollection]
        # ^^^^^ ClusterRole `injector` can modify admission webhooks or policies
        - apiGroups: [admissionregistration.k8s.io]
          resources: [validatingadmissionpolicies]
          resourceNames: [app]
          verbs: [update]
        # ^^^^^ info: ClusterRole `injector` can modify the webhooks that it lists
        - apiGroups: [admissionregistration.k8s.io]
          resources: [mutatingwebhookconfigurations]
          verbs: [impersonate]
          #       ^^^^^^^^^^^ info: ClusterRole `injector` grants `impersonate` on webhooks, which has no effect
    - |
      # Admission policies have the same effect as webhooks.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: policies }
      rules:
        - { apiGroups: ['*'], resources: [pods, validatingadmissionpolicybindings], resourceNames: [], verbs: [get, delete] }
        #                                                                                              ^^^^^ ClusterRole `policies` can modify admission webhooks or policies
        - { apiGroups: [admissionregistration.k8s.io], resources: [mutatingadmissionpolicies], verbs: ['*'] }
        #                                                                                      ^^^^^ ClusterRole `policies` can modify admission webhooks or policies
        - { apiGroups: [admissionregistration.k8s.io], resources: ['*'], verbs: [get, delete] }
        #                                                                ^^^^^ ClusterRole `policies` can modify admission webhooks or policies
  good:
    - |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: viewer }
      rules:
        - { apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations], verbs: [get, list, watch] }
    - |
      # A policy engine's own kinds, and Kubernetes' own role.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: policies }
      rules:
        - { apiGroups: [kyverno.io, constraints.gatekeeper.sh], resources: ['*'], verbs: ['*'] }
        - { apiGroups: [admissionregistration.k8s.io], resources: [validatingadmissionpolicies/status], verbs: [get] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: { name: 'system:controller:validatingadmissionpolicy-status-controller' }
      rules: [{ apiGroups: [admissionregistration.k8s.io], resources: [validatingadmissionpolicies], verbs: [update, patch] }]
