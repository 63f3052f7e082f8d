summary: Ceph pool has too few replicas
severity: error
default: on
since: 0.1.0
docs: |
  A Ceph pool needs three replicas to survive a disk failure safely. The rule checks pool objects and the values of
  Rook's chart.

  - `one-copy`: the first disk failure loses data.
  - `two-copies` (warning): Ceph cannot tell which of two differing replicas is correct. During recovery, new data is on
    one disk only.
  - `unsafe-allowed` (warning): `requireSafeReplicaSize: false` disables the guard against a single replica.
  - `stretched`: the operator requires exactly four replicas in a stretch cluster.
  - `default`: a CephCluster or the `rook-config-override` ConfigMap sets an unsafe default for all pools.
links:
  - https://rook.io/docs/rook/latest/CRDs/Block-Storage/ceph-block-pool-crd/#spec
  - https://docs.ceph.com/en/latest/rados/operations/pools/#setting-the-number-of-rados-object-replicas

help: |
  use three replicas:
  replicated:
    size: 3
    requireSafeReplicaSize: true
cases:
  one-copy: {}
  two-copies: { severity: warning }
  unsafe-allowed: { severity: warning }
  stretched: {}
  unsaid: {}
  default:
    help: remove the setting to get three replicas with a minimum of two

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: replicapool, namespace: rook-ceph }
      spec:
        failureDomain: host
        replicated:
          size: 1
          #     ^ pool `replicapool` has 1 replica, so one disk failure loses data
          requireSafeReplicaSize: false
          #                       ----- safety check disabled here
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: unsaid, namespace: rook-ceph }
      spec:
      #^^^ pool `unsaid` sets neither `replicated` nor `erasureCoded`
        failureDomain: host
    - |
      # A file system, a chart's values, and settings for all pools.
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata: { name: files, namespace: rook-ceph }
      spec:
        metadataPool: { replicated: { size: 3, requireSafeReplicaSize: false } }
        #                                                              ^^^^^ warning: pool `files` disables the guard against a single replica
        dataPools: [{ name: data, replicated: { size: 2 } }]
        #                                             ^ warning: pool `files` has only 2 replicas
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            cephConfig:
              global:
                osd_pool_default_size: "1"
                #                      ^^^ `osd_pool_default_size` is `1`, so pools have one replica by default
          cephBlockPools:
            - name: fast
              spec: { replicated: { size: 1 } }
              #                           ^ pool `fast` has 1 replica, so one disk failure loses data
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: rook-config-override, namespace: rook-ceph }
      data:
        config: |
          [global]
          mon warn on pool no redundancy = false
        # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `mon_warn_on_pool_no_redundancy` is `false`, so single-replica pools raise no warning
    - |
      # A stretch cluster.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mon:
          count: 5
          stretchCluster: { zones: [{ name: a }, { name: b }, { name: c, arbiter: true }] }
        # -------------- stretch mode set here
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: pool, namespace: rook-ceph }
      spec: { replicated: { size: 3 } }
      #                           ^ pool `pool` has 3 replicas, but a stretch cluster needs 4
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: replicapool, namespace: rook-ceph }
      spec: { failureDomain: host, replicated: { size: 3, requireSafeReplicaSize: true } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: coded, namespace: rook-ceph }
      spec: { erasureCoded: { dataChunks: 4, codingChunks: 2 } }
    - |
      # Pools that are managed elsewhere, an unknown size, and an unrelated ConfigMap.
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: s3, namespace: rook-ceph }
      spec: { sharedPools: { metadataPoolName: meta, dataPoolName: data }, gateway: { instances: 2 } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: pool, namespace: rook-ceph }
      spec: { replicated: { size: '${COPIES}' } }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: notes }
      data: { config: 'osd_pool_default_size = 1' }
    - |
      # The stretch cluster is a different cluster.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: sites, namespace: sites }
      spec: { mon: { count: 5, stretchCluster: { zones: [{ name: a }, { name: b }, { name: c, arbiter: true }] } } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: pool, namespace: rook-ceph }
      spec: { replicated: { size: 3 } }
