summary: Volume plugin was removed from Kubernetes
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  CSI drivers have replaced the built-in volume plugins. A pod with a `glusterfs`, `cephfs` or `rbd` volume is accepted
  with a warning but never starts. `gitRepo`, which ran `git` as root on the node, is disabled since 1.33.

  EBS, Azure Disk, Cinder, GCE Persistent Disk, vSphere and Portworx volumes are redirected to their CSI driver. They
  work only if that driver is installed (case `csi-migrated`, severity `info`).
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/
  - https://kubernetes.io/blog/2022/12/13/storage-in-tree-to-csi-migration-status-update-1.26/
peers:
  trivy: [KSV-0028]

target: object
server: warns
silences: [dev-storage-provisioner]
cases:
  csi-migrated: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        template:
          spec:
            containers: [{ name: web, image: registry.example/web:1.4.2 }]
            volumes:
              - name: data
                glusterfs: { endpoints: gluster, path: shop }
              # ^^^^^^^^^ volume `data` uses `glusterfs`, which was removed in Kubernetes 1.26
              - name: code
                gitRepo: { repository: "https://git.example/shop.git" }
              # ^^^^^^^ volume `code` uses `gitRepo`, which was removed in Kubernetes 1.33
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: data }
      spec:
        capacity: { storage: 10Gi }
        accessModes: [ReadWriteOnce]
        awsElasticBlockStore: { volumeID: vol-0a1b2c3d, fsType: ext4 }
      # ^^^^^^^^^^^^^^^^^^^^ info: PersistentVolume `data` uses `awsElasticBlockStore`, which needs a CSI driver since 1.25
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: ceph }
      provisioner: kubernetes.io/rbd
      #            ^^^^^^^^^^^^^^^^^ StorageClass `ceph` uses `kubernetes.io/rbd`, which was removed in Kubernetes 1.31
  good:
    - kubernetes: "1.25"
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers: [{ name: web, image: registry.example/web:1.4.2 }]
          volumes:
            - { name: data, glusterfs: { endpoints: gluster, path: shop } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers: [{ name: web, image: registry.example/web:1.4.2 }]
        volumes:
          - { name: data, persistentVolumeClaim: { claimName: data } }
          - { name: share, nfs: { server: nas.example, path: /share } }
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local }
      provisioner: kubernetes.io/no-provisioner
