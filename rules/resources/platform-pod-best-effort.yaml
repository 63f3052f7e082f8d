summary: Platform pod has no resource requests or priority
severity: warning
default: on
since: 0.1.0
docs: |
  Pods without requests are killed first when memory runs out, and low-priority pods can be preempted. If that hits the
  network plugin, DNS, ingress controller or storage driver, one leaking application takes down the platform.

  Set requests on these pods. The rule identifies a pod by its first container. It accepts defaults from a LimitRange or
  a PriorityClass with `globalDefault`.

  - `priority`: network plugins, `kube-proxy`, DNS and storage drivers need a priority. Use `system-node-critical` if
    the node depends on the pod, otherwise `system-cluster-critical`.
  - `other-priority` (opt-in): another platform pod has no priority.
  - `high-default`: a high default priority for all pods protects none of them.
  - `reserved`: the API server rejects priorities above 1000000000.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/
  - https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
  - https://kubernetes.io/docs/tasks/administer-cluster/guaranteed-scheduling-critical-addon-pods/

help: |
  set resource requests:
  resources:
    requests:
      cpu: 100m
      memory: 128Mi
topic: resource-missing
silences: [resources-missing, cpu-request-missing, memory-request-missing, cpu-limit-missing, memory-limit-missing]
cases:
  best-effort: {}
  priority:
    severity: info
    help: |
      set a priority class:
      priorityClassName: system-node-critical
  other-priority:
    severity: info
    default: opt-in
    help: |
      set a priority class:
      priorityClassName: system-cluster-critical
  high-default:
    help: set `globalDefault` only on a class with the value 0
  reserved:
    help: use a value of at most 1000000000
  chart-default: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
      spec:
        selector: { matchLabels: { app: ingress } }
        template:
          metadata: { labels: { app: ingress } }
          spec:
          #^^^ info: platform workload `ingress-nginx-controller` has no priority class and can be preempted
            containers:
              - name: controller
              # ^^^^ platform workload `ingress-nginx-controller` has no resource requests and is evicted first
                image: registry.k8s.io/ingress-nginx/controller:v1.13.2
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: network, namespace: network }
      spec:
        selector: { matchLabels: { app: network } }
        template:
          metadata: { labels: { app: network } }
          spec:
          #^^^ info: platform workload `network` has no priority class and can be preempted
            containers:
              - name: network
                image: docker.io/flannel/flannel:v0.27.0
                resources: { requests: { cpu: 100m, memory: 64Mi } }
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: { name: first }
      value: 2000000000
      #      ^^^^^^^^^^ PriorityClass `first` has the value `2000000000`, above the maximum of 1000000000
    - |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: { name: everybody }
      globalDefault: true
      value: 100000000
      #      ^^^^^^^^^ PriorityClass `everybody` gives every pod the high priority `100000000` by default
  good:
    - |
      # The proxy is a sidecar of the main container.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            containers:
              - { name: envoy, image: "docker.io/envoyproxy/envoy:v1.31.0" }
              - { name: shop, image: "registry.example/shop:1.4.2" }
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: network, namespace: network }
      spec:
        selector: { matchLabels: { app: network } }
        template:
          metadata: { labels: { app: network } }
          spec:
            priorityClassName: system-node-critical
            containers:
              - name: network
                image: docker.io/flannel/flannel:v0.27.0
                resources: { requests: { cpu: 100m, memory: 64Mi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
    - |
      # Default requests from the namespace, and a default priority.
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults, namespace: dns }
      spec: { limits: [{ type: Container, defaultRequest: { cpu: 100m, memory: 64Mi } }] }
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: { name: normal }
      globalDefault: true
      value: 1000
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: dns, namespace: dns }
      spec:
        selector: { matchLabels: { app: dns } }
        template:
          metadata: { labels: { app: dns } }
          spec: { containers: [{ name: dns, image: 'registry.k8s.io/coredns/coredns:v1.12.0' }] }
    - |
      # A proxy beside something else, and a shell in the image of a storage operator.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            containers:
              - { name: shop, image: 'registry.example/shop:1.0.0' }
              - { name: proxy, image: 'docker.io/istio/proxyv2:1.27.0' }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: toolbox }
      spec:
        selector: { matchLabels: { app: toolbox } }
        template:
          metadata: { labels: { app: toolbox } }
          spec: { containers: [{ name: toolbox, image: 'rook/ceph:v1.18.0', command: [/bin/bash, -m, -c, sleep infinity] }] }
