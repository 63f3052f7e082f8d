summary: PersistentVolumeClaim is not backed up
severity: warning
default: on
since: 0.1.0
docs: |
  A claim without a backup holds the only copy of its data. If other claims are backed up, this is usually an oversight.
  The rule applies only if the file set contains backups or `seaworthy.yaml` declares it complete.

  These count as a backup:

  - Schedules of Velero, K8up, VolSync, snapscheduler, Longhorn, Kasten, Stash, KubeStash and Gemini.
  - Kyverno policies that generate a backup for each claim.
  - CronJobs in the namespace that run a tool such as `pg_dump` or `restic`.
  - Any backup or snapshot kind that refers to the claim or its workload.
  - A `dataSourceRef` that restores the claim from a backup.

  The rule skips cache and scratch claims, file server shares, and claims of CI runners, registry mirrors and
  Prometheus.

  If the storage system makes its own backups, annotate the claim with `seaworthy/backup: external`. For disposable
  data, use `seaworthy/backup: none`.
links:
  - https://velero.io/docs/main/api-types/schedule/
  - https://volsync.readthedocs.io/en/stable/usage/restic/index.html
  - https://docs.k8up.io/k8up/how-tos/backup.html
  - https://longhorn.io/docs/latest/snapshots-and-backups/scheduling-backups-and-snapshots/
help: add the claim to a backup schedule, or annotate it with `seaworthy/backup`
examples:
  bad:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: uploads
        #     ^^^^^^^ claim `uploads` is not backed up
        namespace: shop
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      #                ------- backs up other data
      spec: {schedule: "0 2 * * *", template: {includedNamespaces: [billing], snapshotVolumes: true}}
    - |
      # Only one of two claims is backed up. StatefulSet claim templates are also checked.
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: uploads, namespace: shop}
      #                ------- backs up other data
      spec: {sourcePVC: uploads, trigger: {schedule: "17 * * * *"}, restic: {repository: uploads}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads, namespace: shop}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: ledger, namespace: shop}
      spec:
        selector: {matchLabels: {app: ledger}}
        template:
          metadata: {labels: {app: ledger}}
          spec: {containers: [{name: ledger, image: "ghcr.io/example/ledger:1.0.0", volumeMounts: [{name: data, mountPath: /data}]}]}
        volumeClaimTemplates:
          - metadata:
              name: data
              #     ^^^^ claim template `data` is not backed up
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
    - text: |
        # A complete cluster without any backups.
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: uploads, namespace: shop}
        #                ^^^^^^^ claim `uploads` is not backed up
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      config: |
        clusters: [{name: shop, paths: ["**"], complete: true}]
  good:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: "${APP}", namespace: shop}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: kopiur.home-operations.com/v1alpha1
      kind: SnapshotPolicy
      metadata: {name: "${APP}", namespace: shop}
      spec: {sources: [{pvc: {name: "${APP}"}}]}
      ---
      # A claim that is restored from a backup has one.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: wiki, namespace: shop}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
        dataSourceRef: {apiGroup: volsync.backube, kind: ReplicationDestination, name: wiki}
    - |
      # The file server is external and has its own backups.
      apiVersion: volsync.backube/v1alpha1
      kind: ReplicationSource
      metadata: {name: uploads, namespace: shop}
      spec: {sourcePVC: uploads, trigger: {schedule: "17 * * * *"}, restic: {repository: uploads}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: films}
      spec:
        capacity: {storage: 20Ti}
        accessModes: [ReadWriteMany]
        csi: {driver: smb.csi.k8s.io, volumeHandle: nas/films, volumeAttributes: {source: //192.0.2.7/films}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: films, namespace: shop}
      spec: {volumeName: films, storageClassName: smb, accessModes: [ReadWriteMany], resources: {requests: {storage: 20Ti}}}
    - |
      # The file set contains no backups at all.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads, namespace: shop}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
    - |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly, namespace: velero}
      spec: {schedule: "0 2 * * *", template: {includedNamespaces: ["shop-*"], labelSelector: {matchLabels: {backup: "yes"}}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: chosen, namespace: shop-eu, labels: {backup: "yes"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: declared, namespace: other, annotations: {seaworthy/backup: external}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: npm-cache, namespace: other}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: orders, namespace: dumped}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: save, namespace: dumped}
      spec:
        schedule: "0 3 * * *"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: dump, image: "postgres:17", args: [pg_dump, orders]}]}}}}
    - |
      # Kyverno generates a CronJob for each labeled claim. Another job backs up other data.
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: snapshots}
      spec:
        rules:
          - name: create-cronjob
            match:
              any:
                - resources:
                    kinds: [PersistentVolumeClaim]
                    selector: {matchLabels: {backup.example/enabled: "true", app.kubernetes.io/name: "*"}}
            generate:
              apiVersion: batch/v1
              kind: CronJob
              name: "{{ request.object.metadata.name }}-snapshot"
              namespace: "{{ request.object.metadata.namespace }}"
              data:
                spec:
                  schedule: "0 3 * * *"
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: save, image: "kopia:0.22", command: [kopia, snapshot, create, /data]}]}}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: films, namespace: media, labels: {backup.example/enabled: "true", app.kubernetes.io/name: films}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: save, namespace: shop}
      spec:
        schedule: "0 3 * * *"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: dump, image: "postgres:17", args: [pg_dump, orders]}]}}}}
