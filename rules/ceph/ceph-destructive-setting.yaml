summary: Ceph setting allows data to be destroyed
severity: error
default: on
since: 0.1.0
docs: |
  Some settings are meant only for tearing down a cluster. If they stay in Git, a pruned object or an uninstalled chart
  can destroy data. Expect this finding during a real teardown.

  - `armed`: `cleanupPolicy.confirmation` stops reconciliation and wipes all disks when the object is deleted.
  - `force-deletion`: the `rook.io/force-deletion` annotation deletes resources that are still in use.
  - `filesystem` (warning): without `preserveFilesystemOnDelete`, a file system is deleted with its object.
  - `volumes` (warning): the cluster can be uninstalled while volumes are in use.
  - `migration` (warning): a migration is still confirmed.
  - `object-store` (info): an object store does not set `preservePoolsOnDelete`.
links:
  - https://rook.io/docs/rook/latest/Storage-Configuration/ceph-teardown/
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#cleanup-policy

target: object
kinds: [ceph.rook.io/*, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]
help: remove the setting
cases:
  armed: {}
  force-deletion: {}
  volumes: { severity: warning }
  migration: { severity: warning }
  filesystem:
    severity: warning
    help: |
      keep the data when the object is deleted:
      spec:
        preserveFilesystemOnDelete: true
  object-store:
    severity: info
    help: |
      keep the data when the object is deleted:
      spec:
        preservePoolsOnDelete: true

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        cleanupPolicy:
          confirmation: yes-really-destroy-data
          #             ^^^^^^^^^^^^^^^^^^^^^^^ Ceph cluster `rook-ceph` is not reconciled and wipes all disks when deleted
          allowUninstallWithVolumes: true
          #                          ^^^^ warning: Ceph cluster `rook-ceph` can be deleted while its volumes are in use
        storage: { migration: { confirmation: yes-really-migrate-osds } }
        #                                     ^^^^^^^^^^^^^^^^^^^^^^^ warning: Ceph cluster `rook-ceph` is set to wipe and rebuild its OSDs one by one
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata:
        name: files
        namespace: rook-ceph
        annotations: { rook.io/force-deletion: "true" }
        #                                      ^^^^^^ CephFilesystem `files` can be deleted with its data while it is in use
      spec:
      #^^^ warning: deleting `files` also deletes all its data
        metadataPool: { replicated: { size: 3 } }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephObjectStores:
            - name: s3
              spec:
                preservePoolsOnDelete: false
                #                      ^^^^^ info: deleting `s3` also deletes all its data
                dataPool: { replicated: { size: 3 } }
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        cleanupPolicy: { confirmation: "", allowUninstallWithVolumes: false }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata: { name: files, namespace: rook-ceph }
      spec: { preserveFilesystemOnDelete: true }
    - |
      # The store does not own its pools.
      apiVersion: ceph.rook.io/v1
      kind: CephObjectStore
      metadata: { name: s3, namespace: rook-ceph }
      spec: { sharedPools: { metadataPoolName: meta, dataPoolName: data } }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata: { name: files, namespace: rook-ceph }
      spec: { preserveFilesystemOnDelete: '${KEEP}' }
