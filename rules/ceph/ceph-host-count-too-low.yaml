summary: Ceph pool needs more hosts than are available
severity: error
default: on
since: 0.1.0
docs: |
  Rook and Ceph accept a pool with more replicas or chunks than there are storage hosts. The data is then never fully
  redundant. Writes hang when too few replicas remain, sometimes only after the first host fails.

  Add hosts or use fewer replicas. A pool that needs every host cannot recover from losing one (case `no-spare`). This
  is a warning for erasure coding and `info` for replication.

  The rule counts the nodes listed in the CephCluster, or claims that are spread across hosts. With `useAllNodes` (the
  chart's default), it uses the cluster's `nodes` from the configuration. For zone-level pools it uses `zones`. If the
  number is unknown, it reports nothing.
links:
  - https://rook.io/docs/rook/latest/CRDs/Block-Storage/ceph-block-pool-crd/
  - https://rook.io/docs/rook/latest/CRDs/Block-Storage/ceph-block-pool-crd/#erasure-coded

help: add storage hosts, or use fewer replicas
cases:
  too-few: {}
  no-spare: {}

examples:
  bad:
    - config: |
        clusters:
          - {name: edge, paths: [.], nodes: 2, zones: 2}
      text: |
        # The configuration declares the number.
        apiVersion: ceph.rook.io/v1
        kind: CephCluster
        metadata: { name: rook-ceph, namespace: rook-ceph }
        spec: { storage: { useAllNodes: true, deviceFilter: "^nvme" } }
        #       ------- disks defined here
        ---
        apiVersion: ceph.rook.io/v1
        kind: CephBlockPool
        metadata: { name: near, namespace: rook-ceph }
        spec: { failureDomain: host, replicated: { size: 3 } }
        #                                                ^ pool `near` needs 3 hosts, but the cluster has disks in only 2
        ---
        apiVersion: ceph.rook.io/v1
        kind: CephBlockPool
        metadata: { name: far, namespace: rook-ceph }
        spec: { failureDomain: zone, replicated: { size: 3 } }
        #                                                ^ pool `far` needs 3 zones, but the cluster has disks in only 2
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          useAllNodes: false
          nodes: [{ name: a }, { name: b }]
        # ----- disks defined here
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: replicapool, namespace: rook-ceph }
      spec: { failureDomain: host, replicated: { size: 3 } }
      #                                                ^ pool `replicapool` needs 3 hosts, but the cluster has disks in only 2
    - |
      # Disks from claims, one per host.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          storageClassDeviceSets:
        # ---------------------- disks defined here
            - name: disks
              count: 6
              placement:
                topologySpreadConstraints: [{ maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule }]
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: s3, namespace: rook-ceph }
      spec:
        metadataPool: { replicated: { size: 6 } }
        #                                   ^ info: pool `s3` needs all 6 hosts, so it cannot recover from losing one
        dataPool: { erasureCoded: { dataChunks: 4, codingChunks: 2 } }
        #                                       ^ warning: pool `s3` needs all 6 hosts, so it cannot recover from losing one
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage: { useAllNodes: false, nodes: [{ name: a }, { name: b }, { name: c }, { name: d }] }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: replicapool, namespace: rook-ceph }
      spec: { failureDomain: host, replicated: { size: 3 } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: two-each, namespace: rook-ceph }
      spec: { replicated: { size: 6, replicasPerFailureDomain: 2 } }
    - |
      # The number of nodes is unknown, and disks do not count as hosts.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage: { useAllNodes: true, useAllDevices: false }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: replicapool, namespace: rook-ceph }
      spec: { replicated: { size: 3 } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: other, namespace: elsewhere }
      spec: { failureDomain: osd, replicated: { size: 9 } }
    - |
      # The chart uses all nodes by default.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec: { storage: { nodes: [{ name: a }, { name: b }] } }
          cephBlockPools: [{ name: fast, spec: { replicated: { size: 3 } } }]
