summary: Cluster DNS is not highly available
severity: warning
default: on
since: 0.1.0
docs: |
  Almost every connection starts with a DNS lookup, so a CoreDNS outage affects all applications. A single pod is
  interrupted by updates and node drains. Replicas on one node fail together. Without a priority class, they are evicted
  like any other pod when the node is full.

  The rule identifies cluster DNS by the label `k8s-app: kube-dns` or by its name in `kube-system`. It skips CoreDNS
  servers for other zones. For an unrendered CoreDNS chart, it reads `replicaCount` and `priorityClassName` from the
  values.

  If CoreDNS forwards only to a resolver in the same cluster (`upstream`), external names fail until that resolver runs.
  It might need DNS to start.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
  - https://kubernetes.io/docs/tasks/administer-cluster/dns-horizontal-autoscaling/
help: |
  run at least two replicas on different nodes, with a priority class:
  spec:
    replicas: 2
    template:
      spec:
        priorityClassName: system-cluster-critical
        topologySpreadConstraints:
          - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { k8s-app: kube-dns } } }
cases:
  upstream: { help: add a resolver outside the cluster }
  single: {}
  unspread: {}
  priority: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: coredns, namespace: kube-system }
      spec:
        replicas: 1
      #           ^ Deployment `coredns` runs the cluster DNS with a single replica
        selector: { matchLabels: { k8s-app: kube-dns } }
        template:
          metadata: { labels: { k8s-app: kube-dns } }
          spec:
            priorityClassName: system-cluster-critical
            containers: [{ name: coredns, image: "registry.k8s.io/coredns/coredns:v1.12.1" }]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: dns, namespace: kube-system }
      spec:
        replicas: 3
        selector: { matchLabels: { k8s-app: kube-dns } }
        template:
          metadata: { labels: { k8s-app: kube-dns } }
          spec:
      #   ^^^^ Deployment `dns` can run all cluster DNS replicas on one node
      #   ^^^^ Deployment `dns` runs the cluster DNS without a priority class
            containers: [{ name: coredns, image: "registry.k8s.io/coredns/coredns:v1.12.1" }]
    - |
      # The values of the chart.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: coredns, namespace: kube-system }
      spec:
        chart: { spec: { chart: coredns, version: 1.43.3, sourceRef: { kind: HelmRepository, name: coredns } } }
        values:
      # ^^^^^^ HelmRelease `coredns` runs the cluster DNS without a priority class
          replicaCount: 1
          #             ^ HelmRelease `coredns` runs the cluster DNS with a single replica
  good:
    - |
      # Chart values: two replicas with a priority, an autoscaler, a server for external zones, and values defined elsewhere.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: coredns, namespace: kube-system }
      spec:
        chart: { spec: { chart: coredns, version: 1.43.3, sourceRef: { kind: HelmRepository, name: coredns } } }
        values: { replicaCount: 2, priorityClassName: system-cluster-critical }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: scaled, namespace: kube-system }
      spec:
        chart: { spec: { chart: coredns, version: 1.43.3, sourceRef: { kind: HelmRepository, name: coredns } } }
        values: { autoscaler: { enabled: true }, priorityClassName: system-cluster-critical }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: zones, namespace: dns }
      spec:
        chart: { spec: { chart: coredns, version: 1.43.3, sourceRef: { kind: HelmRepository, name: coredns } } }
        values: { isClusterService: false }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: elsewhere, namespace: kube-system }
      spec:
        chart: { spec: { chart: coredns, version: 1.43.3, sourceRef: { kind: HelmRepository, name: coredns } } }
        valuesFrom: [{ kind: ConfigMap, name: coredns }]
        values: { isClusterService: true }
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: coredns, namespace: kube-system }
      spec:
        replicas: 2
        selector: { matchLabels: { k8s-app: kube-dns } }
        template:
          metadata: { labels: { k8s-app: kube-dns } }
          spec:
            priorityClassName: system-cluster-critical
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { k8s-app: kube-dns } } }
            containers: [{ name: coredns, image: "registry.k8s.io/coredns/coredns:v1.12.1" }]
    - |
      # A server for external zones.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: public-zones, namespace: dns }
      spec:
        replicas: 1
        selector: { matchLabels: { app: public-zones } }
        template:
          metadata: { labels: { app: public-zones } }
          spec: { containers: [{ name: coredns, image: "registry.k8s.io/coredns/coredns:v1.12.1" }] }
