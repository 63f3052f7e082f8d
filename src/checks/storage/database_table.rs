//! Facts about official database images.

/// A database and the location of its data.
pub(super) struct Database {
    /// Its name in messages.
    pub(super) name: &'static str,
    /// Its official and vendor image repositories, without Docker Hub's `library/`.
    pub(super) repositories: &'static [&'static str],
    /// Its default data directory.
    pub(super) directory: Directory,
    /// Variables that override the directory.
    pub(super) variables: &'static [&'static str],
    /// Flags that override the directory.
    pub(super) flags: &'static [&'static str],
    /// The names of its server binaries, other than the image's entrypoint.
    pub(super) servers: &'static [&'static str],
    /// Whether the image declares the directory as a volume, which hides mounts above it.
    pub(super) image_volume: bool,
    /// Whether it is often used as a disposable cache or queue.
    pub(super) may_be_lost: bool,
}

/// A default data directory.
pub(super) enum Directory {
    /// A fixed path.
    At(&'static str),
    /// The first path up to this major version, then the second, with `{}` replaced by the major version.
    Since(u32, &'static str, &'static str),
    /// By major version; not known for others.
    By(&'static [(u32, &'static str)]),
    /// No default: it must be configured.
    Told,
}

const NONE: Database = Database {
    name: "",
    repositories: &[],
    directory: Directory::Told,
    variables: &[],
    flags: &[],
    servers: &[],
    image_volume: false,
    may_be_lost: false,
};

pub(super) const DATABASES: &[Database] = &[
    Database {
        name: "PostgreSQL",
        repositories: &[
            "ankane/pgvector",
            "ferretdb/postgres-documentdb",
            "immich-app/postgres",
            "pgvector/pgvector",
            "tensorchord/pgvecto-rs",
            "postgis/postgis",
            "postgres",
            "timescale/timescaledb",
        ],
        directory: Directory::Since(
            17,
            "/var/lib/postgresql/data",
            "/var/lib/postgresql/{}/docker",
        ),
        variables: &["PGDATA"],
        flags: &["-D"],
        servers: &["postgres"],
        image_volume: true,
        ..NONE
    },
    Database {
        name: "PostgreSQL",
        repositories: &["bitnami/postgresql", "bitnamilegacy/postgresql"],
        directory: Directory::At("/bitnami/postgresql"),
        variables: &["PGDATA", "POSTGRESQL_DATA_DIR", "POSTGRESQL_VOLUME_DIR"],
        ..NONE
    },
    Database {
        name: "MySQL",
        repositories: &[
            "mysql",
            "mysql/mysql-server",
            "percona",
            "percona/percona-server",
        ],
        directory: Directory::At("/var/lib/mysql"),
        flags: &["--datadir"],
        servers: &["mysqld"],
        image_volume: true,
        ..NONE
    },
    Database {
        name: "MariaDB",
        repositories: &["mariadb"],
        directory: Directory::At("/var/lib/mysql"),
        flags: &["--datadir"],
        servers: &["mariadbd", "mysqld"],
        image_volume: true,
        ..NONE
    },
    Database {
        name: "MySQL",
        repositories: &["bitnami/mysql", "bitnamilegacy/mysql"],
        directory: Directory::At("/bitnami/mysql"),
        ..NONE
    },
    Database {
        name: "MariaDB",
        repositories: &["bitnami/mariadb", "bitnamilegacy/mariadb"],
        directory: Directory::At("/bitnami/mariadb"),
        ..NONE
    },
    Database {
        name: "MongoDB",
        repositories: &[
            "mongo",
            "mongodb/mongodb-community-server",
            "percona/percona-server-mongodb",
        ],
        directory: Directory::At("/data/db"),
        flags: &["--dbpath"],
        servers: &["mongod"],
        image_volume: true,
        ..NONE
    },
    Database {
        name: "Redis",
        repositories: &[
            "eqalpha/keydb",
            "redis",
            "redis/redis-stack-server",
            "valkey",
            "valkey/valkey",
        ],
        directory: Directory::At("/data"),
        flags: &["--dir"],
        servers: &["keydb-server", "redis-server", "valkey-server"],
        image_volume: true,
        may_be_lost: true,
        ..NONE
    },
    Database {
        name: "Elasticsearch",
        repositories: &["elasticsearch", "elasticsearch/elasticsearch"],
        directory: Directory::At("/usr/share/elasticsearch/data"),
        variables: &["path.data"],
        ..NONE
    },
    Database {
        name: "OpenSearch",
        repositories: &["opensearchproject/opensearch"],
        directory: Directory::At("/usr/share/opensearch/data"),
        variables: &["path.data"],
        ..NONE
    },
    Database {
        name: "Cassandra",
        repositories: &["cassandra"],
        directory: Directory::At("/var/lib/cassandra"),
        servers: &["cassandra"],
        image_volume: true,
        ..NONE
    },
    Database {
        name: "ClickHouse",
        repositories: &["clickhouse/clickhouse-server"],
        directory: Directory::At("/var/lib/clickhouse"),
        servers: &["clickhouse-server"],
        ..NONE
    },
    Database {
        name: "InfluxDB",
        repositories: &["influxdb"],
        directory: Directory::By(&[(1, "/var/lib/influxdb"), (2, "/var/lib/influxdb2")]),
        variables: &[
            "INFLUXDB_DATA_DIR",
            "INFLUXD_BOLT_PATH",
            "INFLUXD_ENGINE_PATH",
        ],
        servers: &["influxd"],
        ..NONE
    },
    Database {
        name: "Neo4j",
        repositories: &["neo4j"],
        directory: Directory::At("/data"),
        variables: &["NEO4J_server_directories_data"],
        ..NONE
    },
    Database {
        name: "CouchDB",
        repositories: &["couchdb"],
        directory: Directory::At("/opt/couchdb/data"),
        ..NONE
    },
    Database {
        name: "RabbitMQ",
        repositories: &["rabbitmq"],
        directory: Directory::At("/var/lib/rabbitmq"),
        variables: &["RABBITMQ_MNESIA_BASE", "RABBITMQ_MNESIA_DIR"],
        servers: &["rabbitmq-server"],
        image_volume: true,
        may_be_lost: true,
        ..NONE
    },
    Database {
        name: "ZooKeeper",
        repositories: &["zookeeper"],
        directory: Directory::At("/data"),
        variables: &["ZOO_DATA_DIR"],
        servers: &["zkServer.sh"],
        image_volume: true,
        ..NONE
    },
    Database {
        name: "etcd",
        repositories: &["coreos/etcd", "etcd", "etcd-development/etcd"],
        variables: &["ETCD_DATA_DIR"],
        flags: &["--data-dir"],
        servers: &["etcd"],
        ..NONE
    },
];
