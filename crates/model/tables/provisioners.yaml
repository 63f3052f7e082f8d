# Volume provisioners and their properties.
#
# Names are the `provisioner` of a StorageClass. `*` matches any characters, because Rook and nfs-subdir have a configurable
# prefix.

traits:
  # The volume is a directory, disk or partition of one node, so its pods can run only there.
  # https://kubernetes.io/docs/concepts/storage/volumes/#local, https://github.com/rancher/local-path-provisioner,
  # https://openebs.io/docs/concepts/data-engines/localstorage, https://github.com/topolvm/topolvm,
  # https://github.com/minio/directpv, https://github.com/metal-stack/csi-driver-lvm, https://github.com/alibaba/open-local,
  # https://github.com/kubernetes-csi/csi-driver-host-path, https://minikube.sigs.k8s.io/docs/handbook/persistent_volumes/
  node-local:
    - directpv-min-io
    - docker.io/hostpath
    - hostpath.csi.k8s.io
    - k8s.io/minikube-hostpath
    - kubernetes.io/host-path
    - kubernetes.io/local-volume
    - kubernetes.io/no-provisioner
    - local.csi.aliyun.com
    - local.csi.openebs.io
    - lvm.csi.metal-stack.io
    - microk8s.io/hostpath
    - openebs.io/local
    - rancher.io/local-path
    - topolvm.cybozu.com
    - topolvm.io
    - zfs.csi.openebs.io

  # Only one node at a time can mount the file system: the driver rejects ReadWriteMany, except for raw block volumes.
  # Sources: https://kubernetes-csi.github.io/docs/drivers.html and the drivers' documentation.
  # Classes without a provisioner are not listed, because their volumes are created manually.
  one-node-file-system:
    - '*.rbd.csi.ceph.com'
    - block.csi.vultr.com
    - cinder.csi.openstack.org
    - csi.hetzner.cloud
    - disk.csi.azure.com
    - dobs.csi.digitalocean.com
    - ebs.csi.aws.com
    - kubernetes.io/aws-ebs
    - kubernetes.io/azure-disk
    - kubernetes.io/gce-pd
    - linodebs.csi.linode.com
    - local.csi.openebs.io
    - pd.csi.storage.gke.io
    - rancher.io/local-path
    - topolvm.io

  # File servers, which do not support raw block volumes.
  # https://github.com/kubernetes-csi/csi-driver-nfs, https://github.com/kubernetes-csi/csi-driver-smb,
  # https://docs.aws.amazon.com/eks/latest/userguide/efs-csi.html, https://github.com/ceph/ceph-csi
  files-only:
    - '*.cephfs.csi.ceph.com'
    - '*nfs-subdir-external-provisioner*'
    - cluster.local/nfs-*
    - efs.csi.aws.com
    - file.csi.azure.com
    - filestore.csi.storage.gke.io
    - kubernetes.io/azure-file
    - kubernetes.io/nfs
    - nfs.csi.k8s.io
    - smb.csi.k8s.io

  # NFS and SMB, whose locks and `fsync` are unreliable for databases. CephFS has POSIX locks.
  # https://prometheus.io/docs/prometheus/latest/storage/, https://www.sqlite.org/howtocorrupt.html,
  # https://dev.mysql.com/doc/refman/8.4/en/disk-issues.html.
  network-file-system:
    - '*nfs-subdir-external-provisioner*'
    - cluster.local/nfs-*
    - efs.csi.aws.com
    - file.csi.azure.com
    - filestore.csi.storage.gke.io
    - kubernetes.io/azure-file
    - kubernetes.io/nfs
    - nfs.csi.k8s.io
    - smb.csi.k8s.io

  # The driver supports online volume expansion: https://kubernetes-csi.github.io/docs/drivers.html, column "Expansion".
  expandable:
    - '*.cephfs.csi.ceph.com'
    - '*.rbd.csi.ceph.com'
    - block.csi.vultr.com
    - cinder.csi.openstack.org
    - csi.hetzner.cloud
    - csi.trident.netapp.io
    - csi.vsphere.vmware.com
    - disk.csi.azure.com
    - dobs.csi.digitalocean.com
    - driver.longhorn.io
    - ebs.csi.aws.com
    - file.csi.azure.com
    - io.openebs.csi-mayastor
    - kubernetes.io/aws-ebs
    - kubernetes.io/azure-disk
    - kubernetes.io/gce-pd
    - linodebs.csi.linode.com
    - linstor.csi.linbit.com
    - local.csi.openebs.io
    - pd.csi.storage.gke.io
    - topolvm.io
    - zfs.csi.openebs.io

  # Snapshots of a volume stay in the pool, the disks or the array that holds it.
  # https://docs.ceph.com/en/latest/rbd/rbd-snapshot/, https://longhorn.io/docs/latest/concepts/#24-snapshots,
  # https://github.com/openebs/zfs-localpv, https://github.com/topolvm/topolvm, https://linbit.com/drbd-user-guide/linstor-guide-1_0-en/,
  # https://docs.netapp.com/us-en/trident/, https://github.com/kubernetes-csi/csi-driver-host-path
  snapshots-in-pool:
    - '*.rbd.csi.ceph.com'
    - '*.cephfs.csi.ceph.com'
    - csi.trident.netapp.io
    - driver.longhorn.io
    - hostpath.csi.k8s.io
    - io.openebs.csi-mayastor
    - linstor.csi.linbit.com
    - local.csi.openebs.io
    - topolvm.io
    - zfs.csi.openebs.io

  # The volume is a cloud disk or is on external storage, so its data survives the loss of the cluster.
  # https://kubernetes-csi.github.io/docs/drivers.html, https://kubernetes.io/docs/concepts/storage/volumes/
  off-cluster:
    - '*nfs-subdir-external-provisioner*'
    - block.csi.vultr.com
    - cinder.csi.openstack.org
    - csi.hetzner.cloud
    - csi.trident.netapp.io
    - csi.vsphere.vmware.com
    - disk.csi.azure.com
    - dobs.csi.digitalocean.com
    - ebs.csi.aws.com
    - efs.csi.aws.com
    - file.csi.azure.com
    - filestore.csi.storage.gke.io
    - kubernetes.io/aws-ebs
    - kubernetes.io/azure-disk
    - kubernetes.io/azure-file
    - kubernetes.io/gce-pd
    - kubernetes.io/iscsi
    - kubernetes.io/nfs
    - linodebs.csi.linode.com
    - nfs.csi.k8s.io
    - pd.csi.storage.gke.io
    - smb.csi.k8s.io

