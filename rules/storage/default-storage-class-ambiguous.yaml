summary: Default StorageClass is missing or ambiguous
severity: warning
default: on
since: 0.1.0
class: conflict
docs: |
  A claim without `storageClassName` gets the default class. Mark exactly one class as the default, and set the class
  explicitly for important data.

  - `two-defaults`: Kubernetes uses the most recently created default, so the result can differ between clusters.
  - `no-default`: the claim stays Pending. This is reported only if the cluster is declared complete and its classes are
    in the files.

  A claim with `storageClassName: ""` requests a static volume and is not reported.
links:
  - https://kubernetes.io/docs/concepts/storage/storage-classes/#default-storageclass
  - https://kubernetes.io/docs/tasks/administer-cluster/change-default-storage-class/

cases:
  two-defaults:
    help: |
      mark only one class as the default:
      metadata:
        annotations:
          storageclass.kubernetes.io/is-default-class: "false"
  no-default:
    help: |
      set a class:
      spec:
        storageClassName: fast

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: local-path
        annotations:
          storageclass.kubernetes.io/is-default-class: "true"
          #                                            ------ `local-path` marked as default here
      provisioner: rancher.io/local-path
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: ceph-block
        annotations:
          storageclass.kubernetes.io/is-default-class: "true"
          #                                            ^^^^^^ StorageClasses `local-path` and `ceph-block` are both marked as the default
      provisioner: rook-ceph.rbd.csi.ceph.com
    - |
      # The beta annotation also counts.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: old
        annotations: { storageclass.beta.kubernetes.io/is-default-class: "true" }
        #                                                                ------ `old` marked as default here
      provisioner: ebs.csi.aws.com
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: new
        annotations: { team: storage, storageclass.kubernetes.io/is-default-class: 'true' }
        #                                                                          ^^^^^^ StorageClasses `old` and `new` are both marked as the default
      provisioner: ebs.csi.aws.com
  good:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local-path, annotations: { storageclass.kubernetes.io/is-default-class: "false" } }
      provisioner: rancher.io/local-path
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: ceph-block, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
      provisioner: rook-ceph.rbd.csi.ceph.com
    - |
      # The class might be defined elsewhere.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: ceph-block }
      provisioner: rook-ceph.rbd.csi.ceph.com
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: media }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
