summary: Several pods share a `ReadWriteOnce` claim
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  A `ReadWriteOnce` volume attaches to one node. A replica on another node stays in `ContainerCreating` with
  `Multi-Attach error for volume`. With `ReadWriteOncePod`, the second pod never starts.

  Use `ReadWriteMany`, a StatefulSet with a claim template, or a single replica.

  - Pods that are tied to one node by name, affinity or a local volume are a warning. They run, but fail together.
  - Two single-replica workloads that share a claim have severity `info` (case `two-workloads`).
  - Claims that are not in the checked files are skipped.
links:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes

needs: [claimName]
help: |
  use a shared access mode and a class that supports it:
  accessModes: [ReadWriteMany]
cases:
  replicas: {}
  daemon-set: {}
  autoscaled: {}
  two-workloads: { severity: info }

examples:
  bad:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: media }
      spec:
        accessModes: [ReadWriteOnce]
      # ----------- only one node can mount
        resources: { requests: { storage: 10Gi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: cms }
      spec:
        replicas: 3
        #         ^ 3 pods of `cms` share claim `media`, which only one node can mount
        selector: { matchLabels: { app: cms } }
        template:
          metadata: { labels: { app: cms } }
          spec:
            containers:
              - name: cms
                image: registry.example/cms:3.0.0
                volumeMounts: [{ name: media, mountPath: /media }]
            volumes:
              - name: media
                persistentVolumeClaim: { claimName: media }
                #                                   ----- claim used here
    - |
      # Replicas from an autoscaler, and a DaemonSet with one pod per node.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: spool, namespace: print }
      spec:
        accessModes: [ReadWriteOncePod]
      # ----------- only one pod can mount
        resources: { requests: { storage: 1Gi } }
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: queue, namespace: print }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: queue }
        minReplicas: 1
        maxReplicas: 5
        #            - autoscaler maximum
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: queue, namespace: print }
      spec:
        selector: { matchLabels: { app: queue } }
        template:
          metadata: { labels: { app: queue } }
          spec:
            containers: [{ name: queue, image: 'registry.example/queue:1.0.0' }]
            volumes:
              - name: spool
                persistentVolumeClaim: { claimName: spool }
                #                                   ^^^^^ up to 5 pods of `queue` share claim `spool`, which only one pod can mount
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: printer, namespace: print }
      spec:
        selector: { matchLabels: { app: printer } }
        template:
          metadata: { labels: { app: printer } }
          spec:
            containers: [{ name: printer, image: 'registry.example/printer:1.0.0' }]
            volumes:
              - name: spool
                persistentVolumeClaim: { claimName: spool }
                #                                   ^^^^^ the pods of `printer` on all nodes share claim `spool`, which only one pod can mount
    - |
      # A local volume keeps all pods on one node. Two workloads share another claim.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: files }
      spec:
        storageClassName: local-path
        accessModes: [ReadWriteOnce]
      # ----------- only one node can mount
        resources: { requests: { storage: 10Gi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        #         ^ warning: 2 pods of `web` share claim `files`, which only one node can mount
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers: [{ name: web, image: 'registry.example/web:1.0.0' }]
            volumes: [{ name: files, persistentVolumeClaim: { claimName: files } }]
            #                                                            ----- claim used here
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: indexer }
      spec:
        selector: { matchLabels: { app: indexer } }
        template:
          metadata: { labels: { app: indexer } }
          spec:
            containers: [{ name: indexer, image: 'registry.example/indexer:1.0.0' }]
            volumes: [{ name: files, persistentVolumeClaim: { claimName: files } }]
            #                                                            ----- also mounted by `indexer`
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: editor }
      spec:
        replicas: 1
        selector: { matchLabels: { app: editor } }
        template:
          metadata: { labels: { app: editor } }
          spec:
            containers: [{ name: editor, image: 'registry.example/editor:1.0.0' }]
            volumes: [{ name: files, persistentVolumeClaim: { claimName: files } }]
            #                                                            ^^^^^ info: `indexer` and `editor` share claim `files`, which only one node can mount
  good:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: media }
      spec:
        storageClassName: cephfs
        accessModes: [ReadWriteMany]
        resources: { requests: { storage: 10Gi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: cms }
      spec:
        replicas: 3
        selector: { matchLabels: { app: cms } }
        template:
          metadata: { labels: { app: cms } }
          spec:
            containers: [{ name: cms, image: 'registry.example/cms:3.0.0' }]
            volumes: [{ name: media, persistentVolumeClaim: { claimName: media } }]
    - |
      # Each pod of a StatefulSet has a claim of its own.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        replicas: 3
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec: { containers: [{ name: db, image: 'registry.example/db:1.0.0', volumeMounts: [{ name: data, mountPath: /data }] }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
    - |
      # A short-lived Job, a claim in another namespace, and an undefined claim.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data, namespace: shop }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: import, namespace: shop }
      spec:
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: import, image: 'registry.example/import:1.0.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: blog }
      spec:
        replicas: 3
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers: [{ name: web, image: 'registry.example/web:1.0.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
