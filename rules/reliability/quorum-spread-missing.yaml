summary: Quorum members are not spread or have an even count
severity: warning
default: on
since: 0.1.0
docs: |
  Systems such as etcd, ZooKeeper and Consul need a majority of their members. Run three or five, and separate them with
  a topology spread constraint or pod anti-affinity.

  - `together`: members can share a node, so one drain or failure can break the quorum.
  - `two`: losing either member stops both, which is worse than having one.
  - `even`: four members tolerate only as many failures as three.

  The rule recognizes official images. It checks the count only for etcd, ZooKeeper and Consul, because other systems
  have non-voting members. Spreading is not required in a declared single-node cluster. If the scheduler has
  `defaultConstraints`, the severity is `info`.
links:
  - https://etcd.io/docs/latest/faq/#why-an-odd-number-of-cluster-members
  - https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_designing
  - https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/

target: pod
kinds: [apps/StatefulSet]
silences: [pod-spread-missing]
help: |
  keep the members on different nodes:
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector: { matchLabels: { app: zookeeper } } # as in the template's labels
cases:
  together: {}
  two:
    help: run one member, or three
  even:
    help: run an odd number of members

examples:
  bad:
    - |
      # The scheduler's default constraints spread pods if possible.
      apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      profiles:
        - pluginConfig:
            - name: PodTopologySpread
              args:
                defaultingType: List
                defaultConstraints: [{ maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway }]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: zk }
      spec:
        replicas: 3
        serviceName: zk
        selector: { matchLabels: { app: zk } }
        template:
          metadata: { labels: { app: zk } }
          spec:
        # ^^^^ info: all 3 members of ZooKeeper `zk` can run on one node
            containers:
              - name: zk
                image: zookeeper:3.9.3
                #      --------------- ZooKeeper runs here
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: zk }
      spec:
        replicas: 3
        serviceName: zk
        selector: { matchLabels: { app: zk } }
        template:
          metadata: { labels: { app: zk } }
          spec:
        # ^^^^ all 3 members of ZooKeeper `zk` can run on one node
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: kafka } } }
            containers:
              - name: zk
                image: zookeeper:3.9.3
                #      --------------- ZooKeeper runs here
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: etcd }
      spec:
        replicas: 2
        #         ^ etcd `etcd` has 2 members, so a failure of either stops it
        serviceName: etcd
        selector: { matchLabels: { app: etcd } }
        template:
          metadata: { labels: { app: etcd } }
          spec:
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: etcd } } }
            containers: [{ name: etcd, image: "quay.io/coreos/etcd:v3.6.1" }]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: consul }
      spec:
        replicas: 4
        #         ^ Consul `consul` has 4 members, which is only as fault tolerant as 3
        serviceName: consul
        selector: { matchLabels: { app: consul } }
        template:
          metadata: { labels: { app: consul } }
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - { weight: 100, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: consul } } } }
            containers:
              - name: consul
                image: docker.io/hashicorp/consul:1.21.0
                command: [/bin/sh, -c, "exec consul agent -server -bootstrap-expect=4"]
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: zk }
      spec:
        replicas: 3
        serviceName: zk
        selector: { matchLabels: { app: zk } }
        template:
          metadata: { labels: { app: zk } }
          spec:
            topologySpreadConstraints:
              - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: zk } } }
            containers: [{ name: zk, image: "zookeeper:3.9.3" }]
    - |
      # One member, non-voting clients and routers, a system without a quorum, and an unknown count.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: etcd }
      spec:
        serviceName: etcd
        selector: { matchLabels: { app: etcd } }
        template:
          metadata: { labels: { app: etcd } }
          spec: { containers: [{ name: etcd, image: "quay.io/coreos/etcd:v3.6.1" }] }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: consul-client }
      spec:
        replicas: 2
        serviceName: consul-client
        selector: { matchLabels: { app: consul-client } }
        template:
          metadata: { labels: { app: consul-client } }
          spec: { containers: [{ name: consul, image: "hashicorp/consul:1.21.0", args: [agent, -join, consul] }] }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: mongos }
      spec:
        replicas: 2
        serviceName: mongos
        selector: { matchLabels: { app: mongos } }
        template:
          metadata: { labels: { app: mongos } }
          spec: { containers: [{ name: mongos, image: "mongo:8.0", command: [mongos, --configdb, "config/c0:27019"] }] }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: cache }
      spec:
        replicas: 2
        serviceName: cache
        selector: { matchLabels: { app: cache } }
        template:
          metadata: { labels: { app: cache } }
          spec: { containers: [{ name: cache, image: "memcached:1.6" }] }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: later }
      spec:
        replicas: '${MEMBERS}'
        serviceName: later
        selector: { matchLabels: { app: later } }
        template:
          metadata: { labels: { app: later } }
          spec: { containers: [{ name: zk, image: "zookeeper:3.9.3" }] }
