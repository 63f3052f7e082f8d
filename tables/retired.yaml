# Deprecated and removed features of Kubernetes APIs that are still served.
#
# - deprecated: the first version that deprecates the feature.
# - removed: the first version in which it has no effect, or none without its successor.
# - use: the replacement: a node label, or the rest of a sentence that starts with "use".
# - driver: the CSI driver that a volume plugin is migrated to.
# - provisioner: the name of a volume plugin after `kubernetes.io/` in a StorageClass.
# - source: the evidence for the versions, usually the API server's warnings.

volume-plugins:
  - { name: awsElasticBlockStore, provisioner: aws-ebs, removed: "1.25", driver: ebs.csi.aws.com, source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-storage/1487-csi-migration-aws" }
  - { name: azureDisk, provisioner: azure-disk, removed: "1.24", driver: disk.csi.azure.com, source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-storage/1490-csi-migration-azuredisk" }
  - { name: cephfs, removed: "1.31", use: "a claim of the driver `cephfs.csi.ceph.com`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: cinder, provisioner: cinder, removed: "1.24", driver: cinder.csi.openstack.org, source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-storage/1489-csi-migration-cinder" }
  - { name: flocker, removed: "1.25", use: "a claim of a CSI driver", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: gcePersistentDisk, provisioner: gce-pd, removed: "1.25", driver: pd.csi.storage.gke.io, source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-storage/1488-csi-migration-gce-pd" }
  - { name: gitRepo, removed: "1.33", use: "an init container that clones into an `emptyDir`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: glusterfs, provisioner: glusterfs, removed: "1.26", use: "a claim of a CSI driver", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: photonPersistentDisk, provisioner: photon-pd, removed: "1.16", use: "a claim of a CSI driver", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: portworxVolume, provisioner: portworx-volume, removed: "1.33", driver: pxd.portworx.com, source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-storage/2589-csi-migration-portworx" }
  - { name: quobyte, provisioner: quobyte, removed: "1.25", use: "a claim of a CSI driver", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: rbd, provisioner: rbd, removed: "1.31", use: "a claim of the driver `rbd.csi.ceph.com`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: scaleIO, provisioner: scaleio, removed: "1.22", use: "a claim of a CSI driver", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: storageos, provisioner: storageos, removed: "1.25", use: "a claim of a CSI driver", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: vsphereVolume, provisioner: vsphere-volume, removed: "1.26", driver: csi.vsphere.vmware.com, source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-storage/1491-csi-migration-vsphere" }

node-labels:
  - { name: beta.kubernetes.io/arch, deprecated: "1.14", use: kubernetes.io/arch, source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/node/util.go" }
  - { name: beta.kubernetes.io/instance-type, deprecated: "1.17", use: node.kubernetes.io/instance-type, source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/node/util.go" }
  - { name: beta.kubernetes.io/os, deprecated: "1.14", use: kubernetes.io/os, source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/node/util.go" }
  - { name: failure-domain.beta.kubernetes.io/region, deprecated: "1.17", use: topology.kubernetes.io/region, source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/node/util.go" }
  - { name: failure-domain.beta.kubernetes.io/zone, deprecated: "1.17", use: topology.kubernetes.io/zone, source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/node/util.go" }
  - { name: node-role.kubernetes.io/master, deprecated: "1.20", removed: "1.24", use: node-role.kubernetes.io/control-plane, source: "https://kubernetes.io/docs/reference/labels-annotations-taints/#node-role-kubernetes-io-master" }

# A key that ends in `/` is a prefix.
annotations:
  - { name: container.apparmor.security.beta.kubernetes.io/, deprecated: "1.30", use: "`securityContext.appArmorProfile`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: container.seccomp.security.alpha.kubernetes.io/, deprecated: "1.19", removed: "1.27", use: "`securityContext.seccompProfile`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: kubernetes.io/enforce-mountable-secrets, deprecated: "1.32", use: "separate namespaces to isolate Secrets", source: "https://kubernetes.io/docs/concepts/security/service-accounts/#enforce-mountable-secrets" }
  - { name: kubernetes.io/ingress.class, deprecated: "1.18", use: "`spec.ingressClassName`", source: "https://kubernetes.io/docs/concepts/services-networking/ingress/#deprecated-annotation" }
  - { name: scheduler.alpha.kubernetes.io/critical-pod, deprecated: "1.13", removed: "1.16", use: "`priorityClassName`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: seccomp.security.alpha.kubernetes.io/pod, deprecated: "1.19", removed: "1.27", use: "`securityContext.seccompProfile`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: security.alpha.kubernetes.io/sysctls, deprecated: "1.11", removed: "1.11", use: "`securityContext.sysctls`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: security.alpha.kubernetes.io/unsafe-sysctls, deprecated: "1.11", removed: "1.11", use: "`securityContext.sysctls`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/pod/warnings.go" }
  - { name: service.kubernetes.io/topology-aware-hints, deprecated: "1.27", use: "`service.kubernetes.io/topology-mode`", source: "https://kubernetes.io/docs/reference/labels-annotations-taints/#servicekubernetesiotopology-aware-hints" }
  - { name: volume.beta.kubernetes.io/mount-options, deprecated: "1.31", use: "`spec.mountOptions`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/persistentvolume/util.go" }
  - { name: volume.beta.kubernetes.io/storage-class, deprecated: "1.8", use: "`spec.storageClassName`", source: "https://github.com/kubernetes/kubernetes/blob/v1.34.2/pkg/api/persistentvolume/util.go" }
