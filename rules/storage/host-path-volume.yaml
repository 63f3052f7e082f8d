summary: Pod stores data in a `hostPath` volume
severity: warning
default: on
since: 0.1.0
docs: |
  A `hostPath` volume stays on its node, and backups do not include it. When the pod moves, it finds an empty or
  unrelated directory. Unless `type` prevents it, a missing directory is silently created.

  Use a PersistentVolumeClaim. Use a `local` volume for software that replicates its own data, and an `emptyDir` for
  scratch space. List directories that all nodes share in the `shared-paths` parameter.

  - `read-only`, `daemon-set`, `storage-driver`, `job` (info): these uses are often intentional.
  - `pinned` (info): a single pod is tied to its node.
  - `writable`, `any` (opt-in): all other writable host paths, and all remaining host paths.

  `host-path-sensitive` covers system directories.
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/#hostpath
  - https://kubernetes.io/docs/concepts/storage/volumes/#local
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-linter: [writable-host-mount]
  polaris: [hostPathSet]
  trivy: [KSV-0023]
  kics: [aa8f7a35-9923-4cad-bd61-a19b7f6aac91, b7652612-de4e-4466-a0bf-1cd81f0c6063]
  kubescape: [C-0048, C-0045]
  datree: [CONTAINERS_INCORRECT_KEY_HOSTPATH, EKS_INVALID_HOSTPATH_MOUNT_READONLY_VALUE]
  monokle: [PSS105, OPA-KSV023]
  pss: [baseline/hostpath-volumes]
  cis: [5.2.12]
silences: [volume-type-not-allowed]

target: pod
needs: [hostPath]
unless: [static-pod, helm-test]
help: |
  use a PersistentVolumeClaim:
  volumes:
    - name: data
      persistentVolumeClaim: { claimName: data }
params:
  shared-paths: []
topic: node-access
cases:
  read-only: { severity: info }
  job: { severity: info }
  daemon-set: { severity: info }
  pinned: { severity: info }
  storage-driver: { severity: info }
  writable: { severity: info, default: opt-in }
  any: { severity: info, default: opt-in }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: wiki }
      spec:
        selector: { matchLabels: { app: wiki } }
        template:
          metadata: { labels: { app: wiki } }
          spec:
            containers:
              - name: wiki
                image: registry.example/wiki:2.5.0
                volumeMounts:
                  - { name: data, mountPath: /data }
                  #                          ----- container `wiki` can write here
                  - { name: media, mountPath: /media, readOnly: true }
                  #                           ------ container `wiki` can read here
            volumes:
              - name: data
                hostPath:
                  path: /srv/wiki
                  #     ^^^^^^^^^ volume `data` leaves its data in host path `/srv/wiki` when the pod moves
              - name: media
                hostPath: { path: /mnt/media }
                #                 ^^^^^^^^^^ info: volume `media` reads host path `/mnt/media`, which other nodes might lack
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: scratch }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            volumeMounts: [{ name: work, mountPath: /work }]
            #                                       ----- container `app` can write here
        volumes:
          - name: work
            hostPath: { path: /tmp/../tmp/work }
            #                 ^^^^^^^^^^^^^^^^ volume `work` leaves its data in temporary host path `/tmp/../tmp/work` when the pod moves
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: cache }
      spec:
        selector: { matchLabels: { app: cache } }
        template:
          metadata: { labels: { app: cache } }
          spec:
            containers:
              - name: cache
                image: registry.example/cache:1.4.2
                volumeMounts: [{ name: blobs, mountPath: /blobs }]
                #                                        ------ container `cache` can write here
            volumes:
              - name: blobs
                hostPath: { path: /var/cache/blobs }
                #                 ^^^^^^^^^^^^^^^^ info: volume `blobs` stores data in host path `/var/cache/blobs` on each node
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: home }
      spec:
        replicas: 1
        selector: { matchLabels: { app: home } }
        template:
          metadata: { labels: { app: home } }
          spec:
            nodeSelector: { kubernetes.io/hostname: attic }
            containers:
              - name: home
                image: registry.example/home:2025.11.2
                volumeMounts: [{ name: config, mountPath: /config }]
                #                                         ------- container `home` can write here
            volumes:
              - name: config
                hostPath: { path: /srv/home }
                #                 ^^^^^^^^^ info: volume `config` uses host path `/srv/home` on a fixed node
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: dump }
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: dump
                    image: registry.example/dump:1.4.2
                    volumeMounts: [{ name: out, mountPath: /out }]
                    #                                      ---- container `dump` can write here
                volumes:
                  - name: out
                    hostPath: { path: /backup }
                    #                 ^^^^^^^ info: volume `out` leaves the Job's output in host path `/backup`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: agent }
      spec:
        containers:
          - name: agent
            image: registry.example/agent:1.4.2
            volumeMounts:
              - { name: modules, mountPath: /lib/modules, readOnly: true }
              #                             ------------ container `agent` can read here
              - { name: cni, mountPath: /host/cni }
              #                         --------- container `agent` can write here
        volumes:
          - name: modules
            hostPath: { path: /lib/modules }
            #                 ^^^^^^^^^^^^ info: volume `modules` uses host path `/lib/modules`
          - name: cni
            hostPath: { path: /opt/cni/bin }
            #                 ^^^^^^^^^^^^ info: volume `cni` allows writing to host path `/opt/cni/bin`
          - name: unused
            hostPath: { path: /srv/unused }
            #                 ^^^^^^^^^^^ info: volume `unused` uses host path `/srv/unused`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: wiki }
      spec:
        containers:
          - name: wiki
            image: registry.example/wiki:2.5.0
            volumeMounts: [{ name: data, mountPath: /data }, { name: tmp, mountPath: /tmp }]
        volumes:
          - name: data
            persistentVolumeClaim: { claimName: wiki }
          - name: tmp
            emptyDir: { sizeLimit: 1Gi }
    - |
      # The path is a placeholder.
      apiVersion: v1
      kind: Pod
      metadata: { name: wiki }
      spec:
        containers:
          - name: wiki
            image: registry.example/wiki:2.5.0
            volumeMounts: [{ name: data, mountPath: /data }, { name: media, mountPath: /media }]
        volumes:
          - name: data
            hostPath: { path: '${DATA_DIR}' }
          - name: media
            hostPath: { path: <mediaDirHostPath> }
          - name: pipe
            hostPath: { path: '\\.\pipe\csi-proxy-disk-v1' }
    - |
      # The kubelet starts the control plane before there is any storage.
      apiVersion: v1
      kind: Pod
      metadata:
        name: etcd
        namespace: kube-system
        labels: { component: etcd, tier: control-plane }
      spec:
        containers:
          - name: etcd
            image: registry.example/etcd:3.6.5
            volumeMounts: [{ name: data, mountPath: /var/lib/etcd }]
        volumes:
          - name: data
            hostPath: { path: /var/lib/etcd, type: DirectoryOrCreate }
