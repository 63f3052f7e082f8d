summary: StorageClass does not encrypt its volumes
severity: info
default: opt-in
since: 0.1.0
docs: |
  EBS, Longhorn and Ceph store data unencrypted unless the class enables encryption. Anyone with a disk or snapshot can
  then read it.

  Set the encryption parameter. Longhorn and Ceph also need the key's location. The rule cannot see whether an AWS
  account encrypts by default. It skips Azure and Google disks, which are always encrypted, and unknown drivers.
links:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/docs/parameters.md
  - https://longhorn.io/docs/latest/advanced-resources/security/volume-encryption/
peers:
  kubescape: [C-0264]

target: object
kinds: [storage.k8s.io/StorageClass]
help: |
  enable encryption:
  parameters:
    encrypted: "true"

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      provisioner: ebs.csi.aws.com
      parameters: { type: gp3 }
      #^^^^^^^^^ StorageClass `fast` does not enable encryption in `ebs.csi.aws.com`
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: longhorn }
      #           ^^^^ StorageClass `longhorn` does not enable encryption in `driver.longhorn.io`
      provisioner: driver.longhorn.io
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: block }
      provisioner: storage.rbd.csi.ceph.com
      parameters:
        encrypted: "false"
        #          ^^^^^^^ StorageClass `block` does not enable encryption in `storage.rbd.csi.ceph.com`
  good:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      provisioner: ebs.csi.aws.com
      parameters: { type: gp3, encrypted: "true" }
    - |
      # A driver that always encrypts, and an unknown driver.
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: disk }
      provisioner: pd.csi.storage.gke.io
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: other }
      provisioner: csi.example.com
