# Database images, and where they store their data.
# See `DATABASES` in src/checks/storage/database_table.rs.
type: Database
defaults: {directory: !Configured [], variables: [], flags: [], servers: [], image-volume: false, may-be-lost: false}
rows:
  - name: PostgreSQL
    repositories: [ankane/pgvector, ferretdb/postgres-documentdb, immich-app/postgres, pgvector/pgvector, tensorchord/pgvecto-rs,
      postgis/postgis, postgres, timescale/timescaledb]
    directory: !Since [17, /var/lib/postgresql/data, '/var/lib/postgresql/{}/docker']
    variables: [PGDATA]
    flags: ['-D']
    servers: [postgres]
    image-volume: true
  - name: PostgreSQL
    repositories: [bitnami/postgresql, bitnamilegacy/postgresql]
    directory: !At /bitnami/postgresql
    variables: [PGDATA, POSTGRESQL_DATA_DIR, POSTGRESQL_VOLUME_DIR]
  - name: MySQL
    repositories: [mysql, mysql/mysql-server, percona, percona/percona-server]
    directory: !At /var/lib/mysql
    flags: ['--datadir']
    servers: [mysqld]
    image-volume: true
  - name: MariaDB
    repositories: [mariadb]
    directory: !At /var/lib/mysql
    flags: ['--datadir']
    servers: [mariadbd, mysqld]
    image-volume: true
  - name: MySQL
    repositories: [bitnami/mysql, bitnamilegacy/mysql]
    directory: !At /bitnami/mysql
  - name: MariaDB
    repositories: [bitnami/mariadb, bitnamilegacy/mariadb]
    directory: !At /bitnami/mariadb
  - name: MongoDB
    repositories: [mongo, mongodb/mongodb-community-server, percona/percona-server-mongodb]
    directory: !At /data/db
    flags: ['--dbpath']
    servers: [mongod]
    image-volume: true
  - name: Redis
    repositories: [eqalpha/keydb, redis, redis/redis-stack-server, valkey, valkey/valkey]
    directory: !At /data
    flags: ['--dir']
    servers: [keydb-server, redis-server, valkey-server]
    image-volume: true
    may-be-lost: true
  - name: Elasticsearch
    repositories: [elasticsearch, elasticsearch/elasticsearch]
    directory: !At /usr/share/elasticsearch/data
    variables: [path.data]
  - name: OpenSearch
    repositories: [opensearchproject/opensearch]
    directory: !At /usr/share/opensearch/data
    variables: [path.data]
  - name: Cassandra
    repositories: [cassandra]
    directory: !At /var/lib/cassandra
    servers: [cassandra]
    image-volume: true
  - name: ClickHouse
    repositories: [clickhouse/clickhouse-server]
    directory: !At /var/lib/clickhouse
    servers: [clickhouse-server]
  - name: InfluxDB
    repositories: [influxdb]
    directory: !By {1: /var/lib/influxdb, 2: /var/lib/influxdb2}
    variables: [INFLUXDB_DATA_DIR, INFLUXD_BOLT_PATH, INFLUXD_ENGINE_PATH]
    servers: [influxd]
  - name: Neo4j
    repositories: [neo4j]
    directory: !At /data
    variables: [NEO4J_server_directories_data]
  - name: CouchDB
    repositories: [couchdb]
    directory: !At /opt/couchdb/data
  - name: RabbitMQ
    repositories: [rabbitmq]
    directory: !At /var/lib/rabbitmq
    variables: [RABBITMQ_MNESIA_BASE, RABBITMQ_MNESIA_DIR]
    servers: [rabbitmq-server]
    image-volume: true
    may-be-lost: true
  - name: ZooKeeper
    repositories: [zookeeper]
    directory: !At /data
    variables: [ZOO_DATA_DIR]
    servers: [zkServer.sh]
    image-volume: true
  - name: etcd
    repositories: [coreos/etcd, etcd, etcd-development/etcd]
    variables: [ETCD_DATA_DIR]
    flags: ['--data-dir']
    servers: [etcd]
