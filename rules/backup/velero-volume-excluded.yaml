summary: Velero schedule does not back up volume data
severity: warning
default: on
since: 0.1.0
docs: |
  Velero always backs up manifests. It backs up volume data only with snapshots (`snapshotVolumes`) or file system
  backup (`defaultVolumesToFsBackup` or a pod annotation). Without these or another backup of the claims, backups
  succeed but restore empty volumes.

  - `resource-excluded`, `resource-not-included`: the schedule's resource filter omits the claims. A schedule that lists
    only Secrets is not reported.
  - `node-agent-missing`: the file set contains the server but not the node agent DaemonSet. File system backup and
    `snapshotMoveData` need it.
links:
  - https://velero.io/docs/main/file-system-backup/
  - https://velero.io/docs/main/csi-snapshot-data-movement/
  - https://velero.io/docs/main/api-types/backup/
help: |
  move snapshots off the cluster, and run the node agent:
  spec:
    template:
      snapshotVolumes: true
      snapshotMoveData: true
cases:
  snapshot-off: {}
  resource-excluded: {}
  resource-not-included: {}
  node-agent-missing:
    help: deploy `node-agent` with the chart's `deployNodeAgent` or `velero install --use-node-agent`
examples:
  bad:
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: "0 2 * * *"
        template:
          includedNamespaces: [shop]
          snapshotVolumes: false
          #                ^^^^^ Schedule `nightly` backs up no volume data: snapshots and file backup are off
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cms, namespace: shop}
      spec:
        selector: {matchLabels: {app: cms}}
        template:
          metadata: {labels: {app: cms}}
          spec:
            containers: [{name: cms, image: "ghcr.io/example/cms:3.0.0", volumeMounts: [{name: data, mountPath: /data}]}]
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: cms-data
                  #          -------- Deployment `cms` stores data here
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: "0 2 * * *"
        template:
          includedResources: [deployments, pods, services]
          #^^^^^^^^^^^^^^^^ Schedule `nightly` omits `persistentvolumeclaims`, so it backs up no volume data
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: weekly, namespace: velero}
      spec:
        schedule: "0 2 * * 0"
        template:
          excludedResources:
            - events
            - persistentvolumes
            # ^^^^^^^^^^^^^^^^^ Schedule `weekly` excludes `persistentvolumes`, so it backs up no volume data
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: queue, namespace: shop}
      spec:
        selector: {matchLabels: {app: queue}}
        template:
          metadata: {labels: {app: queue}}
          spec: {containers: [{name: queue, image: "ghcr.io/example/queue:3.0.0", volumeMounts: [{name: data, mountPath: /data}]}]}
        volumeClaimTemplates:
          - metadata:
              name: data
              #     ---- StatefulSet `queue` stores data here
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec:
        schedule: "0 2 * * *"
        template:
          snapshotMoveData: true
          #                 ^^^^ Schedule `nightly` needs the Velero node agent, which is not deployed
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: velero
        #     ------ server defined here
        namespace: velero
      spec:
        selector: {matchLabels: {app: velero}}
        template:
          metadata: {labels: {app: velero}}
          spec: {containers: [{name: velero, image: "velero/velero:v1.16.2", args: [server]}]}
  good:
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {includedNamespaces: [shop], snapshotVolumes: true, snapshotMoveData: true}}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: node-agent, namespace: velero}
      spec:
        selector: {matchLabels: {name: node-agent}}
        template: {metadata: {labels: {name: node-agent}}, spec: {containers: [{name: node-agent, image: "velero/velero:v1.16.2", args: [node-agent, server]}]}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: velero, namespace: velero}
      spec:
        selector: {matchLabels: {app: velero}}
        template: {metadata: {labels: {app: velero}}, spec: {containers: [{name: velero, image: "velero/velero:v1.16.2", args: [server]}]}}
    - |
      # Intentional: VolSync covers one claim, an annotation covers the other, and the second schedule is for Secrets only.
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: manifests, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {snapshotVolumes: false}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: keys, namespace: velero}
      spec: {schedule: "0 1 * * *", template: {includedResources: [secrets]}}
      ---
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: cms, namespace: shop}
      spec: {sourcePVC: cms-data, trigger: {schedule: "17 * * * *"}, restic: {repository: cms}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cms, namespace: shop}
      spec:
        selector: {matchLabels: {app: cms}}
        template:
          metadata: {labels: {app: cms}, annotations: {backup.velero.io/backup-volumes: "thumbs,more"}}
          spec:
            containers: [{name: cms, image: "ghcr.io/example/cms:3.0.0"}]
            volumes:
              - {name: data, persistentVolumeClaim: {claimName: cms-data}}
              - {name: thumbs, persistentVolumeClaim: {claimName: thumbs}}
