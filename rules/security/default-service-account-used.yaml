summary: Pod uses the `default` ServiceAccount
severity: info
default: opt-in
since: 0.1.0
docs: |
  All pods without `serviceAccountName` share the namespace's `default` ServiceAccount. They get the same permissions,
  and the audit log cannot tell them apart.

  Create a dedicated ServiceAccount. Pods with `automountServiceAccountToken: false` have no API credentials and are
  skipped.
links:
  - https://kubernetes.io/docs/concepts/security/service-accounts/
peers:
  kube-linter: [default-service-account]
  kubesec: [ServiceAccountName]
  kics: [591ade62-d6b0-4580-b1ae-209f80ba1cd9, b93e973e-9066-4455-a63b-c1c0e1ec3a48]
  kubescape: [C-0189]
  datree: [ARGO_WORKFLOW_INCORRECT_SERVICE_ACCOUNT_NAME_VALUE_DEFAULT]
  popeye: ['300']
  cis: ['5.1.5']

target: pod
unless: [static-pod]
when:
  self:
    properties: { automountServiceAccountToken: { not: { const: false } } }
message: "{kind} `{name}` uses the `default` ServiceAccount"
help: |
  use a dedicated ServiceAccount, or do not mount the token:
  serviceAccountName: app
assert:
  anyOf:
    - required: [serviceAccountName]
      properties: { serviceAccountName: { not: { enum: [default, ''] } } }
    - required: [serviceAccount]
      properties: { serviceAccount: { not: { enum: [default, ''] } } }
mark: serviceAccountName

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
      #^^^ Pod `web` uses the `default` ServiceAccount
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        serviceAccountName: default
        #                   ^^^^^^^ Pod `web` uses the `default` ServiceAccount
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: WorkflowTemplate
      metadata: { name: import }
      spec:
        entrypoint: main
        serviceAccountName: default
        #                   ^^^^^^^ WorkflowTemplate `import` uses the `default` ServiceAccount
        templates: [{ name: main, container: { image: "registry.example/import:1.4.2" } }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        serviceAccountName: web
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        automountServiceAccountToken: false
        containers:
          - name: app
            image: registry.example/web:1.4.2
