summary: StatefulSet partition holds back updates
severity: warning
default: on
since: 0.1.0
docs: |
  With `partition: N`, only pods with an index of N or higher are updated. If N is at least the replica count, changes
  apply without error but reach no pod. This includes security fixes.

  Remove the field when the canary rollout is done. A partition below the replica count has severity `info` (case
  `canary`).
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#partitions

target: object
kinds: [apps/StatefulSet]
help: |
  update all pods:
  spec:
    updateStrategy:
      rollingUpdate: { partition: 0 }
cases:
  all: {}
  canary: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        replicas: 3
        #         - 3 pods, numbered from 0
        serviceName: db
        updateStrategy:
          rollingUpdate:
            partition: 3
            #          ^ StatefulSet `db` updates no pods because its partition is 3
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: db
                image: registry.example/db:16.4
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: queue }
      spec:
        replicas: 3
        #         - 3 pods, numbered from 0
        updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 2 } }
        #                                                                  ^ info: StatefulSet `queue` updates only pods with an index of 2 or higher
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: single }
      spec:
        updateStrategy: { rollingUpdate: { partition: 1 } }
        #                                             ^ StatefulSet `single` updates no pods because its partition is 1
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        replicas: 3
        updateStrategy: { rollingUpdate: { partition: 0 } }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: later }
      spec:
        replicas: '${REPLICAS}'
        updateStrategy: { rollingUpdate: { partition: 3 } }
    - |
      # Zero replicas, and a strategy that ignores the field.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        replicas: 0
        updateStrategy: { rollingUpdate: { partition: 1 } }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: queue }
      spec:
        replicas: 2
        updateStrategy: { type: OnDelete, rollingUpdate: { partition: 2 } }
