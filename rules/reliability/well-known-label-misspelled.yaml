summary: Well-known node label is misspelled
severity: warning
default: on
since: 0.1.0
docs: |
  The API server accepts a misspelled node label, but no node matches it. In a node selector, the pod stays Pending. In
  a spread constraint, pods are not spread, or stay Pending with `DoNotSchedule`.

  The rule reports unknown keys within two letters of a `kubernetes.io` label. It also reports known names with the
  wrong prefix, such as `topology.kubernetes.io/hostname`.
links:
  - https://kubernetes.io/docs/reference/labels-annotations-taints/

target: pod
needs: [affinity, nodeSelector, topologySpreadConstraints]
help: |
  correct the label:
  nodeSelector:
    topology.kubernetes.io/zone: eu-central-1a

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
          spec:
            nodeSelector:
              kubernetes.io/archs: arm64
            # ^^^^^^^^^^^^^^^^^^^ Deployment `web` uses the unknown node label `kubernetes.io/archs`
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - matchExpressions:
                        - { key: topology.kubernetes.io/zones, operator: In, values: [a] }
                        #        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Deployment `web` uses the unknown node label `topology.kubernetes.io/zones`
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 1
                    podAffinityTerm:
                      topologyKey: topology.kubernetes.io/hostname
                      #            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Deployment `web` uses the unknown node label `topology.kubernetes.io/hostname`
                      labelSelector: { matchLabels: { app: web } }
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernets.io/hostname
                #            ^^^^^^^^^^^^^^^^^^^^^ Deployment `web` uses the unknown node label `kubernets.io/hostname`
                whenUnsatisfiable: DoNotSchedule
                labelSelector: { matchLabels: { app: web } }
            containers:
              - name: web
                image: registry.example/web:1.4.2
    - |
      # The name is right, but the prefix belongs to another label.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: render }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - weight: 1
                        preference:
                          matchExpressions:
                            - { key: kubernetes.io/instance-type, operator: In, values: [m7i.large] }
                            #        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ CronJob `render` uses the unknown node label `kubernetes.io/instance-type`
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - topologyKey: failure-domain.beta.kubernetes.io/hostname
                      #              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ CronJob `render` uses the unknown node label `failure-domain.beta.kubernetes.io/hostname`
                        labelSelector: { matchLabels: { app: cache } }
                containers:
                  - { name: render, image: registry.example/render:1.4.2 }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        nodeSelector:
          beta.kubernetes.io/os: linux
          kubernetes.io/os: linux
          node-role.kubernetes.io/worker: ""
          node-role.kubernetes.io/masters: ""
          topology.ebs.csi.aws.com/zone: a
          node.kubernetes.io/pool: a
          kubernetes.io/role: a
          zone: a
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }
              - { topologyKey: '${TOPOLOGY}', labelSelector: { matchLabels: { app: web } } }
        containers:
          - name: web
            image: registry.example/web:1.4.2
    - |
      # Labels that clouds, controllers and people give to nodes; and one of pods.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { kubernetes.io/archs: a } }
        template:
          metadata: { labels: { kubernetes.io/archs: a } }
          spec:
            nodeSelector:
              cloud.google.com/gke-nodepool: db
              karpenter.sh/capacity-type: on-demand
              node.kubernetes.io/role: db
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: topology.kubernetes.io/rack, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { kubernetes.io/archs: a } } }
            containers:
              - { name: db, image: registry.example/db:16.4 }
