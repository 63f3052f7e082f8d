summary: Prometheus depends on the storage that it monitors
severity: info
default: opt-in
since: 0.1.0
docs: |
  If Ceph or Longhorn hangs, a Prometheus that writes to it also hangs. The storage alert then arrives only after the
  storage has recovered.

  Run two replicas on node-local volumes. An external heartbeat, or remote write to an external system, also satisfies
  the rule.
links:
  - https://rook.io/docs/rook/latest/Storage-Configuration/Monitoring/ceph-monitoring/
  - https://prometheus.io/docs/practices/alerting/#metamonitoring
help: run two replicas on node-local volumes, or add an external heartbeat
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {storage: {volumeClaimTemplate: {spec: {storageClassName: ceph-block, resources: {requests: {storage: 50Gi}}}}}}
      #                                                               ^^^^^^^^^^ Prometheus `k8s` stores its data on Ceph, which it monitors
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: ceph-block}
      provisioner: rook-ceph.rbd.csi.ceph.com
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: rook-ceph, namespace: rook-ceph}
      #                --------- Ceph defined here
      spec: {dataDirHostPath: /var/lib/rook, mon: {count: 3}}
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main, namespace: monitoring}
      spec: {storage: {volumeClaimTemplate: {spec: {storageClassName: longhorn, resources: {requests: {storage: 1Gi}}}}}}
      #                                                               ^^^^^^^^ Alertmanager `main` stores its data on Longhorn, which it monitors
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: longhorn}
      provisioner: driver.longhorn.io
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: longhorn-manager, namespace: longhorn-system}
      #                ---------------- Longhorn defined here
      spec:
        selector: {matchLabels: {app: longhorn-manager}}
        template:
          metadata: {labels: {app: longhorn-manager}}
          spec: {containers: [{name: manager, image: "longhornio/longhorn-manager:v1.10.0"}]}
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec:
        remoteWrite: [{url: "https://metrics.example.net/api/v1/push"}]
        storage: {volumeClaimTemplate: {spec: {storageClassName: ceph-block, resources: {requests: {storage: 50Gi}}}}}
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: ceph-block}
      provisioner: rook-ceph.rbd.csi.ceph.com
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: rook-ceph, namespace: rook-ceph}
      spec: {dataDirHostPath: /var/lib/rook, mon: {count: 3}}
    - |
      # An external heartbeat, and volumes from other storage.
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {storage: {volumeClaimTemplate: {spec: {storageClassName: local, resources: {requests: {storage: 50Gi}}}}}}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: pulse, namespace: monitoring}
      spec: {storage: {volumeClaimTemplate: {spec: {storageClassName: ceph-block, resources: {requests: {storage: 50Gi}}}}}}
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: local}
      provisioner: rancher.io/local-path
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: ceph-block}
      provisioner: rook-ceph.rbd.csi.ceph.com
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: rook-ceph, namespace: rook-ceph}
      spec: {dataDirHostPath: /var/lib/rook, mon: {count: 3}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: pulse, namespace: monitoring}
      spec:
        schedule: "*/5 * * * *"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: curl, image: "curlimages/curl:8.15.0", args: ["https://hc-ping.com/0000"]}]}}}}
