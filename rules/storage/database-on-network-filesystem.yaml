summary: Database stores its data on a network file system
severity: warning
default: on
since: 0.1.0
docs: |
  Databases rely on `fsync` and file locks, which NFS, SMB, EFS and Azure Files do not fully guarantee. The results
  include corrupt SQLite files, InnoDB lock failures after a failover, and very slow commits. Prometheus does not
  support NFS.

  Use block storage. If your database is certified for your file server, suppress the finding with that reason.

  The rule checks official database images, Prometheus, and SQLite files in environment variables. CephFS has reliable
  locks and is not reported.
links:
  - https://prometheus.io/docs/prometheus/latest/storage/#operational-aspects
  - https://www.sqlite.org/howtocorrupt.html#_filesystems_with_broken_or_missing_lock_implementations
  - https://dev.mysql.com/doc/refman/8.4/en/disk-issues.html

target: pod
needs: [volumeMounts]
help: store the data in a claim with a block storage class

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mysql }
      spec:
        serviceName: mysql
        selector: { matchLabels: { app: mysql } }
        template:
          metadata: { labels: { app: mysql } }
          spec:
            containers:
              - name: mysql
                image: mysql:8.4
                volumeMounts: [{ name: data, mountPath: /var/lib/mysql }]
                #                                       -------------- data stored here
            volumes:
              - name: data
                nfs: { server: nas.example.com, path: /export/mysql }
              # ^^^ MySQL in container `mysql` stores its data on a network file system
    - |
      # By the class of a claim, and by the volume that a claim names.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: shared }
      provisioner: efs.csi.aws.com
      #            --------------- provisions network file systems
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: prometheus }
      spec:
        serviceName: prometheus
        selector: { matchLabels: { app: prometheus } }
        template:
          metadata: { labels: { app: prometheus } }
          spec:
            containers:
              - name: prometheus
                image: quay.io/prometheus/prometheus:v3.5.0
                args: [--storage.tsdb.path=/metrics/data]
                volumeMounts: [{ name: metrics, mountPath: /metrics }]
                #                                          -------- data stored here
        volumeClaimTemplates:
          - metadata: { name: metrics }
            spec:
              storageClassName: shared
              #                 ^^^^^^ Prometheus in container `prometheus` stores its data in the network file class `shared`
              accessModes: [ReadWriteOnce]
              resources: { requests: { storage: 50Gi } }
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: wiki }
      spec:
        capacity: { storage: 1Gi }
        accessModes: [ReadWriteMany]
        nfs: { server: nas.example.com, path: /export/wiki }
      # --- network file system
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: wiki }
      spec: { volumeName: wiki, storageClassName: "", accessModes: [ReadWriteMany], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: wiki }
      spec:
        selector: { matchLabels: { app: wiki } }
        template:
          metadata: { labels: { app: wiki } }
          spec:
            containers:
              - name: wiki
                image: registry.example/wiki:1.0.0
                env: [{ name: DATABASE_URL, value: 'sqlite:////data/wiki.db?mode=rwc' }]
                volumeMounts: [{ name: data, mountPath: /data }]
                #                                       ----- data stored here
            volumes:
              - name: data
                persistentVolumeClaim: { claimName: wiki }
                #                                   ^^^^ SQLite in container `wiki` stores its data on the network file system `wiki`
    - |
      # By the driver of the volume.
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: orders }
      spec:
        capacity: { storage: 20Gi }
        accessModes: [ReadWriteMany]
        csi: { driver: smb.csi.k8s.io, volumeHandle: nas/orders, volumeAttributes: { source: //nas.example.com/orders } }
        #              -------------- network file system
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: orders }
      spec: { volumeName: orders, storageClassName: "", accessModes: [ReadWriteMany], resources: { requests: { storage: 20Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: orders }
      spec:
        selector: { matchLabels: { app: orders } }
        template:
          metadata: { labels: { app: orders } }
          spec:
            containers:
              - name: mysql
                image: mysql:8.4
                volumeMounts: [{ name: data, mountPath: /var/lib/mysql }]
                #                                       -------------- data stored here
            volumes:
              - name: data
                persistentVolumeClaim: { claimName: orders }
                #                                   ^^^^^^ MySQL in container `mysql` stores its data on the network file system `orders`
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mysql }
      spec:
        serviceName: mysql
        selector: { matchLabels: { app: mysql } }
        template:
          metadata: { labels: { app: mysql } }
          spec: { containers: [{ name: mysql, image: 'mysql:8.4', volumeMounts: [{ name: data, mountPath: /var/lib/mysql }] }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { storageClassName: ceph-block, accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
    - |
      # CephFS has reliable locks. Backups, documents and an email address are not database files.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: cephfs }
      provisioner: rook-ceph.cephfs.csi.ceph.com
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mysql }
      spec:
        serviceName: mysql
        selector: { matchLabels: { app: mysql } }
        template:
          metadata: { labels: { app: mysql } }
          spec:
            containers:
              - name: mysql
                image: mysql:8.4
                volumeMounts: [{ name: data, mountPath: /var/lib/mysql }, { name: dumps, mountPath: /backup }]
              - name: docs
                image: registry.example/docs:1.0.0
                env: [{ name: HOST, value: docs.db }, { name: FILE, value: /var/lib/docs.sqlite }]
                volumeMounts: [{ name: dumps, mountPath: /srv }]
            volumes: [{ name: dumps, nfs: { server: nas.example.com, path: /export/dumps } }]
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { storageClassName: cephfs, accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
