summary: Service is reachable from only some nodes
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  With `internalTrafficPolicy: Local`, traffic goes only to pods on the client's node. If that node has none, the
  traffic is dropped. This is safe for a DaemonSet, but a Deployment does not run on every node.

  The rule skips bare pods, and pods that use `podAffinity` to run next to their clients.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service-traffic-policy/
target: object
kinds: [core/Service]
help: |
  allow all endpoints and prefer the closest:
  spec:
    internalTrafficPolicy: Cluster
    trafficDistribution: PreferClose
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: cache}
      spec:
        internalTrafficPolicy: Local
        #                      ^^^^^ Service `cache` drops traffic from nodes without a pod of Deployment `cache`
        selector: {app: cache}
        ports: [{port: 6379}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        replicas: 2
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          #          ------ the pods of Deployment `cache`
          spec: {containers: [{name: cache, image: "ghcr.io/example/cache:1.0.0"}]}
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: db, namespace: shop}
      spec: {type: NodePort, internalTrafficPolicy: "Local", selector: {app: db}, ports: [{port: 5432}]}
      #                                             ^^^^^^^ Service `db` drops traffic from nodes without a pod of StatefulSet `db`
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db, namespace: shop}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          #          ------ the pods of StatefulSet `db`
          spec: {containers: [{name: db, image: "ghcr.io/example/db:1.0.0"}]}
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: agent}
      spec: {internalTrafficPolicy: Local, selector: {app: agent}, ports: [{port: 4317}]}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec: {containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {internalTrafficPolicy: Cluster, selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # Unknown pods, and a cache that runs next to its clients.
      apiVersion: v1
      kind: Service
      metadata: {name: elsewhere}
      spec: {internalTrafficPolicy: Local, selector: {app: elsewhere}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: cache}
      spec: {internalTrafficPolicy: Local, selector: {app: cache}, ports: [{port: 6379}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
            containers: [{name: cache, image: "ghcr.io/example/cache:1.0.0"}]
