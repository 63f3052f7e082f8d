summary: Topology spread constraint can leave pods Pending
severity: info
default: opt-in
since: 0.1.0
docs: |
  With `whenUnsatisfiable: DoNotSchedule`, a pod is not scheduled if it would make the spread uneven. During a zone
  outage or in a small cluster, replacement pods stay Pending.

  `ScheduleAnyway` prefers an even spread but does not require it. Quorum members should keep the hard constraint, so
  suppress the finding for them.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
peers:
  datree: [EKS_INVALID_VALUE_DONOOTSCHEDULE]

target: pod
message: pods of {kind} `{name}` stay Pending if they cannot be spread
help: |
  make the spread a preference:
  topologySpreadConstraints:
    - whenUnsatisfiable: ScheduleAnyway
assert:
  properties:
    topologySpreadConstraints:
      items:
        properties: { whenUnsatisfiable: { not: { const: DoNotSchedule } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api, labels: { app: api } }
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            #                  ^^^^^^^^^^^^^ pods of Pod `api` stay Pending if they cannot be spread
            labelSelector: { matchLabels: { app: api } }
        containers: [{ name: api, image: "registry.example/api:1.4.2" }]
    - |
      # The second of two.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: web } } }
              - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
              #                                                                       ^^^^^^^^^^^^^ pods of Deployment `web` stay Pending if they cannot be spread
            containers: [{ name: web, image: "registry.example/web:1.4.2" }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api, labels: { app: api } }
      spec:
        topologySpreadConstraints:
          - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: api } } }
        containers: [{ name: api, image: "registry.example/api:1.4.2" }]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        topologySpreadConstraints: []
        containers: [{ name: api, image: "registry.example/api:1.4.2" }]
