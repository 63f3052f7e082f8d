summary: Backups are only snapshots in the same storage
severity: warning
default: on
since: 0.1.0
docs: |
  Ceph, Longhorn, ZFS, LVM and similar systems store a snapshot in the same pool as its volume. The snapshot can undo a
  bad deployment, but it is lost with the pool, array or cluster. With `deletionPolicy: Delete` in the snapshot class,
  it is also deleted with the namespace.

  Not reported:

  - Cloud snapshots (EBS, Persistent Disk, Azure Disk), which are stored separately.
  - Ceph pools that are mirrored to another site.
  - Data that is also copied elsewhere: by VolSync, K8up, Stash, a dump, a Longhorn `backup` job, or Velero with
    `snapshotMoveData` or file system backup.
links:
  - https://velero.io/docs/main/csi-snapshot-data-movement/
  - https://longhorn.io/docs/latest/snapshots-and-backups/scheduling-backups-and-snapshots/
  - https://backube.github.io/snapscheduler/
help: copy the data elsewhere with Velero's `snapshotMoveData`, VolSync or Longhorn backups
cases:
  schedule: {}
  longhorn: {}
  velero: {}
examples:
  bad:
    - |
      apiVersion: snapscheduler.backube/v1
      kind: SnapshotSchedule
      metadata: {name: hourly, namespace: shop}
      spec:
        schedule: "0 * * * *"
        snapshotTemplate:
          snapshotClassName: csi-rbdplugin-snapclass
          #                  ^^^^^^^^^^^^^^^^^^^^^^^ SnapshotSchedule `hourly` stores its only snapshots in the same storage as the volumes
      ---
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: csi-rbdplugin-snapclass}
      driver: rook-ceph.rbd.csi.ceph.com
      #       -------------------------- `rook-ceph.rbd.csi.ceph.com` stores snapshots locally
      deletionPolicy: Delete
    - |
      apiVersion: longhorn.io/v1beta2
      kind: RecurringJob
      metadata: {name: hourly, namespace: longhorn-system}
      spec:
        cron: "0 * * * *"
        task: snapshot
        #     ^^^^^^^^ RecurringJob `hourly` stores its only snapshots in the same storage as the volumes
        groups: [default]
        retain: 24
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: "0 2 * * *"
        template:
          snapshotVolumes: true
          #^^^^^^^^^^^^^^ Schedule `nightly` stores its only snapshots in the same storage as the volumes
      ---
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: zfs, labels: {velero.io/csi-volumesnapshot-class: "true"}}
      driver: zfs.csi.openebs.io
      #       ------------------ `zfs.csi.openebs.io` stores snapshots locally
      deletionPolicy: Retain
  good:
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {includedNamespaces: [shop], snapshotMoveData: true}}
      ---
      apiVersion: snapscheduler.backube/v1
      kind: SnapshotSchedule
      metadata: {name: hourly, namespace: shop}
      spec: {schedule: "0 * * * *", snapshotTemplate: {snapshotClassName: ceph}}
      ---
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: ceph}
      driver: rook-ceph.rbd.csi.ceph.com
      deletionPolicy: Delete
    - |
      # Cloud snapshots are stored separately.
      apiVersion: snapscheduler.backube/v1
      kind: SnapshotSchedule
      metadata: {name: hourly, namespace: shop}
      spec: {schedule: "0 * * * *", snapshotTemplate: {snapshotClassName: ebs}}
      ---
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: ebs}
      driver: ebs.csi.aws.com
      deletionPolicy: Delete
    - |
      # Mirrored to another site.
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {}}
      ---
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: ceph}
      driver: rook-ceph.rbd.csi.ceph.com
      deletionPolicy: Delete
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: {name: replicapool, namespace: rook-ceph}
      spec: {replicated: {size: 3}, mirroring: {enabled: true, mode: image, peers: {secretNames: [site-b]}}}
