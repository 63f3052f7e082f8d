summary: Ceph monitor quorum is not fault tolerant
severity: error
default: on
since: 0.1.0
docs: |
  Ceph stops all reads and writes without a majority of its monitors. Run three monitors on three nodes.

  - `too-few`: with one or two monitors, any failure stops storage.
  - `same-node`: monitors on one node fail together.
  - `even` (warning): an even count tolerates only as many failures as the odd count below it.
  - `stretched`, `stretched-three`: a stretch cluster needs three or, preferably, five monitors.

  The rule also reads values of the `rook-ceph-cluster` chart and skips external clusters. In a declared single-node
  cluster, the severity is `info`.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#mon-settings
  - https://rook.io/docs/rook/latest/Storage-Configuration/Advanced/ceph-mon-health/

target: object
kinds: [ceph.rook.io/CephCluster, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]

help: |
  run three monitors on three nodes:
  spec:
    mon:
      count: 3
      allowMultiplePerNode: false
cases:
  too-few: {}
  same-node: {}
  even: { severity: warning }
  stretched: {}
  stretched-three: { severity: warning }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dataDirHostPath: /var/lib/rook
        mon:
          count: 1
          #      ^ CephCluster `rook-ceph` has only 1 monitor, so one failure stops all storage
          allowMultiplePerNode: true
          #                     ^^^^ monitors of `rook-ceph` can share a node and fail together
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            mon:
              count: 4
              #      ^ warning: HelmRelease `storage` has 4 monitors, which is only as fault tolerant as 3
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mon:
          count: 4
          #      ^ CephCluster `rook-ceph` has 4 monitors, but a stretch cluster needs 3 or 5
          stretchCluster: { zones: [{ name: a }, { name: b }, { name: c, arbiter: true }] }
        # -------------- stretch mode set here
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dataDirHostPath: /var/lib/rook
        mon: { count: 3, allowMultiplePerNode: false }
    - |
      # An external cluster, and an unrelated chart.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        external: { enable: true }
        mon: { count: 1 }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: other }
      spec: { chart: { spec: { chart: other } }, values: { cephClusterSpec: { mon: { count: 1 } } } }
