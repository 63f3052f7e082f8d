summary: Workloads share a ServiceAccount
severity: info
default: opt-in
since: 0.1.0
docs: |
  Workloads that share a ServiceAccount get each other's permissions. For example, the web server can read the backup
  job's Secrets. The audit log also cannot tell them apart.

  Give each workload its own ServiceAccount. The rule applies only if the file set binds the account to a role. It
  reports every workload after the first.
links:
  - https://kubernetes.io/docs/concepts/security/service-accounts/
peers:
  kics: [c1032cf7-3628-44e2-bd53-38c17cf31b6b]

help: |
  give each workload its own ServiceAccount:
  spec:
    serviceAccountName: worker

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            serviceAccountName: shop
            #                   ---- also used here
            containers: [{ name: api, image: 'registry.example/api:1.4.2' }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: worker, namespace: shop }
      spec:
        selector: { matchLabels: { app: worker } }
        template:
          metadata: { labels: { app: worker } }
          spec:
            serviceAccountName: shop
            #                   ^^^^ Deployment `worker` shares ServiceAccount `shop` with Deployment `api`
            containers: [{ name: worker, image: 'registry.example/worker:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: shop, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: shop }
      subjects: [{ kind: ServiceAccount, name: shop, namespace: shop }]
    - |
      # A cluster-wide binding, with the current and the deprecated field name.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent, namespace: tools }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            serviceAccount: tools
            #               ----- also used here
            containers: [{ name: agent, image: 'registry.example/agent:1.4.2' }]
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: sweep, namespace: tools }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                serviceAccountName: tools
                #                   ^^^^^ CronJob `sweep` shares ServiceAccount `tools` with DaemonSet `agent`
                containers: [{ name: sweep, image: 'registry.example/sweep:1.4.2' }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: shell, namespace: tools }
      spec:
        serviceAccountName: tools
        #                   ^^^^^ Pod `shell` shares ServiceAccount `tools` with DaemonSet `agent`
        containers: [{ name: shell, image: 'registry.example/shell:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: tools }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
      subjects: [{ kind: ServiceAccount, name: tools, namespace: tools }]
  good:
    - |
      # An unbound ServiceAccount, and different ServiceAccounts.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            serviceAccountName: shop
            containers: [{ name: api, image: 'registry.example/api:1.4.2' }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: worker, namespace: shop }
      spec:
        selector: { matchLabels: { app: worker } }
        template:
          metadata: { labels: { app: worker } }
          spec:
            serviceAccountName: shop
            containers: [{ name: worker, image: 'registry.example/worker:1.4.2' }]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: shop, namespace: blog }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: shop }
      subjects: [{ kind: ServiceAccount, name: shop, namespace: blog }]
    - |
      # A hook that runs once, and pods that name no account.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate, namespace: shop, annotations: { helm.sh/hook: pre-upgrade } }
      spec:
        template:
          spec:
            restartPolicy: Never
            serviceAccountName: api
            containers: [{ name: migrate, image: 'registry.example/api:1.4.2' }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            serviceAccountName: api
            containers: [{ name: api, image: 'registry.example/api:1.4.2' }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: one, namespace: shop }
      spec: { containers: [{ name: one, image: 'registry.example/one:1.4.2' }] }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: two, namespace: shop }
      spec: { containers: [{ name: two, image: 'registry.example/two:1.4.2' }] }
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: shop, namespace: shop }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
      subjects: [{ kind: ServiceAccount, name: api }, { kind: ServiceAccount, name: default }]
