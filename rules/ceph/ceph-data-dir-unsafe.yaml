summary: Ceph data directory is missing, temporary or shared
severity: error
default: on
since: 0.1.0
docs: |
  Ceph stores the monitors' cluster map and the daemons' keys in `dataDirHostPath` on each node. Use `/var/lib/rook`,
  and a different directory for each additional cluster.

  - `unset`: monitors without claims lose their data when they restart.
  - `temporary`: the directory is emptied when the node boots.
  - `forbidden`: Rook mounts another volume over the directory.
  - `shared`: two clusters overwrite each other's data.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#cluster-settings

help: |
  use a persistent directory:
  spec:
    dataDirHostPath: /var/lib/rook
cases:
  unset: {}
  temporary: {}
  forbidden: {}
  shared: { help: "give each cluster its own `dataDirHostPath`" }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dataDirHostPath: /var/../tmp/rook
        #                ^^^^^^^^^^^^^^^^ Ceph data directory `/tmp/rook` is emptied when the node boots
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: second, namespace: second }
      spec:
      #^^^ monitors of `second` lose their data on restart without `dataDirHostPath`
        mon: { count: 3 }
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dataDirHostPath: /var/lib/rook
        #                ------------- also used by `rook-ceph`
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: second, namespace: second }
      spec:
        dataDirHostPath: /var/lib/rook/
        #                ^^^^^^^^^^^^^^ CephCluster `second` shares the data directory `/var/lib/rook` with another cluster
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: third, namespace: third }
      spec:
        dataDirHostPath: /etc/ceph
        #                ^^^^^^^^^ Ceph data directory `/etc/ceph` conflicts with one of Rook's own mounts
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        dataDirHostPath: /var/lib/rook
        mon: { count: 3 }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: second, namespace: second }
      spec: { dataDirHostPath: /var/lib/rook-second }
    - |
      # Monitors with claims, a chart default, an external cluster, and an unknown path.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mon: { count: 3, volumeClaimTemplate: { spec: { resources: { requests: { storage: 10Gi } } } } }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec: { mon: { count: 3 } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: external, namespace: external }
      spec: { external: { enable: true } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: later, namespace: later }
      spec: { dataDirHostPath: '<directory>' }
