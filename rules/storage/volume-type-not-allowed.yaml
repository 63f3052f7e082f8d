summary: Pod uses a volume type that is not allowed
severity: warning
default: opt-in
since: 0.1.0
docs: |
  With NFS, iSCSI, Fibre Channel and legacy cloud volumes, the pod's author chooses which storage the node mounts. The
  `restricted` Pod Security level allows only configuration volumes, `emptyDir`, claims and CSI volumes. This leaves the
  choice to administrators.

  Use a claim for the same storage. The `allowed` parameter lists the accepted types.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  trivy: [KSV-0028]
  monokle: [PSS201, OPA-KSV028]
  pss: [restricted/volume-types]

target: pod
help: |
  use a PersistentVolumeClaim:
  volumes:
    - name: data
      persistentVolumeClaim: { claimName: data }
params:
  allowed: [configMap, csi, downwardAPI, emptyDir, ephemeral, image, persistentVolumeClaim, projected, secret]

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: player }
      spec:
        containers: [{ name: player, image: 'registry.example/player:1.0.0' }]
        volumes:
          - name: films
            nfs: { server: nas.example.com, path: /films }
          # ^^^ volume `films` has the type `nfs`, which is not allowed
          - name: settings
            configMap: { name: player }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: scan }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{ name: scan, image: 'registry.example/scan:1.0.0' }]
                volumes:
                  - { name: host, hostPath: { path: /etc } }
                  #                                 ^^^^ volume `host` has the type `hostPath`, which is not allowed
                  - { name: disk, awsElasticBlockStore: { volumeID: vol-1 } }
                  #               ^^^^^^^^^^^^^^^^^^^^ volume `disk` has the type `awsElasticBlockStore`, which is not allowed
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: player }
      spec:
        containers: [{ name: player, image: 'registry.example/player:1.0.0' }]
        volumes:
          - { name: films, persistentVolumeClaim: { claimName: films } }
          - { name: scratch, emptyDir: {} }
          - { name: keys, csi: { driver: secrets-store.csi.k8s.io } }
    - |
      # Null counts as unset.
      apiVersion: v1
      kind: Pod
      metadata: { name: player }
      spec:
        containers: [{ name: player, image: 'registry.example/player:1.0.0' }]
        volumes:
          - name: films
            nfs:
            ephemeral: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } } }
