summary: Pod is not managed by a controller
severity: warning
default: on
since: 0.1.0
docs: |
  A bare Pod is not recreated after a node drain, eviction or node failure. It also has no rollouts, and most of its
  fields cannot change.

  Use a Deployment, StatefulSet, DaemonSet or Job.

  The rule skips chart hooks and tests, static pods, pods with an owner, and run-once pods (`restartPolicy: Never` or
  `OnFailure`).
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/#working-with-pods
  - https://kubernetes.io/docs/concepts/workloads/controllers/
peers:
  kubescape: [C-0073]
  datree: [K8S_INCORRECT_KIND_VALUE_POD]
  popeye: ['208']

target: workload
kinds: [core/Pod]
workloads: long-running
unless: [static-pod]
when:
  self:
    properties:
      metadata: { properties: { ownerReferences: { maxItems: 0 } } }
message: Pod `{name}` has no controller and is not recreated if its node fails
help: |
  use a Deployment:
  kind: Deployment
assert:
  properties:
    kind: { not: { const: Pod } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      #     ^^^ Pod `proxy` has no controller and is not recreated if its node fails
      metadata: { name: proxy, labels: { app: proxy } }
      spec:
        containers:
          - name: proxy
            image: registry.example/proxy:1.4.2
    - |
      # Exported from a cluster's system namespace.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: Pod
          #     ^^^ Pod `tunnel` has no controller and is not recreated if its node fails
          metadata: { name: tunnel, namespace: kube-system, labels: { tier: node }, ownerReferences: [] }
          spec:
            restartPolicy: Always
            initContainers:
              - { name: keys, image: registry.example/keys:1.4.2 }
            containers:
              - { name: tunnel, image: registry.example/tunnel:1.4.2 }
  good:
    - |
      # Run once, by hand or by a chart.
      apiVersion: v1
      kind: Pod
      metadata: { name: debug }
      spec:
        restartPolicy: Never
        containers:
          - name: shell
            image: registry.example/shell:1.4.2
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web-test, annotations: { helm.sh/hook: test } }
      spec:
        containers:
          - name: wget
            image: registry.example/busybox:1.37
    - |
      # A static pod, and a pod that a controller owns.
      apiVersion: v1
      kind: Pod
      metadata:
        name: apiserver
        namespace: kube-system
        labels: { component: kube-scheduler, tier: control-plane }
      spec:
        containers:
          - name: apiserver
            image: registry.example/apiserver:1.34.1
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-0
        ownerReferences: [{ apiVersion: apps/v1, kind: StatefulSet, name: web, uid: 1b4e28ba-2fa1-11d2-883f-0016d3cca427 }]
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
