summary: Ceph is not monitored
severity: warning
default: on
since: 0.1.0
docs: |
  A failed disk, a nearly full OSD or a missing monitor appears only in Ceph's status output. Rook sets up Prometheus
  monitoring and alerts only if `monitoring.enabled` is true. The default is false.

  Your own monitor for `rook-ceph-mgr` also satisfies the rule. If the checked files do not use Prometheus, the severity
  is `info` (case `no-prometheus`).
links:
  - https://rook.io/docs/rook/latest/Storage-Configuration/Monitoring/ceph-monitoring/

help: |
  enable monitoring in Rook:
  monitoring:
    enabled: true
cases:
  unwatched: { severity: info }
  no-prometheus: { severity: info }
  metrics: { help: "remove `metricsDisabled`" }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        monitoring: { enabled: false }
        #                      ^^^^^ info: Ceph cluster `rook-ceph` is not monitored
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: { name: k8s, namespace: monitoring }
      spec: { serviceMonitorSelector: {} }
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
          #^^^^^^^^^^^^^^ info: Ceph cluster `storage` is not monitored
            mon: { count: 3 }
      ---
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        monitoring: { enabled: true, metricsDisabled: true }
        #                                             ^^^^ Ceph cluster `rook-ceph` has metrics disabled
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        monitoring: { enabled: true }
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: { name: k8s, namespace: monitoring }
      spec: { serviceMonitorSelector: {} }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: storage }
      spec:
        chartRef: { kind: OCIRepository, name: rook-ceph-cluster }
        values: { monitoring: { enabled: true }, cephClusterSpec: { mon: { count: 3 } } }
    - |
      # A custom monitor.
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        mon: { count: 3 }
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: { name: ceph, namespace: rook-ceph }
      spec: { selector: { matchLabels: { app: rook-ceph-mgr } }, endpoints: [{ port: http-metrics }] }
