# Software whose members need a quorum.
# See `SYSTEMS` in src/checks/reliability/quorum.rs.
type: Quorum
rows:
  - name: etcd
    repositories: [coreos/etcd, etcd, etcd-development/etcd, bitnami/etcd, bitnamilegacy/etcd]
    all-vote: true
    sign: null
  - name: ZooKeeper
    repositories: [zookeeper, bitnami/zookeeper, bitnamilegacy/zookeeper]
    all-vote: true
    sign: null
  - name: Consul
    repositories: [consul, hashicorp/consul, hashicorp/consul-enterprise]
    all-vote: true
    sign: !Some '-server'
  - name: MongoDB
    repositories: [mongo, mongodb/mongodb-community-server]
    # An arbiter can run in another workload.
    all-vote: false
    sign: !Some '--replSet'
  - name: CockroachDB
    repositories: [cockroachdb/cockroach]
    # Ranges of data vote, each with three replicas.
    all-vote: false
    sign: null
  - name: Kafka
    repositories: [apache/kafka, confluentinc/cp-kafka]
    # Brokers can also be controllers.
    all-vote: false
    sign: !Some KAFKA_PROCESS_ROLES
