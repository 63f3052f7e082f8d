summary: Ceph uses every empty disk on the nodes
severity: warning
default: on
since: 0.1.0
docs: |
  With `useAllNodes` and `useAllDevices`, the operator formats every empty disk on every node, even disks that you added
  for another purpose. Changing a node label or taint also moves data.

  List the nodes and their disks by `/dev/disk/by-id`, or use a strict `devicePathFilter`. Clusters on claims do not use
  these fields.

  - `list-ignored`: `useAllNodes: true` overrides the node list.
  - `wipe`: `wipeDevicesFromOtherClusters` erases another cluster's data.
  - `all-nodes` (info): only a device filter limits the disks.
  - `chosen-nodes` (info): only affinity limits the nodes.
  - `unstable-name` (info): the device name can change at each boot.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#storage-selection-settings

target: object
kinds: [ceph.rook.io/CephCluster, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]

help: |
  list the nodes and their disks:
  storage:
    useAllNodes: false
    useAllDevices: false
    nodes:
      - name: node-1
        devices: [{ name: /dev/disk/by-id/nvme-eui.0001 }]
cases:
  every-disk: {}
  chosen-nodes: { severity: info }
  all-nodes: { severity: info }
  list-ignored: {}
  wipe: { help: "remove `wipeDevicesFromOtherClusters` and wipe such disks manually" }
  unstable-name: { severity: info, help: "use the disk's path in `/dev/disk/by-id`" }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          useAllNodes: true
          useAllDevices: true
          #              ^^^^ CephCluster `rook-ceph` formats every empty disk on every node
          deviceFilter: ""
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            cleanupPolicy: { wipeDevicesFromOtherClusters: true }
            #                                              ^^^^ Ceph cluster `storage` wipes disks that belong to other Ceph clusters
            storage:
              useAllNodes: true
              #            ^^^^ HelmRelease `storage` uses all nodes and ignores its node list
              nodes: [{ name: a, devices: [{ name: sda }] }]
            # ----- this list is ignored
              #                                    ^^^ info: device name `sda` might refer to another disk after a reboot
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        placement: { all: { nodeAffinity: {} } }
        storage:
          useAllNodes: true
          useAllDevices: true
          #              ^^^^ info: CephCluster `rook-ceph` formats every empty disk on every node
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          useAllDevices: true
          #              ^^^^ CephCluster `rook-ceph` formats every empty disk on the listed nodes
          nodes: [{ name: a }, { name: b, devicePathFilter: ^/dev/disk/by-id/nvme- }]
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: second, namespace: rook-ceph }
      spec:
        storage: { useAllNodes: true, deviceFilter: ^nvme }
        #                       ^^^^ info: CephCluster `second` uses all nodes, so a label or taint change can move data
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          useAllNodes: false
          useAllDevices: false
          nodes: [{ name: a, devices: [{ name: /dev/disk/by-id/nvme-eui.0001 }] }, { name: b, devices: [{ name: /dev/disk/by-id/nvme-eui.0002 }] }]
    - |
      # Disks from claims.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        storage:
          useAllNodes: true
          useAllDevices: true
          storageClassDeviceSets: [{ name: disks, count: 3 }]
