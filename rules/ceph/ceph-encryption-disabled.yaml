summary: Ceph traffic or disks are not encrypted
severity: info
default: opt-in
since: 0.1.0
docs: |
  Ceph daemons send all volume data to each other several times. Without encryption, it can be read on a shared network
  and from discarded disks.

  Enable encryption for connections (kernel 5.11 or later) and for disks. A dedicated network or an encrypting network
  plugin also protects the traffic, but the rule cannot detect them.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#network-configuration-settings
  - https://rook.io/docs/rook/latest/Storage-Configuration/Advanced/key-management-system/

target: object
kinds: [ceph.rook.io/CephCluster, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]

help: |
  encrypt connections:
  network:
    connections:
      encryption: { enabled: true }
      requireMsgr2: true
cases:
  network: {}
  disks:
    help: |
      encrypt the disks:
      storage:
        config:
          encryptedDevice: "true"

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        network: { connections: { encryption: { enabled: false } } }
        #                                                ^^^^^ Ceph cluster `rook-ceph` does not encrypt its network traffic
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        network: { connections: { encryption: { enabled: true } } }
        storage:
      # ^^^^^^^ Ceph cluster `rook-ceph` does not encrypt its disks
          storageClassDeviceSets: [{ name: a, encrypted: true }, { name: b }]
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        network: { connections: { encryption: { enabled: true }, requireMsgr2: true } }
        storage: { useAllNodes: false, config: { encryptedDevice: "true" } }
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        network: { connections: { encryption: { enabled: true } } }
        storage: { storageClassDeviceSets: [{ name: a, encrypted: true }] }
