summary: Pod mounts a sensitive host path
severity: error
default: on
since: 0.1.0
docs: |
  Writing to `/etc`, `/usr` or `/root` lets a pod run code on the node. Reading `/var/lib/kubelet` or `/var/lib/etcd`
  reveals the Secrets of other pods or of the whole cluster. `/` includes them all.

  Mount only the required file, read-only. Use a volume for data and a device plugin for devices.

  - `read-only`, `cloud-credentials` (warning): the pod can read a sensitive path or cloud credentials.
  - `daemon-set`, `storage-driver` (info): node agents and storage drivers often need this access.
  - `device`, `unmounted` (info): the path is a harmless device, or no container mounts it.

  Harmless paths such as the time zone, machine ID and CA certificates are skipped. Add others to the `allowed-paths`
  parameter.
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/#hostpath
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-linter: [sensitive-host-mounts]
  kubesec: [ProcMount]
  trivy: [KSV-0121]
  kics: [5308a7a8-06f8-45ac-bf10-791fe21de46e]
  kubescape: [C-0020]

target: pod
needs: [hostPath]
unless: [static-pod]
help: |
  mount only the required file, read-only:
  volumeMounts:
    - name: host
      mountPath: /host/etc/os-release
      readOnly: true
params:
  allowed-paths: []
silences: [host-path-volume]
topic: node-access
cases:
  read-only: { severity: warning }
  cloud-credentials: { severity: warning }
  storage-driver: { severity: info }
  daemon-set: { severity: info }
  device: { severity: info }
  unmounted: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: tool }
      spec:
        selector: { matchLabels: { app: tool } }
        template:
          metadata: { labels: { app: tool } }
          spec:
            containers:
              - name: tool
                image: registry.example/tool:1.4.2
                volumeMounts:
                  - { name: root, mountPath: /host }
                  #                          ----- container `tool` can write here
                  - { name: cron, mountPath: /cron }
                  #                          ----- container `tool` can write here
            volumes:
              - name: root
                hostPath: { path: /etc/.. }
                #                 ^^^^^^^ volume `root` exposes the node's entire file system at `/etc/..`
              - name: cron
                hostPath: { path: /etc/cron.d }
                #                 ^^^^^^^^^^^ volume `cron` exposes the node's system path `/etc/cron.d`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: reader }
      spec:
        containers:
          - name: reader
            image: registry.example/reader:1.4.2
            volumeMounts:
              - { name: kubelet, mountPath: /kubelet, readOnly: true }
              #                             -------- container `reader` can read here
              - { name: aws, mountPath: /aws, readOnly: true }
              #                         ---- container `reader` can read here
              - { name: gpu, mountPath: /dev/dri }
              #                         -------- container `reader` can write here
        volumes:
          - name: kubelet
            hostPath: { path: /var/lib/kubelet/pods }
            #                 ^^^^^^^^^^^^^^^^^^^^^ warning: volume `kubelet` exposes other pods' Secrets and volumes at `/var/lib/kubelet/pods`
          - name: aws
            hostPath: { path: /home/admin/.aws }
            #                 ^^^^^^^^^^^^^^^^ warning: volume `aws` exposes the node's cloud credentials at `/home/admin/.aws`
          - name: gpu
            hostPath: { path: /dev/dri }
            #                 ^^^^^^^^ info: volume `gpu` exposes the node's devices at `/dev/dri`
          - name: unused
            hostPath: { path: /sys }
            #                 ^^^^ info: volume `unused` exposes the node's kernel interfaces at `/sys`
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: node-exporter }
      spec:
        selector: { matchLabels: { app: node-exporter } }
        template:
          metadata: { labels: { app: node-exporter } }
          spec:
            containers:
              - name: node-exporter
                image: registry.example/node-exporter:1.10.2
                volumeMounts: [{ name: root, mountPath: /host/root, readOnly: true }]
                #                                       ---------- container `node-exporter` can read here
            volumes:
              - name: root
                hostPath: { path: / }
                #                 ^ info: volume `root` exposes the node's entire file system at `/`
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: csi-nfs-controller }
      spec:
        selector: { matchLabels: { app: csi-nfs-controller } }
        template:
          metadata: { labels: { app: csi-nfs-controller } }
          spec:
            containers:
              - name: provisioner
                image: registry.example/sig-storage/csi-provisioner:v5.3.0
              - name: nfs
                image: registry.example/nfsplugin:v4.12.1
                volumeMounts: [{ name: pods, mountPath: /var/lib/kubelet/pods, mountPropagation: Bidirectional }]
                #                                       --------------------- container `nfs` can write here
            volumes:
              - name: pods
                hostPath: { path: /var/lib/kubelet/pods, type: Directory }
                #                 ^^^^^^^^^^^^^^^^^^^^^ info: volume `pods` exposes other pods' Secrets and volumes at `/var/lib/kubelet/pods`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts:
              - { name: zone, mountPath: /etc/localtime, readOnly: true }
              - { name: modules, mountPath: /lib/modules, readOnly: true }
              - { name: certs, mountPath: /etc/ssl/certs }
              - { name: agent, mountPath: /var/run/tracing }
              - { name: data, mountPath: /data }
        volumes:
          - name: zone
            hostPath: { path: /etc/localtime, type: File }
          - name: modules
            hostPath: { path: /lib/modules }
          - name: certs
            hostPath: { path: /etc/ssl/certs }
          - name: agent
            hostPath: { path: /var/run/tracing }
          - name: data
            hostPath: { path: /home/admin/data }
    - |
      # Paths with a similar prefix, and an unknown path.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts: [{ name: one, mountPath: /one }, { name: two, mountPath: /two }, { name: three, mountPath: /three }]
        volumes:
          - name: one
            hostPath: { path: /etcetera }
          - name: two
            hostPath: { path: /opt/proc-data }
          - name: three
            hostPath: { path: '/etc/${NAME}' }
