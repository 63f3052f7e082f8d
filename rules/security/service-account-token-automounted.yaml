summary: Pod mounts a ServiceAccount token that it might not need
severity: info
default: opt-in
since: 0.1.0
docs: |
  Every pod mounts a ServiceAccount token by default. Most applications never call the API server, so the token is
  useful only to an attacker.

  Set `automountServiceAccountToken: false` in the pod or its ServiceAccount. If the file set binds the account to a
  role, the rule assumes that the pod needs the token.

  - `bound` (opt-in): also reports pods with a bound ServiceAccount.
  - `service-account` (opt-in): reports `default` ServiceAccounts that do not disable mounting, and others that enable
    it.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#opt-out-of-api-credential-automounting
peers:
  polaris: [automountServiceAccountToken]
  kubesec: [AutomountServiceAccountToken]
  trivy: [KSV-0036]
  checkov: [CKV_K8S_38, CKV_K8S_41]
  kics: [48471392-d4d0-47c0-b135-cdec95eb3eef]
  kubescape: [C-0034, C-0189, C-0190, C-0225, C-0261]
  datree: [SRVACC_INCORRECT_AUTOMOUNTSERVICEACCOUNTTOKEN_VALUE, CIS_INVALID_VALUE_AUTOMOUNTSERVICEACCOUNTTOKEN]
  popeye: ['301', '303']
  monokle: [KBP106]
  nsa: ['1.11']
  cis: ['5.1.5', '5.1.6']

help: |
  disable the token mount:
  spec:
    automountServiceAccountToken: false
cases:
  pod: {}
  bound: { default: opt-in }
  service-account: { default: opt-in }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec:
      #^^^ Pod `web` mounts the token of `default`, which has no known role
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      apiVersion: v1
      kind: ServiceAccount
      metadata: { name: web, namespace: shop }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec:
        serviceAccountName: web
        #                   ^^^ Pod `web` mounts the token of `web`, which has no known role
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      apiVersion: v1
      kind: ServiceAccount
      metadata: { name: default, namespace: shop }
      #                 ^^^^^^^ ServiceAccount `default` mounts its token in pods by default
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: { name: builder, namespace: shop }
      #                 ^^^^^^^ ServiceAccount `builder` mounts its token in pods by default
      automountServiceAccountToken: true
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: operator, namespace: shop }
      spec:
        serviceAccountName: operator
        #                   ^^^^^^^^ Pod `operator` mounts the token of `operator`, which is bound to a role
        containers:
          - name: operator
            image: registry.example/operator:1.4.2
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: operator, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator }
      subjects: [{ kind: ServiceAccount, name: operator, namespace: shop }]
  good:
    - |
      # Either the pod or the ServiceAccount disables the mount.
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: shop }
      spec:
        automountServiceAccountToken: false
        containers:
          - name: app
            image: registry.example/web:1.4.2
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: { name: api, namespace: shop }
      automountServiceAccountToken: false
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: api, namespace: shop }
      spec:
        serviceAccountName: api
        containers:
          - name: app
            image: registry.example/api:1.4.2
    - |
      # One pod projects a token for another service. The other uses a `default` ServiceAccount that disables the mount.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: app
                image: registry.example/web:1.4.2
                volumeMounts: [{ name: vault, mountPath: /run/vault }]
            volumes:
              - name: vault
                projected: { sources: [{ serviceAccountToken: { audience: vault, path: token } }] }
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: { name: default, namespace: jobs }
      automountServiceAccountToken: false
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: report, namespace: jobs }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: report, image: 'registry.example/report:1.4.2' }]
