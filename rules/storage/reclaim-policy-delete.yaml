summary: Important data is deleted with its claim
severity: warning
default: on
since: 0.1.0
docs: |
  With `reclaimPolicy: Delete` (the default), deleting a claim also deletes its disk. Pruning an object, uninstalling a
  chart or deleting a namespace then erases the data.

  Use a class with `Retain` for databases, repositories, registries and object stores, or keep an external backup.

  A class is reported only if such a workload, or a claim of at least 100Gi, uses it. If the files define backups, the
  severity is `info` (case `backed-up`), because retained disks need manual cleanup.
links:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming
  - https://kubernetes.io/docs/concepts/storage/storage-classes/#reclaim-policy

help: |
  keep the volume when its claim is deleted:
  reclaimPolicy: Retain
cases:
  kept-data: {}
  backed-up: { severity: info }

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      #           ^^^^ StorageClass `fast` deletes the data of `orders` together with its claim
      provisioner: ebs.csi.aws.com
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec:
        instances: 3
        storage: { storageClass: fast, size: 20Gi }
        #                        ---- used by `orders`
    - |
      # A large claim that uses the default class, in a cluster with backups.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: standard
        annotations: { storageclass.kubernetes.io/is-default-class: "true" }
      provisioner: rook-ceph.rbd.csi.ceph.com
      reclaimPolicy: Delete
      #              ^^^^^^ info: StorageClass `standard` deletes the data of `git` and 1 more together with its claim
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: { name: nightly, namespace: velero }
      spec: { schedule: 0 3 * * *, template: {} }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: git }
      spec:
        serviceName: git
        selector: { matchLabels: { app: git } }
        template:
          metadata: { labels: { app: git } }
          spec: { containers: [{ name: git, image: 'gitea/gitea:1.24.0' }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
          # ---- used by `git`
          - metadata: { name: more }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
          # ---- used by `git`
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: archive }
      spec:
        serviceName: archive
        selector: { matchLabels: { app: archive } }
        template:
          metadata: { labels: { app: archive } }
          spec: { containers: [{ name: archive, image: 'registry.example/archive:1.0.0' }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Ti } } }
          # ---- used by `archive`
  good:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast-retain }
      provisioner: ebs.csi.aws.com
      reclaimPolicy: Retain
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec: { instances: 3, storage: { storageClass: fast-retain, size: 100Gi } }
    - |
      # No important data.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      provisioner: ebs.csi.aws.com
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: work }
      spec: { storageClassName: fast, accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: resizer }
      spec:
        strategy: { type: Recreate }
        selector: { matchLabels: { app: resizer } }
        template:
          metadata: { labels: { app: resizer } }
          spec:
            containers: [{ name: resizer, image: 'registry.example/resizer:1.0.0' }]
            volumes: [{ name: work, persistentVolumeClaim: { claimName: work } }]
    - |
      # Static volumes have their own reclaim policy.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: manual }
      provisioner: kubernetes.io/no-provisioner
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec: { instances: 3, storage: { storageClass: manual, size: 100Gi } }
