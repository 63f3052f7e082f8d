summary: Critical node daemon can be evicted or misses nodes
severity: warning
default: on
since: 0.1.0
docs: |
  Every node needs its network plugin, kube-proxy, CSI drivers and DNS cache. Without a priority class, these daemons
  can be preempted, or evicted under memory pressure. Pods then have no network or volumes.

  A daemon that does not tolerate every `NoSchedule` taint is missing from tainted nodes. An update that replaces most
  of its pods at the same time causes an outage.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/guaranteed-scheduling-critical-addon-pods/
needs: [apps/DaemonSet]
help: |
  keep the daemon running on every node:
  spec:
    template:
      spec:
        priorityClassName: system-node-critical
        tolerations:
          - { operator: Exists }
cases:
  priority: {}
  toleration: {}
  update: { severity: info, help: "set `maxUnavailable` to 1, or to at most 10%" }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: kube-flannel-ds, namespace: kube-flannel }
      spec:
        selector: { matchLabels: { app: flannel } }
        template:
          metadata: { labels: { app: flannel } }
          spec:
      #   ^^^^ DaemonSet `kube-flannel-ds` provides networking but does not tolerate all taints
      #   ^^^^ DaemonSet `kube-flannel-ds` provides networking but has no priority class
            containers: [{ name: kube-flannel, image: "ghcr.io/flannel-io/flannel:v0.27.2" }]
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: kube-proxy, namespace: kube-system }
      spec:
        selector: { matchLabels: { k8s-app: kube-proxy } }
        updateStrategy:
          rollingUpdate:
            maxUnavailable: 100%
      #                     ^^^^ info: DaemonSet `kube-proxy` interrupts Service routing on 100% of nodes during updates
        template:
          metadata: { labels: { k8s-app: kube-proxy } }
          spec:
            priorityClassName: system-node-critical
            tolerations: [{ operator: Exists }]
            containers: [{ name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.2" }]
    - |
      # The cluster defines tainted nodes that the network plugin does not tolerate.
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: { name: gpu }
      spec:
        template:
          spec:
            nodeClassRef: { group: karpenter.k8s.aws, kind: EC2NodeClass, name: default }
            requirements: [{ key: kubernetes.io/arch, operator: In, values: [amd64] }]
            taints:
              - key: gpu
      #         --- taint set here
                effect: NoSchedule
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: kube-flannel-ds, namespace: kube-flannel }
      spec:
        selector: { matchLabels: { app: flannel } }
        template:
          metadata: { labels: { app: flannel } }
          spec:
        # ^^^^ DaemonSet `kube-flannel-ds` provides networking but does not tolerate all taints
            priorityClassName: system-node-critical
            tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
            containers: [{ name: kube-flannel, image: "ghcr.io/flannel-io/flannel:v0.27.2" }]
  good:
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: kube-flannel-ds, namespace: kube-flannel }
      spec:
        selector: { matchLabels: { app: flannel } }
        template:
          metadata: { labels: { app: flannel } }
          spec:
            priorityClassName: system-node-critical
            tolerations: [{ operator: Exists, effect: NoSchedule }]
            containers: [{ name: kube-flannel, image: "ghcr.io/flannel-io/flannel:v0.27.2" }]
    - |
      # A daemon of an application.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: cache }
      spec:
        selector: { matchLabels: { app: cache } }
        template:
          metadata: { labels: { app: cache } }
          spec: { containers: [{ name: cache, image: "registry.example/cache:1.2.0" }] }