# The provisioner of each StorageClass that a distribution, cloud or driver installs.
classes:
  ceph-block: rook-ceph.rbd.csi.ceph.com        # https://rook.io/docs/rook/latest/Helm-Charts/ceph-cluster-chart/
  ceph-filesystem: rook-ceph.cephfs.csi.ceph.com
  rook-ceph-block: rook-ceph.rbd.csi.ceph.com   # https://rook.io/docs/rook/latest/Storage-Configuration/Block-Storage-RBD/block-storage/
  rook-cephfs: rook-ceph.cephfs.csi.ceph.com
  local-path: rancher.io/local-path             # https://docs.k3s.io/storage
  openebs-hostpath: openebs.io/local            # https://openebs.io/docs/quickstart-guide/installation
  openebs-lvmpv: local.csi.openebs.io           # https://github.com/openebs/lvm-localpv
  topolvm-provisioner: topolvm.io               # https://github.com/topolvm/topolvm
  microk8s-hostpath: microk8s.io/hostpath       # https://microk8s.io/docs/addon-hostpath-storage
  csi-hostpath-sc: hostpath.csi.k8s.io          # https://github.com/kubernetes-csi/csi-driver-host-path
  local-storage: kubernetes.io/no-provisioner   # https://kubernetes.io/docs/concepts/storage/storage-classes/#local
  gp2: kubernetes.io/aws-ebs                    # https://docs.aws.amazon.com/eks/latest/userguide/storage-classes.html
  gp3: ebs.csi.aws.com                          # https://docs.aws.amazon.com/eks/latest/userguide/ebs-csi.html
  standard-rwo: pd.csi.storage.gke.io           # https://cloud.google.com/kubernetes-engine/docs/concepts/persistent-volumes
  premium-rwo: pd.csi.storage.gke.io
  managed-csi: disk.csi.azure.com               # https://learn.microsoft.com/azure/aks/concepts-storage
  managed-csi-premium: disk.csi.azure.com
  azurefile-csi: file.csi.azure.com
  do-block-storage: dobs.csi.digitalocean.com   # https://github.com/digitalocean/csi-digitalocean
  hcloud-volumes: csi.hetzner.cloud             # https://github.com/hetznercloud/csi-driver

# The StorageClass parameter that enables encryption, for drivers that do not encrypt by default.
# https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/docs/parameters.md,
# https://longhorn.io/docs/latest/advanced-resources/security/volume-encryption/,
# https://github.com/ceph/ceph-csi/blob/devel/docs/rbd/deploy.md
encryption:
  ebs.csi.aws.com: encrypted
  kubernetes.io/aws-ebs: encrypted
  driver.longhorn.io: encrypted
  '*.rbd.csi.ceph.com': encrypted
  '*.cephfs.csi.ceph.com': encrypted

# Database kinds with their fields for member count, storage class and volume size. Without `members`, the count is one.
databases:
  postgresql.cnpg.io/Cluster:                   # https://cloudnative-pg.io/documentation/current/cloudnative-pg.v1/
    { members: /spec/instances, class: /spec/storage/storageClass, size: /spec/storage/size }
  acid.zalan.do/postgresql:                     # https://postgres-operator.readthedocs.io/en/latest/reference/cluster_manifest/
    { members: /spec/numberOfInstances, class: /spec/volume/storageClass, size: /spec/volume/size }
  k8s.mariadb.com/MariaDB:                      # https://github.com/mariadb-operator/mariadb-operator/blob/main/docs/api_reference.md
    { members: /spec/replicas, class: /spec/storage/storageClassName, size: /spec/storage/size }
  pxc.percona.com/PerconaXtraDBCluster:         # https://docs.percona.com/percona-operator-for-mysql/pxc/operator.html
    members: /spec/pxc/size
    class: /spec/pxc/volumeSpec/persistentVolumeClaim/storageClassName
    size: /spec/pxc/volumeSpec/persistentVolumeClaim/resources/requests/storage
  ps.percona.com/PerconaServerMySQL:            # https://docs.percona.com/percona-operator-for-mysql/ps/operator.html
    members: /spec/mysql/size
    class: /spec/mysql/volumeSpec/persistentVolumeClaim/storageClassName
    size: /spec/mysql/volumeSpec/persistentVolumeClaim/resources/requests/storage
  mysql.oracle.com/InnoDBCluster:               # https://dev.mysql.com/doc/mysql-operator/en/mysql-operator-properties.html
    members: /spec/instances
    class: /spec/datadirVolumeClaimTemplate/storageClassName
    size: /spec/datadirVolumeClaimTemplate/resources/requests/storage
  rabbitmq.com/RabbitmqCluster:                 # https://www.rabbitmq.com/kubernetes/operator/using-operator
    { members: /spec/replicas, class: /spec/persistence/storageClassName, size: /spec/persistence/storage }
