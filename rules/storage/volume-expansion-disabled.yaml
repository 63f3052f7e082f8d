summary: StorageClass does not allow volume expansion
severity: warning
default: on
since: 0.1.0
docs: |
  A database, registry or Prometheus stops when its disk is full. With `allowVolumeExpansion: true`, you can increase
  the claim's size while the pod runs. Without it, you must copy the data to a new volume.

  You can set the field on an existing class. The rule reports only drivers that support expansion.
links:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims

help: |
  allow volume expansion:
  allowVolumeExpansion: true

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      #           ^^^^ StorageClass `fast` does not allow expanding the volumes of `mysql`
      provisioner: ebs.csi.aws.com
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mysql }
      spec:
        serviceName: mysql
        selector: { matchLabels: { app: mysql } }
        template:
          metadata: { labels: { app: mysql } }
          spec: { containers: [{ name: mysql, image: 'mysql:8.4' }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { storageClassName: fast, accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
            #                         ---- used by `mysql`
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: ceph-block }
      provisioner: rook-ceph.rbd.csi.ceph.com
      allowVolumeExpansion: false
      #                     ^^^^^ StorageClass `ceph-block` does not allow expanding the volumes of `orders` and 1 more
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec: { instances: 3, storage: { storageClass: ceph-block, size: 20Gi } }
      #                                              ---------- used by `orders`
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: registry }
      spec:
        strategy: { type: Recreate }
        selector: { matchLabels: { app: registry } }
        template:
          metadata: { labels: { app: registry } }
          spec:
            containers: [{ name: registry, image: 'registry:3.0.0' }]
            volumes: [{ name: images, persistentVolumeClaim: { claimName: images } }]
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: images }
      spec: { storageClassName: ceph-block, accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
      #                         ---------- used by `registry`
  good:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      provisioner: ebs.csi.aws.com
      allowVolumeExpansion: true
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec: { instances: 3, storage: { storageClass: fast, size: 20Gi } }
    - |
      # A driver without expansion support, and a class without growing data.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local-path }
      provisioner: rancher.io/local-path
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec: { instances: 3, storage: { storageClass: local-path, size: 20Gi } }
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      provisioner: ebs.csi.aws.com
