summary: StatefulSet has no matching headless Service
severity: warning
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  `serviceName` gives each pod of a StatefulSet a DNS name such as `db-0.db`. If that Service is missing or selects
  other pods, the names do not resolve and members cannot find each other.

  A missing Service has severity `info`, unless a manifest uses these DNS names or the name looks like a typo. It is
  reported if the cluster is declared complete or the namespace has other Services. Otherwise it appears only with
  `--show possible`.

  - `not-headless` (opt-in): the Service has a cluster IP.
  - `unnamed` (opt-in): `serviceName` is not set.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id
peers:
  kube-score: [statefulset-has-servicename]
  kics: [bb241e61-77c3-4b97-9575-c0f8a1e008d0]
target: workload
kinds: [apps/StatefulSet]
help: "set `serviceName` to a Service with `clusterIP: None` that selects the pods"
cases:
  near-miss: {}
  object: {}
  selector: {}
  not-headless: {severity: info, default: opt-in}
  unnamed: {severity: info, default: opt-in}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: queue}
      spec:
        serviceName: queue-headles
        #            ^^^^^^^^^^^^^ Service `queue-headles` does not exist; did you mean `queue-headless`?
        selector: {matchLabels: {app: queue}}
        template:
          metadata: {labels: {app: queue}}
          spec: {containers: [{name: queue, image: "ghcr.io/example/queue:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: queue-headless}
      #                -------------- Service `queue-headless` defined here
      spec: {clusterIP: None, selector: {app: queue}, ports: [{port: 5672}]}
    - |
      # A Service for other pods, a Service with a cluster IP, and members that use the names of a missing Service.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        #            ^^ Service `db` does not select the pods of StatefulSet `db`
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: db, image: "ghcr.io/example/db:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      #                -- another Service in this namespace
      spec: {clusterIP: None, selector: {app: postgres}, ports: [{port: 5432}]}
      #                       -------- Service defined here
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: web}
      spec:
        serviceName: web
        #            ^^^ info: Service `web` of StatefulSet `web` is not headless
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      #                --- Service defined here
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: peer}
      spec:
        serviceName: peers
        #            ^^^^^ Service `peers` is not defined in any checked file
        selector: {matchLabels: {app: peer}}
        template:
          metadata: {labels: {app: peer}}
          spec:
            containers: [{name: peer, image: "ghcr.io/example/peer:1.0.0", args: ["--join=peer-0.peers:7000"]}]
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: alone}
      spec:
      #^^^ info: StatefulSet `alone` has no `serviceName`, so its pods get no DNS names
        selector: {matchLabels: {app: alone}}
        template:
          metadata: {labels: {app: alone}}
          spec: {containers: [{name: alone, image: "ghcr.io/example/alone:1.0.0"}]}
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db, tier: back}}
          spec: {containers: [{name: db, image: "ghcr.io/example/db:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 5432}]}
    - |
      # The name is a placeholder.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: later}
      spec:
        serviceName: "${SERVICE}"
        selector: {matchLabels: {app: later}}
        template:
          metadata: {labels: {app: later}}
          spec: {containers: [{name: later, image: "ghcr.io/example/later:1.0.0"}]}
