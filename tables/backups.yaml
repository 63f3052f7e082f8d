# Custom resources for backups and databases. Fields are JSON pointers; `*` matches every list item and mapping entry.

# Kinds that create backups or configure their destination.
# - paused: the field that suspends backups.
# - endpoints: fields with the destination URL or host.
products:
  # https://velero.io/docs/main/api-types/
  velero.io/Schedule: { paused: /spec/paused }
  velero.io/BackupStorageLocation: { endpoints: [/spec/config/s3Url, /spec/config/storageAccountURI] }
  # https://docs.k8up.io/k8up/references/api-reference.html
  k8up.io/Schedule:
    endpoints:
      - /spec/backend/s3/endpoint
      - /spec/backend/rest/url
      - /spec/backup/backend/s3/endpoint
      - /spec/backup/backend/rest/url
  k8up.io/Backup: { endpoints: [/spec/backend/s3/endpoint, /spec/backend/rest/url] }
  # https://volsync.readthedocs.io/en/stable/usage/
  volsync.backube/ReplicationSource: { paused: /spec/paused }
  # https://backube.github.io/snapscheduler/usage.html
  snapscheduler.backube/SnapshotSchedule: { paused: /spec/disabled }
  # https://cloudnative-pg.io/documentation/current/cloudnative-pg.v1/, https://cloudnative-pg.io/plugin-barman-cloud/docs/
  postgresql.cnpg.io/ScheduledBackup: { paused: /spec/suspend }
  postgresql.cnpg.io/Cluster: { endpoints: [/spec/backup/barmanObjectStore/endpointURL] }
  barmancloud.cnpg.io/ObjectStore: { endpoints: [/spec/configuration/endpointURL] }
  # https://docs.percona.com/percona-operators/
  pxc.percona.com/PerconaXtraDBCluster: { endpoints: [/spec/backup/storages/*/s3/endpointUrl] }
  ps.percona.com/PerconaServerMySQL: { endpoints: [/spec/backup/storages/*/s3/endpointUrl] }
  psmdb.percona.com/PerconaServerMongoDB: { endpoints: [/spec/backup/storages/*/s3/endpointUrl] }
  pgv2.percona.com/PerconaPGCluster: { endpoints: [/spec/backups/pgbackrest/repos/*/s3/endpoint] }
  # https://access.crunchydata.com/documentation/postgres-operator/latest/references/crd/5.8.x/postgrescluster
  postgres-operator.crunchydata.com/PostgresCluster: { endpoints: [/spec/backups/pgbackrest/repos/*/s3/endpoint] }
  # https://github.com/mariadb-operator/mariadb-operator/blob/main/docs/api_reference.md
  k8s.mariadb.com/Backup: { paused: /spec/schedule/suspend, endpoints: [/spec/storage/s3/endpoint] }
  k8s.mariadb.com/PhysicalBackup: { paused: /spec/schedule/suspend, endpoints: [/spec/storage/s3/endpoint] }
  # https://longhorn.io/docs/latest/snapshots-and-backups/backup-and-restore/set-backup-target/
  longhorn.io/BackupTarget: { endpoints: [/spec/backupTargetURL] }
  # https://docs.kasten.io/latest/api/
  config.kio.kasten.io/Policy: { paused: /spec/paused }
  config.kio.kasten.io/Profile: { endpoints: [/spec/locationSpec/objectStore/endpoint] }
  # https://stash.run/docs/latest/concepts/crds/, https://kubestash.com/docs/latest/concepts/crds/
  stash.appscode.com/BackupConfiguration: { paused: /spec/paused }
  stash.appscode.com/Repository: { endpoints: [/spec/backend/s3/endpoint] }
  core.kubestash.com/BackupConfiguration: { paused: /spec/paused }
  storage.kubestash.com/BackupStorage: { endpoints: [/spec/storage/s3/endpoint] }
  # https://github.com/home-operations/kopiur
  kopiur.home-operations.com/SnapshotPolicy: {}
  kopiur.home-operations.com/Repository: { endpoints: [/spec/backend/s3/endpoint, /spec/backend/filesystem/volume/nfs/server] }
  kopiur.home-operations.com/ClusterRepository: { endpoints: [/spec/backend/s3/endpoint, /spec/backend/filesystem/volume/nfs/server] }
  # https://ranchermanager.docs.rancher.com/reference-guides/cluster-configuration/rancher-server-configuration/rke2-cluster-configuration
  provisioning.cattle.io/Cluster: { endpoints: [/spec/rkeConfig/etcd/s3/endpoint] }

# Databases that an operator runs.
# - section: backups require one of these fields.
# - enabled: a switch that can disable all backups.
# - schedules: recurring backups require one of these fields.
# - made-by: other kinds that create backups, with the field that refers to the database.
# - replica: a field that is set if the database replicates another one, which has its own backups.
databases:
  # https://cloudnative-pg.io/documentation/current/backup/
  postgresql.cnpg.io/Cluster:
    section: [/spec/backup/barmanObjectStore, /spec/backup/volumeSnapshot, /spec/plugins]
    made-by: { postgresql.cnpg.io/ScheduledBackup: /spec/cluster/name }
    replica: /spec/replica/enabled
  # https://postgres-operator.readthedocs.io/en/latest/reference/cluster_manifest/
  acid.zalan.do/postgresql:
    section: [/spec/enableLogicalBackup, /spec/env, /spec/clone/s3_wal_path]
    replica: /spec/standby
  # https://access.crunchydata.com/documentation/postgres-operator/latest/tutorials/backups-disaster-recovery/backups
  postgres-operator.crunchydata.com/PostgresCluster:
    section: [/spec/backups]
    schedules: [/spec/backups/pgbackrest/repos/*/schedules, /spec/backups/snapshots]
    replica: /spec/standby/enabled
  # https://docs.percona.com/percona-operators/
  pgv2.percona.com/PerconaPGCluster:
    section: [/spec/backups/pgbackrest]
    enabled: /spec/backups/enabled
    schedules: [/spec/backups/pgbackrest/repos/*/schedules]
    replica: /spec/standby/enabled
  pxc.percona.com/PerconaXtraDBCluster:
    section: [/spec/backup]
    enabled: /spec/backup/enabled
    schedules: [/spec/backup/schedule/*]
  ps.percona.com/PerconaServerMySQL:
    section: [/spec/backup]
    enabled: /spec/backup/enabled
    schedules: [/spec/backup/schedule/*]
  psmdb.percona.com/PerconaServerMongoDB:
    section: [/spec/backup]
    enabled: /spec/backup/enabled
    schedules: [/spec/backup/tasks/*]
    replica: /spec/unmanaged
  # https://dev.mysql.com/doc/mysql-operator/en/mysql-operator-properties.html
  mysql.oracle.com/InnoDBCluster:
    section: [/spec/backupSchedules]
    schedules: [/spec/backupSchedules/*]
  # https://github.com/mariadb-operator/mariadb-operator/blob/main/docs/backup.md
  k8s.mariadb.com/MariaDB:
    made-by: { k8s.mariadb.com/Backup: /spec/mariaDbRef/name, k8s.mariadb.com/PhysicalBackup: /spec/mariaDbRef/name }
  # https://operator.docs.scylladb.com/stable/
  scylla.scylladb.com/ScyllaCluster:
    section: [/spec/backups]

# Commands that copy data elsewhere. The words of an entry must occur in the command line in this order.
dumps:
  - barman-cloud-backup
  - borg
  - borgmatic
  - clickhouse-backup
  - cockroach backup
  - duplicity
  - etcdctl snapshot
  - etcdutl snapshot
  - influx backup
  - influxd backup
  - k0s backup
  - kopia
  - mariabackup
  - mariadb-backup
  - mariadb-dump
  - mongodump
  - mysqldump
  - neo4j-admin backup
  - neo4j-admin dump
  - pg_basebackup
  - pg_dump
  - pg_dumpall
  - pgbackrest
  - rclone
  - redis-cli --rdb
  - restic
  - talosctl etcd snapshot
  - velero backup
  - wal-g
  - xtrabackup
