summary: Ceph daemon has no standby
severity: warning
default: on
since: 0.1.0
docs: |
  A daemon without a standby is unavailable until Kubernetes restarts it. A failed manager stops the dashboard and new
  CephFS volumes. A failed gateway stops all requests, and a failed metadata server stops all file access.

  Run two managers and two gateways on different nodes. A manager without a count is not reported. A gateway without
  `instances` has one instance.

  - `cold-standby` (info): a metadata server does not set `activeStandby`.
  - `nfs` (info): there is only one NFS server.
  - `mirror`: a mirrored pool has no CephRBDMirror in a cluster that is declared complete.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#mgr-settings
  - https://rook.io/docs/rook/latest/CRDs/Object-Storage/ceph-object-store-crd/
  - https://rook.io/docs/rook/latest/CRDs/Shared-Filesystem/ceph-filesystem-crd/

target: object
kinds: [ceph.rook.io/*, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]
help: run two instances on different nodes
cases:
  manager: {}
  gateway: {}
  no-metadata-server: { help: "set `activeCount: 1`" }
  cold-standby: { severity: info, help: "set `activeStandby: true`" }
  nfs: { severity: info }
  mirror: { help: "add a CephRBDMirror in the pool's namespace" }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: s3, namespace: rook-ceph }
      spec:
        metadataPool: { replicated: { size: 3 } }
        dataPool: { replicated: { size: 3 } }
        gateway:
      # ^^^^^^^ object store `s3` has only one gateway
          port: 80
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mgr: { count: 1 }
        #             ^ Ceph cluster `rook-ceph` has only one manager
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata: { name: files, namespace: rook-ceph }
      spec:
        metadataServer:
        #^^^^^^^^^^^^^ info: file system `files` has no active standby, so failover is slow
          activeCount: 1
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephNFS
      metadata: { name: exports, namespace: rook-ceph }
      spec:
        server: { active: 1 }
        #                 ^ info: CephNFS `exports` has only one server
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            mgr: { count: 2, allowMultiplePerNode: true }
            #                                      ^^^^ managers of `storage` can share a node and fail together
          cephObjectStores:
            - name: objects
              spec: { gateway: { instances: 1 } }
              #                             ^ object store `objects` has only one gateway
          cephFileSystems:
            - name: none
              spec: { metadataServer: { activeCount: 0 } }
              #                                      ^ file system `none` has no metadata server and cannot be mounted
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: s3, namespace: rook-ceph }
      spec:
        metadataPool: { replicated: { size: 3 } }
        dataPool: { replicated: { size: 3 } }
        gateway: { port: 80, instances: 2 }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata: { name: files, namespace: rook-ceph }
      spec: { metadataServer: { activeCount: 1, activeStandby: true } }
    - |
      # An external store, and a manager without a count.
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: remote, namespace: rook-ceph }
      spec: { gateway: { port: 80, externalRgwEndpoints: [{ ip: 192.0.2.10 }] } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mgr: { modules: [{ name: rook, enabled: true }] }
      ---
      # An external cluster uses only the image setting.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: elsewhere, namespace: elsewhere }
      spec: { external: { enable: true }, mgr: { count: 1 } }
