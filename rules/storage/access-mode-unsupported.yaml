summary: Storage driver does not support the claim's mode
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Block storage such as EBS, GCE and Azure disks or Ceph RBD attaches to one node. A `ReadWriteMany` claim stays
  Pending, or fails when a second node needs it. Conversely, file storage cannot provide block devices (case `block`).

  Use `ReadWriteOnce`, or a file storage class (EFS, Azure Files, CephFS, NFS).

  The rule covers drivers with documented limits. It accepts shared raw block volumes and local-path with a shared
  directory. If the class is recognized only by its conventional name, the finding is a warning.
links:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
  - https://kubernetes-csi.github.io/docs/drivers.html

target: object
kinds: [core/PersistentVolumeClaim, apps/StatefulSet]
help: |
  use a single-node access mode, or a class with shared file storage:
  accessModes: [ReadWriteOnce]
cases:
  many-nodes: {}
  block:
    help: use a block storage class, or remove `volumeMode`

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      provisioner: ebs.csi.aws.com
      #            --------------- provisioner of class `fast`
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: media }
      spec:
        storageClassName: fast
        accessModes:
          - ReadWriteMany
          # ^^^^^^^^^^^^^ PersistentVolumeClaim `media` needs shared volumes, which `ebs.csi.aws.com` lacks
        resources: { requests: { storage: 10Gi } }
    - |
      # A claim template, a class with a conventional name, and a block device on file storage.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: web }
      spec:
        serviceName: web
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec:
              storageClassName: rook-ceph-block
              accessModes: [ReadWriteMany]
              #             ^^^^^^^^^^^^^ warning: StatefulSet `web` needs shared volumes, which `rook-ceph.rbd.csi.ceph.com` lacks
              resources: { requests: { storage: 10Gi } }
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: files, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
      provisioner: nfs.csi.k8s.io
      #            -------------- provisioner of class `files`
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: disk }
      spec:
        volumeMode: Block
        #           ^^^^^ PersistentVolumeClaim `disk` needs block volumes, which `nfs.csi.k8s.io` lacks
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
  good:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: efs }
      provisioner: efs.csi.aws.com
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: media }
      spec: { storageClassName: efs, accessModes: [ReadWriteMany], resources: { requests: { storage: 10Gi } } }
    - |
      # A raw block volume for live migration, an unknown driver, and a static volume.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: rbd }
      provisioner: rook-ceph.rbd.csi.ceph.com
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: vm }
      spec: { storageClassName: rbd, volumeMode: Block, accessModes: [ReadWriteMany], resources: { requests: { storage: 10Gi } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: unknown }
      spec: { storageClassName: anything, accessModes: [ReadWriteMany], resources: { requests: { storage: 10Gi } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: by-hand }
      spec: { storageClassName: rbd, volumeName: exports, accessModes: [ReadWriteMany], resources: { requests: { storage: 10Gi } } }
    - |
      # local-path with a directory that all nodes share.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local-path }
      provisioner: rancher.io/local-path
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: local-path-config, namespace: local-path-storage }
      data:
        config.json: '{"sharedFileSystemPath": "/shared"}'
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: media }
      spec: { storageClassName: local-path, accessModes: [ReadWriteMany], resources: { requests: { storage: 10Gi } } }
