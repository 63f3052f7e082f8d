summary: All replicas of a Ceph pool can be on one host
severity: error
default: on
since: 0.1.0
docs: |
  With `failureDomain: osd`, Ceph puts replicas on different disks, which can all be in one host. The data is then
  unavailable when that host reboots, and lost when it fails.

  Use `host` (the default), `rack` or `zone`, and provide one of them per replica. Pools with a single replica are
  skipped.

  - `spare-chunks` (warning): the pool uses erasure coding with at least three coding chunks.
  - `only-node` (info): the configuration declares a single-node cluster.
links:
  - https://rook.io/docs/rook/latest/CRDs/Block-Storage/ceph-block-pool-crd/#spec

target: object
kinds: [ceph.rook.io/*, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]
help: |
  put replicas on different hosts:
  failureDomain: host
cases:
  disks: {}
  spare-chunks: { severity: warning }
  only-node: { severity: info }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: fast, namespace: rook-ceph }
      spec: { failureDomain: osd, replicated: { size: 3 } }
      #                      ^^^ all replicas of pool `fast` can be on one host
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephFileSystems:
            - name: files
              spec:
                metadataPool: { failureDomain: osd, replicated: { size: 3 } }
                #                              ^^^ all replicas of pool `files` can be on one host
                dataPools:
                  - { failureDomain: host, replicated: { size: 3 } }
                  - { failureDomain: osd, erasureCoded: { dataChunks: 4, codingChunks: 3 } }
                  #                  ^^^ warning: all replicas of pool `files` can be on one host
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: fast, namespace: rook-ceph }
      spec: { failureDomain: host, replicated: { size: 3 } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: s3, namespace: rook-ceph }
      spec: { metadataPool: { failureDomain: zone, replicated: { size: 3 } }, dataPool: { replicated: { size: 3 } } }
    - |
      # A stretch cluster uses a different field for the domain within a site.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mon: { count: 5, stretchCluster: { subFailureDomain: osd } }
      ---
      # Another rule reports single replicas.
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: { name: scratch, namespace: rook-ceph }
      spec: { failureDomain: osd, replicated: { size: 1 } }
