summary: Rook safety check is disabled
severity: error
default: on
since: 0.1.0
docs: |
  `skipUpgradeChecks` and `continueUpgradeAfterChecksEvenIfNotHealthy` let an upgrade continue while daemons are down
  and replicas are missing (case `upgrade`). They are meant for emergencies. If they stay in Git, the next upgrade might
  lose data.

  - `health` (warning): without health checks, hanging monitors and daemons are not replaced.
  - `muted` (info): health warnings are muted.
  - `traces` (info): diagnostic data is not collected.
links:
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#cluster-settings
  - https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#health-settings

target: object
kinds: [ceph.rook.io/CephCluster, helm.toolkit.fluxcd.io/HelmRelease, argoproj.io/Application]

help: remove the setting
cases:
  upgrade: {}
  health: { severity: warning }
  muted: { severity: info }
  traces: { severity: info }

examples:
  bad:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        skipUpgradeChecks: true
        #                  ^^^^ CephCluster `rook-ceph` skips the safety checks during upgrades
        continueUpgradeAfterChecksEvenIfNotHealthy: true
        #                                           ^^^^ CephCluster `rook-ceph` continues upgrades while it is unhealthy
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            crashCollector: { disable: true }
            #                          ^^^^ info: HelmRelease `storage` does not collect crash reports
            logCollector: { enabled: false }
            #                        ^^^^^ info: HelmRelease `storage` does not collect daemon logs in files
            healthCheck:
              daemonHealth:
                mon: { disabled: true, timeout: 0s }
                #                ^^^^ warning: HelmRelease `storage` does not replace failed monitors
                #                               ^^ warning: HelmRelease `storage` does not replace failed monitors
              livenessProbe: { osd: { disabled: true } }
              #                                 ^^^^ warning: HelmRelease `storage` does not restart hanging OSDs
              muteHealthWarning:
                OSD_FULL: { policy: mute }
              # ^^^^^^^^ info: HelmRelease `storage` mutes the health warning `OSD_FULL`
  good:
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        skipUpgradeChecks: false
        continueUpgradeAfterChecksEvenIfNotHealthy: false
        crashCollector: { disable: false }
        healthCheck: { daemonHealth: { mon: { disabled: false, timeout: 600s } } }
    - |
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: { name: rook-ceph, namespace: rook-ceph }
      spec:
        external: { enable: true }
        skipUpgradeChecks: true
