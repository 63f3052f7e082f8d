summary: Git server or CI runs in the production cluster
severity: warning
default: on
since: 0.1.0
docs: |
  You need Git and CI to fix production. If they share its control plane, nodes, storage and ingress, one incident takes
  down both. A runaway build also takes CPU from applications.

  Use a separate cluster, separate machines or a hosted service. Otherwise, use dedicated nodes and mirror repositories
  and images outside the cluster.

  The rule applies if the file set also has applications that serve requests in other namespaces. It skips clusters with
  the role `tools` under `clusters:` in the configuration. If you run a single cluster on purpose, disable this rule.
  `gitops-source-in-cluster` and `registry-bootstrap-deadlock` still report real deadlocks.
links:
  - https://sre.google/workbook/managing-load/
  - https://kubernetes.io/docs/concepts/security/multi-tenancy/
help: move it to another cluster, or use dedicated nodes and external mirrors
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: jenkins, namespace: jenkins}
      #                ^^^^^^^ StatefulSet `jenkins` runs CI in the same cluster as Deployment `prod/checkout`
      spec:
        serviceName: jenkins
        selector: {matchLabels: {app: jenkins}}
        template:
          metadata: {labels: {app: jenkins}}
          spec: {containers: [{name: jenkins, image: "docker.io/jenkins/jenkins:2.516.1-jdk21"}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: checkout, namespace: prod}
      #                -------- application defined here
      spec:
        selector: {matchLabels: {app: checkout}}
        template:
          metadata: {labels: {app: checkout}}
          spec: {containers: [{name: checkout, image: "ghcr.io/example/checkout:5.1.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: checkout, namespace: prod}
      spec: {selector: {app: checkout}, ports: [{port: 80}]}
    - |
      # Unrendered releases are checked. Dedicated nodes lower the severity to `info`.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: gitea, namespace: git}
      #                ^^^^^ HelmRelease `gitea` hosts Git in the same cluster as Deployment `prod/web` and 1 more
      spec:
        chart: {spec: {chart: gitea, version: 12.1.0, sourceRef: {kind: HelmRepository, name: gitea}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: drone, namespace: ci}
      #                ^^^^^ info: Deployment `drone` runs CI in the same cluster as Deployment `prod/web` and 1 more
      spec:
        selector: {matchLabels: {app: drone}}
        template:
          metadata: {labels: {app: drone}}
          spec:
            nodeSelector: {pool: tools}
            tolerations: [{key: pool, value: tools, effect: NoSchedule}]
            containers: [{name: drone, image: "drone/drone:2.26.0"}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: prod}
      #                --- application defined here
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1"}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: prod}
      #                --- application defined here
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: prod}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: prod}
      spec: {selector: {app: api}, ports: [{port: 80}]}
  good:
    - |
      # A cluster for tools: nothing else serves requests.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: jenkins, namespace: jenkins}
      spec:
        serviceName: jenkins
        selector: {matchLabels: {app: jenkins}}
        template:
          metadata: {labels: {app: jenkins}}
          spec: {containers: [{name: jenkins, image: "docker.io/jenkins/jenkins:2.516.1-jdk21"}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: agents, namespace: jenkins}
      spec:
        selector: {matchLabels: {app: agents}}
        template:
          metadata: {labels: {app: agents}}
          spec: {containers: [{name: proxy, image: "ghcr.io/example/proxy:1"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: agents, namespace: jenkins}
      spec: {selector: {app: agents}, ports: [{port: 80}]}
    - config: |
        clusters:
          - {name: tools, paths: [.], role: tools}
      text: |
        # The configuration sets the cluster's role.
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: gitea, namespace: git}
        spec:
          selector: {matchLabels: {app: gitea}}
          template:
            metadata: {labels: {app: gitea}}
            spec: {containers: [{name: gitea, image: "docker.gitea.com/gitea:1.24.2"}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: chat, namespace: chat}
        spec:
          selector: {matchLabels: {app: chat}}
          template:
            metadata: {labels: {app: chat}}
            spec: {containers: [{name: chat, image: "ghcr.io/example/chat:1"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: chat, namespace: chat}
        spec: {selector: {app: chat}, ports: [{port: 80}]}
