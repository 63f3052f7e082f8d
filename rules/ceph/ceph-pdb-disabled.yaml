summary: Ceph has no disruption budgets
severity: warning
default: on
since: 0.1.0
docs: |
  A node upgrade drains nodes as fast as it can. Without Rook's disruption budgets, it drains the next storage node
  while Ceph is still recovering. With two hosts down, data is unavailable.

  Enable `managePodBudgets`. It is off by default, but on in Rook's chart. Your own PodDisruptionBudget for
  `rook-ceph-osd` also satisfies the rule. In a declared single-node cluster, the severity is `info` (case `only-node`).
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#cluster-settings
  - https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md

help: |
  enable Rook's disruption budgets:
  spec:
    disruptionManagement:
      managePodBudgets: true
cases:
  drained: {}
  only-node: { severity: info }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        disruptionManagement: { managePodBudgets: false }
        #                                         ^^^^^ Ceph cluster `rook-ceph` has no disruption budgets to pace node drains
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
      #^^^ Ceph cluster `rook-ceph` has no disruption budgets to pace node drains
        mon: { count: 3 }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec: { disruptionManagement: { managePodBudgets: false } }
          #                                                            ^^^^^ Ceph cluster `storage` has no disruption budgets to pace node drains
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        disruptionManagement: { managePodBudgets: true, osdMaintenanceTimeout: 30 }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec: { mon: { count: 3 } }
    - |
      # Custom budgets.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mon: { count: 3 }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: disks, namespace: rook-ceph }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: rook-ceph-osd } } }
