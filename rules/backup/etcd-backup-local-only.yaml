summary: etcd snapshots are stored only on the etcd nodes
severity: warning
default: on
since: 0.1.0
docs: |
  k3s and RKE2 write etcd snapshots to the server's own disk. They protect against a bad upgrade, but they are lost with
  the machines. The same applies to a job that writes to a `hostPath`. Each server's file is checked separately, because
  its settings apply only to that server.

  Not reported:

  - Servers with an external datastore.
  - Snapshot directories that look like remote mounts (`nfs`, `backup`, below `/mnt`).
  - Files that contain only node settings.
links:
  - https://docs.k3s.io/cli/etcd-snapshot#s3-compatible-object-store-support
  - https://docs.rke2.io/datastore/backup_restore
help: |
  upload snapshots to a bucket outside the cluster:
  etcd-s3: true
  etcd-s3-bucket: prod-etcd
cases:
  server: {}
  rancher:
    help: |
      upload snapshots to a bucket outside the cluster:
      s3:
        bucket: prod-etcd
        cloudCredentialName: cattle-global-data:s3
  job: {help: "upload the snapshots to storage outside the cluster"}
examples:
  bad:
    - |
      # /etc/rancher/rke2/config.yaml
      token: ${RKE2_TOKEN}
      tls-san: [k8s.example.com]
      etcd-snapshot-schedule-cron: "0 */6 * * *"
      #^^^^^^^^^^^^^^^^^^^^^^^^^^ `etcd` snapshots are stored only on the etcd nodes
    - |
      apiVersion: provisioning.cattle.io/v1
      kind: Cluster
      metadata: {name: prod, namespace: fleet-default}
      spec:
        rkeConfig:
          etcd:
          #^^^ `etcd` snapshots are stored only on the etcd nodes
            snapshotRetention: 42
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: save, namespace: kube-system}
      spec:
        schedule: "0 */6 * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: save
                    image: registry.k8s.io/etcd:3.6.4-0
                    command: [/bin/sh, -c, "etcdctl snapshot save /out/$(date +%F).db"]
                volumes:
                  - name: out
                    hostPath: {path: /srv/etcd-snapshots}
      #             ^^^^^^^^ `etcd` snapshots are stored only on the etcd nodes
                  - {name: pki, hostPath: {path: /etc/kubernetes/pki/etcd}}
  good:
    - |
      # /etc/rancher/rke2/config.yaml
      token: ${RKE2_TOKEN}
      tls-san: [k8s.example.com]
      etcd-snapshot-schedule-cron: "0 */6 * * *"
      etcd-s3: true
      etcd-s3-bucket: prod-etcd
      etcd-s3-region: eu-central-1
      ---
      # An agent, an external datastore, a mount.
      server: https://k8s.example.com:9345
      token: ${RKE2_TOKEN}
      node-label: [disk=fast]
      ---
      cluster-init: false
      datastore-endpoint: postgres://db.example.com/k3s
      tls-san: [k8s.example.com]
      ---
      cluster-init: true
      tls-san: [k8s.example.com]
      etcd-snapshot-dir: /mnt/nas/etcd
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: save, namespace: kube-system}
      spec:
        schedule: "0 */6 * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                initContainers:
                  - {name: save, image: "registry.k8s.io/etcd:3.6.4-0", command: [etcdctl, snapshot, save, /out/db]}
                containers:
                  - {name: ship, image: "rclone/rclone:1.70", args: [copy, /out, "offsite:etcd"]}
                volumes: [{name: out, hostPath: {path: /srv/etcd-snapshots}}]
