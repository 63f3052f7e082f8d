summary: Topology spread constraint does not select its own pods
severity: warning
default: on
since: 0.1.0
class: value
docs: |
  A topology spread constraint balances the pods that its `labelSelector` matches. Without a selector, it counts no pods
  (case `selector-missing`). With a copied or outdated selector, it counts the wrong pods (case `selector-mismatched`).
  Both are accepted, and all replicas can end up on one node.

  Select the labels of the workload's own pod template. Labels that controllers add, such as `pod-template-hash`, are
  ignored. Values that the API server rejects, such as `maxSkew: 0`, are opt-in cases here.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
peers:
  kube-score: [pod-topology-spread-constraints]

target: pod
needs: [topologySpreadConstraints]
help: |
  select the labels of this pod template:
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
      labelSelector: { matchLabels: { app: web } } # as in the template's labels
cases:
  topology-key: { default: opt-in }
  max-skew: { default: opt-in }
  min-domains: { default: opt-in }
  when-unsatisfiable: { default: opt-in }
  selector-missing: {}
  selector-mismatched: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          #           ------ pod labels set here
          spec:
            topologySpreadConstraints:
              - maxSkew: 1
              # ^^^^^^^ spread constraint of Deployment `web` has no `labelSelector`, so it has no effect
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: ScheduleAnyway
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
                labelSelector:
              # ^^^^^^^^^^^^^ spread constraint of Deployment `web` does not select its own pods
                  matchLabels: { app: api }
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      # Pods without labels, and an expression that excludes the workload's pods.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db, tier: data } }
          #           ------ pod labels set here
          spec:
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchExpressions: [{ key: tier, operator: NotIn, values: [data] }] } }
              #                                                                                      ^^^^^^^^^^^^^ spread constraint of StatefulSet `db` does not select its own pods
            containers: [{ name: db, image: "registry.example/db:16.4" }]
    - |
      # The API server rejects these.
      apiVersion: v1
      kind: Pod
      metadata: { name: web, labels: { app: web } }
      spec:
        topologySpreadConstraints:
          - { maxSkew: 0, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
          #            ^ spread constraint of `web` has a `maxSkew` below 1
          - { maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
          #   ^^^^^^^ spread constraint of `web` has no `topologyKey`
          - { maxSkew: 1, minDomains: 0, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
          #                           ^ spread constraint of `web` has a `minDomains` below 1
          - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: Never, labelSelector: { matchLabels: { app: web } } }
          #                                                     ^^^^^ spread constraint of `web` has the invalid `whenUnsatisfiable` value `Never`
        containers: [{ name: web, image: "registry.example/web:1.4.2" }]
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web, tier: front } }
          spec:
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: web } } }
              - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchExpressions: [{ key: tier, operator: In, values: [front, back] }] } }
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
    - |
      # Every pod of the namespace; a label that the controller adds; a placeholder.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {} }
              - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchExpressions: [{ key: apps.kubernetes.io/pod-index, operator: In, values: ["0", "1"] }] } }
              - { maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: '${APP}' } } }
            containers: [{ name: db, image: "registry.example/db:16.4" }]
