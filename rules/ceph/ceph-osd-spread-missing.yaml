summary: Ceph OSDs can all be scheduled on one node
severity: warning
default: on
since: 0.1.0
docs: |
  OSDs on claims are ordinary pods. Without placement rules, several can run on one node while Ceph treats them as
  separate hosts.

  Add `topologySpreadConstraints` to the `placement` of each device set.

  - `preferred` (info): the constraints use only `ScheduleAnyway`.
  - `portable`: the set is marked portable, but its node-local volumes cannot move.
  - `file-system`: the claim requests a file system, but Ceph needs a block device.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/pvc-cluster/

target: object
kinds: [ceph.rook.io/CephCluster, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]

help: |
  spread the OSDs across nodes:
  placement:
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector: { matchExpressions: [{ key: app, operator: In, values: [rook-ceph-osd, rook-ceph-osd-prepare] }] }
cases:
  together: {}
  preferred: { severity: info }
  portable: { help: "set `portable: false`" }
  file-system: { help: "set `volumeMode: Block`" }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          storageClassDeviceSets:
            - name: set1
            # ^^^^ the 3 OSDs of `set1` can all run on one node
              count: 3
              portable: true
              volumeClaimTemplates: [{ spec: { storageClassName: gp3, volumeMode: Block, accessModes: [ReadWriteOnce] } }]
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          storageClassDeviceSets:
            - name: set1
            # ^^^^ info: the 3 OSDs of `set1` are spread across nodes only if possible
              count: 3
              placement:
                topologySpreadConstraints: [{ maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway }]
              volumeClaimTemplates: [{ spec: { storageClassName: gp3, volumeMode: Filesystem, accessModes: [ReadWriteOnce] } }]
              #                                                                   ^^^^^^^^^^ device set `set1` requests file systems, but Ceph needs block devices
            - name: set2
              count: 3
              portable: true
              #         ^^^^ device set `set2` is marked portable but uses node-local volumes
              volumeClaimTemplates: [{ spec: { storageClassName: local-storage, volumeMode: Block, accessModes: [ReadWriteOnce] } }]
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          storageClassDeviceSets:
            - name: set1
              count: 3
              placement:
                topologySpreadConstraints: [{ maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule }]
              volumeClaimTemplates: [{ spec: { storageClassName: gp3, volumeMode: Block, accessModes: [ReadWriteOnce] } }]
    - |
      # Placement for all OSDs, non-portable local disks, and a single disk.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        placement: { osd: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname }] } } }
        storage:
          storageClassDeviceSets:
            - name: set1
              count: 3
              volumeClaimTemplates: [{ spec: { storageClassName: gp3, volumeMode: Block, accessModes: [ReadWriteOnce] } }]
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: second, namespace: second }
      spec:
        storage:
          storageClassDeviceSets:
            - name: local
              count: 3
              portable: false
              volumeClaimTemplates: [{ spec: { storageClassName: local-storage, volumeMode: Block, accessModes: [ReadWriteOnce] } }]
            - name: one
              count: 1
              volumeClaimTemplates: [{ spec: { storageClassName: gp3, volumeMode: Block, accessModes: [ReadWriteOnce] } }]
