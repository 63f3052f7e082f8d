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
          #     ^^^^^^^ volume `pg` is `/mnt/pg` of whichever node the pod runs on, empty on all but one
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: disk }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        local: { path: /mnt/disks/ssd0 }
        #              ^^^^^^^^^^^^^^^ local volume `disk` does not say on which node `/mnt/disks/ssd0` lies, and the API server refuses it
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: tied }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        hostPath: { path: /mnt/pg }
        #                 ^^^^^^^ info: volume `tied` is a `hostPath` tied to a node; `local` says the same and is checked
        nodeAffinity:
      # ------------ the node it is tied to
          required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] }] }
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: pool }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteOnce]
        local: { path: /mnt/pool }
        #              ^^^^^^^^^ info: local volume `pool` is tied to a label that several nodes may carry, and `/mnt/pool` to one disk
        nodeAffinity:
          required:
            nodeSelectorTerms:
          # ----------------- no term names a node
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
