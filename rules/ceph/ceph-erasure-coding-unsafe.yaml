summary: Ceph erasure coding is unsafe or unsupported
severity: error
default: on
since: 0.1.0
docs: |
  With one coding chunk, a pool has no redundancy left after one host fails. Ceph keeps accepting writes, and a second
  failure during recovery loses them. Rook's documentation calls this extremely risky. Use at least two data chunks and
  two coding chunks (case `chunks`, a warning if Ceph accepts the numbers).

  These pools must be replicated instead:

  - `metadata`: the metadata pool of a file system or object store.
  - `first-data`: the first data pool of a file system.
  - `class`: the `pool` of a block StorageClass. Use `dataPool` for the erasure-coded pool.
  - `stretched`: every pool of a stretch cluster.
links:
  - https://rook.io/docs/rook/latest/CRDs/Block-Storage/ceph-block-pool-crd/#erasure-coded
  - https://docs.ceph.com/en/latest/rados/operations/erasure-code/

help: |
  use four data chunks and two coding chunks:
  erasureCoded:
    dataChunks: 4
    codingChunks: 2
cases:
  chunks: {}
  metadata: { help: "replicate the metadata pool: `replicated: { size: 3 }`" }
  first-data: { help: "list a replicated pool first and the erasure-coded pool second" }
  class: { help: "set `dataPool` to the erasure-coded pool and `pool` to a replicated pool" }
  stretched: { help: "use four replicas: `replicated: { size: 4 }`" }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: coded, namespace: rook-ceph }
      spec:
        failureDomain: host
        erasureCoded: { dataChunks: 2, codingChunks: 1 }
      # ------------ erasure coding set here
        #                                            ^ warning: pool `coded` has fewer than 2 coding chunks, so one failure leaves no redundancy
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: block }
      provisioner: rook-ceph.rbd.csi.ceph.com
      parameters:
        clusterID: rook-ceph
        pool: coded
        #     ^^^^^ StorageClass `block` stores image metadata in the erasure-coded pool `coded`
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata: { name: files, namespace: rook-ceph }
      spec:
        metadataPool: { erasureCoded: { dataChunks: 4, codingChunks: 2 } }
        #               ^^^^^^^^^^^^ the metadata pool of `files` cannot be erasure coded
        dataPools:
          - erasureCoded: { dataChunks: 4, codingChunks: 2 }
          # ^^^^^^^^^^^^ the first data pool of file system `files` is erasure coded instead of replicated
          - erasureCoded: { dataChunks: 1, codingChunks: 2 }
          #                             ^ pool `files` has fewer than the 2 data chunks that erasure coding needs
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: coded, namespace: rook-ceph }
      spec: { failureDomain: host, erasureCoded: { dataChunks: 4, codingChunks: 2 } }
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: block }
      provisioner: rook-ceph.rbd.csi.ceph.com
      parameters: { clusterID: rook-ceph, pool: images, dataPool: coded }
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: s3, namespace: rook-ceph }
      spec:
        metadataPool: { replicated: { size: 3 } }
        dataPool: { erasureCoded: { dataChunks: 2, codingChunks: '${CODING}' } }
    - |
      # The stretch cluster is a different cluster.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: sites, namespace: sites }
      spec: { mon: { count: 5, stretchCluster: { zones: [{ name: a }, { name: b }, { name: c, arbiter: true }] } } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: coded, namespace: rook-ceph }
      spec: { erasureCoded: { dataChunks: 4, codingChunks: 2 } }
