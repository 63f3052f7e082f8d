summary: Velero schedule has no backup storage location
severity: error
default: on
since: 0.1.0
docs: |
  Velero writes a backup to the BackupStorageLocation that the schedule names, or to the default location. If that
  location does not exist, every backup ends in `FailedValidation` while the schedule looks healthy.

  The default is the location with `default: true`. Otherwise it is the value of the server's
  `--default-backup-storage-location` flag (`default` if unset).

  A location might be defined outside the checked files. A missing one is an error if `seaworthy.yaml` declares the
  cluster complete, or if its name is one letter from an existing name. It is a warning if the files define other
  locations.
links:
  - https://velero.io/docs/main/api-types/backupstoragelocation/
  - https://velero.io/docs/main/locations/
help: |
  refer to an existing location:
  spec:
    template:
      storageLocation: offsite
cases:
  near-miss: {}
  object: {}
  default: {help: "set `storageLocation`, or mark one location with `default: true`"}
examples:
  bad:
    - |
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: offsite, namespace: velero}
      #                ------- BackupStorageLocation `offsite` defined here
      spec: {provider: aws, objectStorage: {bucket: backups}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: "0 2 * * *"
        template:
          storageLocation: ofsite
          #                ^^^^^^ BackupStorageLocation `ofsite` does not exist; did you mean `offsite`?
    - |
      # A location exists but is not the default.
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: offsite, namespace: velero}
      #                ------- not the default location
      spec: {provider: aws, objectStorage: {bucket: backups}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: "0 2 * * *"
        template:
        #^^^^^^^ warning: Schedule `nightly` has no storage location, and there is no default
          includedNamespaces: [shop]
  good:
    - |
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: default, namespace: velero}
      spec: {provider: aws, objectStorage: {bucket: backups}}
      ---
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: offsite, namespace: velero}
      spec: {provider: aws, objectStorage: {bucket: backups}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: weekly, namespace: velero}
      spec: {schedule: "0 2 * * 0", template: {storageLocation: offsite}}
    - |
      # The server sets the default location.
      apiVersion: velero.io/v1
      kind: BackupStorageLocation
      metadata: {name: offsite, namespace: velero}
      spec: {provider: aws, objectStorage: {bucket: backups}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: velero, namespace: velero}
      spec:
        selector: {matchLabels: {app: velero}}
        template:
          metadata: {labels: {app: velero}}
          spec: {containers: [{name: velero, image: "velero/velero:v1.16.2", args: [server, --default-backup-storage-location=offsite]}]}
    - |
      # The schedule's locations are defined elsewhere.
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {}}
