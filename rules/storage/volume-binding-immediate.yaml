summary: StorageClass binds volumes before pods are scheduled
severity: warning
default: on
since: 0.1.0
docs: |
  With `volumeBindingMode: Immediate` (the default), a volume is created on an arbitrary node or in an arbitrary zone.
  If the pod cannot run there, it stays Pending with `volume node affinity conflict`.

  Set `WaitForFirstConsumer` so that the scheduler places both. The field is immutable, so delete and recreate the
  class. Existing volumes are not affected.

  - `node`: the storage is node-local. Clusters declared with `nodes: 1` are skipped.
  - `zone`: the storage is zonal. Classes with `allowedTopologies` and clusters declared with `zones: 1` are skipped.

  Storage that every node can reach is not reported.
links:
  - https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode

target: object
kinds: [storage.k8s.io/StorageClass]
message: StorageClass `{name}` picks a volume's node before its pod is scheduled
help: |
  delay binding until the pod is scheduled:
  volumeBindingMode: WaitForFirstConsumer
cases:
  node:
    unless: [one-node, shared-volumes]
    when:
      self:
        required: [provisioner]
        properties:
          provisioner:
            enum:
              - directpv-min-io
              - kubernetes.io/no-provisioner
              - local.csi.aliyun.com
              - local.csi.openebs.io
              - lvm.csi.metal-stack.io
              - openebs.io/local
              - rancher.io/local-path
              - topolvm.cybozu.com
              - topolvm.io
              - zfs.csi.openebs.io
    assert: &waits
      required: [volumeBindingMode]
      properties: { volumeBindingMode: { not: { const: Immediate } } }
  zone:
    unless: [one-zone]
    message: StorageClass `{name}` picks a volume's zone before its pod is scheduled
    when:
      self:
        required: [provisioner]
        properties:
          allowedTopologies: false
          provisioner:
            enum:
              - cinder.csi.openstack.org
              - disk.csi.azure.com
              - ebs.csi.aws.com
              - kubernetes.io/aws-ebs
              - kubernetes.io/gce-pd
              - pd.csi.storage.gke.io
          parameters:
            properties:
              replication-type: false
    assert: *waits

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local }
      provisioner: kubernetes.io/no-provisioner
      volumeBindingMode: Immediate
      #                  ^^^^^^^^^ StorageClass `local` picks a volume's node before its pod is scheduled
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      #           ^^^^ StorageClass `fast` picks a volume's zone before its pod is scheduled
      provisioner: ebs.csi.aws.com
      parameters: { type: gp3 }
    - config: |
        clusters:
          - {name: edge, paths: [.], nodes: 3, zones: 1}
      text: |
        # In a single zone, every node can reach a zonal disk, but not a node-local volume.
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: { name: lvm, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
        #           ^^^^ StorageClass `lvm` picks a volume's node before its pod is scheduled
        provisioner: topolvm.io
        ---
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: { name: disk }
        provisioner: disk.csi.azure.com
        volumeBindingMode: Immediate
  good:
    - config: |
        clusters:
          - {name: edge, paths: [.], nodes: 5, zones: 1}
      text: |
        # There is one zone only.
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: { name: fast }
        provisioner: ebs.csi.aws.com
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local }
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: one-zone }
      provisioner: ebs.csi.aws.com
      allowedTopologies: [{ matchLabelExpressions: [{ key: topology.kubernetes.io/zone, values: [eu-central-1a] }] }]
    - |
      # Static volumes on a file server.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: nfs-static }
      provisioner: kubernetes.io/no-provisioner
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: nfs-static-00 }
      spec:
        capacity: { storage: 100Gi }
        accessModes: [ReadWriteMany]
        storageClassName: nfs-static
        nfs: { server: nas.example, path: /data }
    - |
      # Storage that all nodes can reach, and regional disks.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: ceph }
      provisioner: rook-ceph.rbd.csi.ceph.com
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: regional }
      provisioner: pd.csi.storage.gke.io
      parameters: { type: pd-balanced, replication-type: regional-pd }
