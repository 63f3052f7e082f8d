summary: CI runner shares nodes or a namespace with applications
severity: warning
default: on
since: 0.1.0
docs: |
  Builds come in bursts, hold credentials and run unreviewed code. On production nodes they share the CPU, page cache,
  disk and kernel. A build that fills the disk gets applications evicted. In a production namespace, one broad role
  exposes its Secrets to builds.

  Give builds a tainted node pool and a separate namespace with a ResourceQuota. Runners must both select and tolerate
  these nodes. `podAntiAffinity` does not isolate them.

  - `namespace`: an application behind a Service is in the runner's namespace.
  - `nodes`: runners have no dedicated nodes, and the configuration declares the cluster `production` or complete.
  - `taint`: the cluster definition (kops, Cluster API, Karpenter, eksctl, k3s, Talos and others) has tainted build
    nodes that no runner tolerates.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  - https://kubernetes.io/docs/concepts/security/multi-tenancy/#node-isolation
help: |
  run builds in a separate namespace and on dedicated nodes:
  nodeSelector:
    pool: ci
  tolerations:
    - key: pool
      value: ci
      effect: NoSchedule
cases:
  namespace: {}
  nodes: {}
  taint: {}
examples:
  bad:
    - |
      apiVersion: actions.github.com/v1alpha1
      kind: AutoscalingRunnerSet
      metadata: {name: arc, namespace: prod}
      spec:
        githubConfigUrl: https://github.com/example/app
        githubConfigSecret: arc-secret
        template:
          spec:
      #   ^^^^ AutoscalingRunnerSet `arc` shares namespace `prod` with Deployment `api`
            containers: [{name: runner, image: "ghcr.io/actions/actions-runner:2.327.1"}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
        #     --- application defined here
        namespace: prod
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:7.0.1"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: prod}
      spec: {selector: {app: api}, ports: [{port: 80}]}
    - config: |
        clusters:
          - {name: main, paths: [.], complete: true, role: production}
      text: |
        # With only a toleration, builds can run on any node.
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: runner, namespace: ci}
        spec:
          selector: {matchLabels: {app: runner}}
          template:
            metadata: {labels: {app: runner}}
            spec:
          # ^^^^ Deployment `runner` can run builds on the same nodes as applications
              tolerations: [{key: pool, value: ci, effect: NoSchedule}]
              containers: [{name: runner, image: "gitea/act_runner:0.2.12"}]
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
          #     --- application defined here
          namespace: prod
        spec:
          selector: {matchLabels: {app: api}}
          template:
            metadata: {labels: {app: api}}
            spec: {containers: [{name: api, image: "ghcr.io/example/api:7.0.1"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: api, namespace: prod}
        spec: {selector: {app: api}, ports: [{port: 80}]}
    - |
      # The cluster has build nodes that no runner tolerates.
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: {name: builds, labels: {kops.k8s.io/cluster: prod.example.com}}
      spec:
        role: Node
        minSize: 2
        maxSize: 8
        taints: ["pool=ci:NoSchedule"]
        #        -------------------- build nodes defined here
      ---
      apiVersion: actions.github.com/v1alpha1
      kind: AutoscalingRunnerSet
      metadata: {name: arc, namespace: ci}
      spec:
        githubConfigUrl: https://github.com/example/app
        githubConfigSecret: arc-secret
        template:
          spec:
      #   ^^^^ AutoscalingRunnerSet `arc` does not tolerate the build node taint `pool`
            containers: [{name: runner, image: "ghcr.io/actions/actions-runner:2.327.1"}]
  good:
    - |
      # One runner has the nodes for builds, the other deploys.
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: {name: ci}
      spec:
        template:
          metadata: {labels: {pool: ci}}
          spec:
            nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: default}
            requirements: [{key: kubernetes.io/arch, operator: In, values: [amd64]}]
            taints: [{key: pool, value: ci, effect: NoSchedule}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: builder, namespace: ci}
      spec:
        selector: {matchLabels: {app: builder}}
        template:
          metadata: {labels: {app: builder}}
          spec:
            nodeSelector: {pool: ci}
            tolerations: [{key: pool, operator: Exists}]
            containers: [{name: runner, image: "gitea/act_runner:0.2.12"}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: deployer, namespace: ci}
      spec:
        selector: {matchLabels: {app: deployer}}
        template:
          metadata: {labels: {app: deployer}}
          spec: {containers: [{name: runner, image: "gitea/act_runner:0.2.12"}]}
    - |
      apiVersion: actions.github.com/v1alpha1
      kind: AutoscalingRunnerSet
      metadata: {name: arc, namespace: ci}
      spec:
        githubConfigUrl: https://github.com/example/app
        githubConfigSecret: arc-secret
        template:
          spec:
            nodeSelector: {pool: ci}
            tolerations: [{key: pool, value: ci, effect: NoSchedule}]
            containers: [{name: runner, image: "ghcr.io/actions/actions-runner:2.327.1"}]
    - config: |
        clusters:
          - {name: tools, paths: [.], complete: true, role: tools}
      text: |
        # A build cluster: the registry and the runner's cache are not applications.
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: runner, namespace: ci, labels: {app.kubernetes.io/instance: runner}}
        spec:
          selector: {matchLabels: {app: runner}}
          template:
            metadata: {labels: {app: runner}}
            spec: {containers: [{name: runner, image: "gitea/act_runner:0.2.12"}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cache, namespace: ci, labels: {app.kubernetes.io/instance: runner}}
        spec:
          selector: {matchLabels: {app: cache}}
          template:
            metadata: {labels: {app: cache}}
            spec: {containers: [{name: cache, image: "ghcr.io/example/cache:1"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: cache, namespace: ci}
        spec: {selector: {app: cache}, ports: [{port: 80}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: registry, namespace: ci}
        spec:
          selector: {matchLabels: {app: registry}}
          template:
            metadata: {labels: {app: registry}}
            spec: {containers: [{name: registry, image: "registry:3.0.0"}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: registry, namespace: ci}
        spec: {selector: {app: registry}, ports: [{port: 5000}]}
