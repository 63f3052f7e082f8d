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
formerly: [ceph-safety-checks-skipped]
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
        #                  ^^^^ daemons are upgraded while others are down and data is at risk
        continueUpgradeAfterChecksEvenIfNotHealthy: true
        #                                           ^^^^ an upgrade goes on while data is at risk
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: storage, namespace: rook-ceph }
      spec:
        chart: { spec: { chart: rook-ceph-cluster } }
        values:
          cephClusterSpec:
            crashCollector: { disable: true }
            #                          ^^^^ info: nothing is kept of a daemon that crashes
            logCollector: { enabled: false }
            #                        ^^^^^ info: logs of daemons are not kept in files
            healthCheck:
              daemonHealth:
                mon: { disabled: true, timeout: 0s }
                #                ^^^^ warning: a monitor that is lost is not replaced
                #                               ^^ warning: a monitor that is lost is not replaced
              livenessProbe: { osd: { disabled: true } }
              #                                 ^^^^ warning: a daemon that hangs is not started anew
              muteHealthWarning:
                OSD_FULL: { policy: mute }
              # ^^^^^^^^ info: nobody is told of `OSD_FULL` any more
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
