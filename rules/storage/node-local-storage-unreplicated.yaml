summary: Important data is stored on only one node
severity: warning
default: on
since: 0.1.0
docs: |
  Volumes from local-path (the k3s default), OpenEBS hostpath, LVM and TopoLVM exist on one node. The pod is down while
  that node is updated, and the data is lost if it fails. The same applies to replicated storage with one replica.

  For a database, registry, Git server, object store or queue, use replicated storage or several members that replicate
  the data.

  Each class gets one finding. Workloads named as tests or caches are skipped. In a declared single-node cluster, the
  severity is `info`.
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/#local
  - https://docs.k3s.io/storage
  - https://cloudnative-pg.io/documentation/current/storage/

help: use replicated storage, or run several members that replicate the data
cases:
  one-of-many: {}
  only-node: { severity: info }

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast-disks }
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mysql }
      spec:
        serviceName: mysql
        replicas: 1
        selector: { matchLabels: { app: mysql } }
        template:
          metadata: { labels: { app: mysql } }
          spec: { containers: [{ name: mysql, image: 'mysql:8.4', volumeMounts: [{ name: data, mountPath: /var/lib/mysql }] }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec:
              storageClassName: fast-disks
              #                 ^^^^^^^^^^ class `fast-disks` stores the data of `mysql` and 1 more on only one node
              accessModes: [ReadWriteOnce]
              resources: { requests: { storage: 20Gi } }
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec:
        instances: 1
        storage: { storageClass: fast-disks, size: 20Gi }
        #                        ---------- used by `orders`
    - |
      # The built-in class of k3s, and replicated storage with one replica.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: git }
      spec:
        storageClassName: local-path
        #                 ^^^^^^^^^^ class `local-path` stores the data of `git` on only one node
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 20Gi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: git }
      spec:
        strategy: { type: Recreate }
        selector: { matchLabels: { app: git } }
        template:
          metadata: { labels: { app: git } }
          spec:
            containers: [{ name: git, image: 'gitea/gitea:1.24.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: git } }]
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: longhorn-single }
      provisioner: driver.longhorn.io
      parameters: { numberOfReplicas: "1" }
      ---
      apiVersion: rabbitmq.com/v1beta1
      kind: RabbitmqCluster
      metadata: { name: queue }
      spec: { persistence: { storageClassName: gp3, storage: 10Gi } }
      ---
      apiVersion: k8s.mariadb.com/v1alpha1
      kind: MariaDB
      metadata: { name: shop }
      spec: { storage: { storageClassName: longhorn-single, size: 10Gi } }
      #                                    ^^^^^^^^^^^^^^^ class `longhorn-single` stores the data of `shop` on only one node
  good:
    - |
      # The database replicates its own data.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local-path }
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: orders }
      spec: { instances: 3, storage: { storageClass: local-path, size: 20Gi } }
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: carts }
      spec: { instances: '${INSTANCES}', storage: { storageClass: local-path, size: 20Gi } }
    - |
      # A cache, and a workload that is not a database.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: page-cache }
      spec:
        serviceName: page-cache
        selector: { matchLabels: { app: page-cache } }
        template:
          metadata: { labels: { app: page-cache } }
          spec: { containers: [{ name: redis, image: 'redis:8.0', volumeMounts: [{ name: data, mountPath: /data }] }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { storageClassName: local-path, accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: player }
      spec:
        serviceName: player
        selector: { matchLabels: { app: player } }
        template:
          metadata: { labels: { app: player } }
          spec: { containers: [{ name: player, image: 'registry.example/player:1.0.0', volumeMounts: [{ name: data, mountPath: /data }] }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { storageClassName: local-path, accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
