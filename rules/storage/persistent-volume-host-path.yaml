summary: PersistentVolume is not tied to the node with its data
severity: warning
default: on
since: 0.1.0
docs: |
  A `hostPath` PersistentVolume names a directory but no node. The pod can be scheduled on another node, where the
  directory is empty. Kubernetes recommends it only for single-node testing.

  Use a `local` volume with `nodeAffinity`, or network storage. If all nodes share the directory, add it to the
  `shared-paths` parameter or use an `nfs` volume.

  - `local`: the API server rejects a `local` volume without `nodeAffinity`.
  - `affinity` (info): the `hostPath` volume has `nodeAffinity`.
  - `node-label` (info): the affinity uses a label that several nodes can have.
links:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#types-of-persistent-volumes
  - https://kubernetes.io/docs/concepts/storage/volumes/#local

target: object
kinds: [core/PersistentVolume]
help: |
  tie the volume to the node that has the directory:
  spec:
    local: { path: /mnt/disks/data }
    nodeAffinity:
      required:
        nodeSelectorTerms:
          - matchExpressions:
              - { key: kubernetes.io/hostname, operator: In, values: [node-1] }
params:
  shared-paths: []
cases:
  affinity: { severity: info }
  local: {}
  node-label: { severity: info }

examples:
  bad:
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: pg }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        hostPath:
          path: /mnt/pg
          #     ^^^^^^^ PersistentVolume `pg` uses host path `/mnt/pg` without node affinity
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: disk }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        local: { path: /mnt/disks/ssd0 }
        #              ^^^^^^^^^^^^^^^ local PersistentVolume `disk` lacks the required `nodeAffinity` for `/mnt/disks/ssd0`
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: tied }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        hostPath: { path: /mnt/pg }
        #                 ^^^^^^^ info: PersistentVolume `tied` uses `hostPath` with node affinity instead of `local`
        nodeAffinity:
      # ------------ node affinity set here
          required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] }] }
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: pool }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        local: { path: /mnt/pool }
        #              ^^^^^^^^^ info: local PersistentVolume `pool` at `/mnt/pool` can match several nodes
        nodeAffinity:
          required:
            nodeSelectorTerms:
          # ----------------- no term selects one node
              - matchExpressions: [{ key: disk.example/kind, operator: In, values: [ssd] }]
  good:
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: disk }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        storageClassName: local-ssd
        local: { path: /mnt/disks/ssd0 }
        nodeAffinity:
          required:
            nodeSelectorTerms:
              - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }]
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: share }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteMany]
        nfs: { server: nfs.example, path: /export }
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: later }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        hostPath: { path: '${DATA_DIR}' }
