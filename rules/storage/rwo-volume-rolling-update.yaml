summary: Rolling update conflicts with a `ReadWriteOnce` volume
severity: warning
default: on
since: 0.1.0
docs: |
  By default, a Deployment starts the new pod before it stops the old one. On another node, the new pod cannot attach
  the `ReadWriteOnce` volume, and the rollout hangs in `ContainerCreating`. On the same node, both pods write to it,
  which corrupts databases (case `two-writers`).

  To stop the old pod first, use `Recreate`, `maxSurge: 0` or a StatefulSet.

  The rule checks only claims in the checked files. If the pods or the volume are tied to one node, the severity is
  `info`, except for databases.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes

needs: [claimName]
help: |
  stop the old pod first:
  spec:
    strategy:
      type: Recreate
cases:
  hangs: {}
  two-writers: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: grafana }
      spec:
        accessModes: [ReadWriteOnce]
      # ----------- only one node can mount
        resources: { requests: { storage: 5Gi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: grafana }
      spec:
      #^^^ a rolling update of `grafana` can hang while the old pod holds claim `grafana`
        replicas: 1
        selector: { matchLabels: { app: grafana } }
        template:
          metadata: { labels: { app: grafana } }
          spec:
            containers: [{ name: grafana, image: 'grafana/grafana:12.1.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: grafana } }]
            #                                                           ------- claim used here
    - |
      # Both pods run on the volume's node. This corrupts a database, and has severity `info` for other workloads.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: db }
      spec:
        storageClassName: local-path
        accessModes: [ReadWriteOnce]
      # ----------- only one node can mount
        resources: { requests: { storage: 5Gi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: db }
      spec:
        strategy:
          type: RollingUpdate
          rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
          #                          ^ a rolling update of `db` lets two pods write to claim `db`
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers: [{ name: db, image: 'mysql:8.4' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: db } }]
            #                                                           -- claim used here
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: wiki }
      spec:
        strategy: { type: RollingUpdate }
        #                 ^^^^^^^^^^^^^ info: a rolling update of `wiki` lets two pods write to claim `db`
        selector: { matchLabels: { app: wiki } }
        template:
          metadata: { labels: { app: wiki } }
          spec:
            containers: [{ name: wiki, image: 'registry.example/wiki:1.0.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: db } }]
            #                                                           -- claim used here
    - |
      # A host directory does not need to be attached.
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: notes }
      spec: { storageClassName: manual, hostPath: { path: /srv/notes }, capacity: { storage: 5Gi }, accessModes: [ReadWriteOnce] }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: notes }
      spec:
        storageClassName: manual
        accessModes: [ReadWriteOnce]
      # ----------- only one node can mount
        resources: { requests: { storage: 5Gi } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: notes }
      spec:
        strategy: { type: RollingUpdate }
        #                 ^^^^^^^^^^^^^ info: a rolling update of `notes` lets two pods write to claim `notes`
        selector: { matchLabels: { app: notes } }
        template:
          metadata: { labels: { app: notes } }
          spec:
            containers: [{ name: notes, image: 'registry.example/notes:1.0.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: notes } }]
            #                                                           ----- claim used here
  good:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: grafana }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: grafana }
      spec:
        replicas: 1
        strategy: { type: Recreate }
        selector: { matchLabels: { app: grafana } }
        template:
          metadata: { labels: { app: grafana } }
          spec:
            containers: [{ name: grafana, image: 'grafana/grafana:12.1.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: grafana } }]
    - |
      # The old pod stops first, the strategy is unknown, or the volume is shared.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: shared }
      spec: { accessModes: [ReadWriteOnce, ReadWriteMany], resources: { requests: { storage: 5Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: one }
      spec:
        strategy: { rollingUpdate: { maxSurge: 0%, maxUnavailable: 1 } }
        selector: { matchLabels: { app: one } }
        template:
          metadata: { labels: { app: one } }
          spec:
            containers: [{ name: app, image: 'registry.example/app:1.0.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: two }
      spec:
        strategy: { rollingUpdate: { maxSurge: '${SURGE}' } }
        selector: { matchLabels: { app: two } }
        template:
          metadata: { labels: { app: two } }
          spec:
            containers: [{ name: app, image: 'registry.example/app:1.0.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: three }
      spec:
        selector: { matchLabels: { app: three } }
        template:
          metadata: { labels: { app: three } }
          spec:
            containers: [{ name: app, image: 'registry.example/app:1.0.0' }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: shared } }]
