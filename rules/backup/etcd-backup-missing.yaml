summary: etcd is not backed up
severity: error
default: on
since: 0.1.0
docs: |
  etcd stores every object of the cluster. If it loses quorum and has no snapshot, you must rebuild everything from Git.
  Objects that are not in Git are lost.

  - `disabled`: snapshots are turned off in k3s, RKE2, Rancher, RKE or kops, which take them by default.
  - `rare` (warning): kops backs up less than once a day.
  - `absent` (warning): a kubeadm, Talos or Cluster API cluster has no backup job. This is reported if the file set
    backs up other data or `seaworthy.yaml` declares it complete.

  External etcd and managed control planes are not reported.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster
  - https://docs.k3s.io/cli/etcd-snapshot
  - https://docs.rke2.io/datastore/backup_restore
  - https://kops.sigs.k8s.io/operations/etcd_backup_restore_encryption/
  - https://www.talos.dev/latest/advanced/disaster-recovery/
help: enable snapshots or add a backup CronJob, and store them externally
cases:
  disabled: {}
  rare: {severity: warning, help: "back up etcd at least once a day"}
  absent: {severity: warning}
examples:
  bad:
    - |
      apiVersion: provisioning.cattle.io/v1
      kind: Cluster
      metadata: {name: prod, namespace: fleet-default}
      spec:
        kubernetesVersion: v1.33.4+rke2r1
        rkeConfig:
          etcd:
            disableSnapshots: true
            #                 ^^^^ `etcd` snapshots are disabled
    - |
      # /etc/rancher/k3s/config.yaml
      cluster-init: true
      tls-san: [k8s.example.com]
      etcd-snapshot-retention: 0
      #                        ^ `etcd` snapshot retention is 0, so no snapshot is kept
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        etcdClusters:
          - name: main
            provider: Legacy
            #         ^^^^^^ etcd with the `Legacy` provider is not backed up
          - name: events
            backups: {backupStore: "file:///backups/events"}
            #                      ^^^^^^^^^^^^^^^^^^^^^^^^ etcd backup store `file:///backups/events` is on the etcd node itself
            manager: {backupInterval: 72h}
            #                         ^^^ warning: etcd is backed up only every `72h`
    - |
      # Talos takes no snapshots by default, and this cluster backs up other data.
      version: v1alpha1
      machine:
        type: controlplane
        #     ^^^^^^^^^^^^ warning: `etcd` is not backed up by the installer or by a job
      cluster: {clusterName: prod}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      #                ------- backs up other data
      spec: {schedule: "0 2 * * *", template: {}}
  good:
    - |
      apiVersion: provisioning.cattle.io/v1
      kind: Cluster
      metadata: {name: prod, namespace: fleet-default}
      spec:
        kubernetesVersion: v1.33.4+rke2r1
        rkeConfig:
          etcd:
            snapshotScheduleCron: "0 */4 * * *"
            snapshotRetention: 42
            s3: {bucket: prod-etcd, endpoint: s3.eu-central-1.amazonaws.com, folder: prod}
      ---
      # kops backs up to its state store by default.
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec: {etcdClusters: [{name: main, etcdMembers: [{name: a}]}]}
    - |
      # A job backs up etcd.
      version: v1alpha1
      machine: {type: controlplane}
      cluster: {clusterName: prod}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: talos-backup, namespace: kube-system}
      spec:
        schedule: "0 */6 * * *"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: save, image: "ghcr.io/siderolabs/talos-backup:v0.1.0"}]}}}}
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      etcd: {external: {endpoints: ["https://etcd.example.com:2379"]}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {}}
