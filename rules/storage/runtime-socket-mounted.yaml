summary: Pod mounts the container runtime socket
severity: error
default: on
since: 0.1.0
docs: |
  The runtime socket has no authentication and can start privileged containers. Access to it, or to a parent directory,
  is root access to the node. A read-only mount does not restrict a socket.

  Build images with rootless `buildkit` or `buildah`, and get logs and metrics from the kubelet. Add non-standard paths
  to the `sockets` parameter.

  - `daemon-set` (warning): a node agent mounts the socket.
  - `daemon-set-directory` (info): a node agent mounts a parent directory.
  - `unmounted` (info): no container mounts the volume.
  - `nameless` (opt-in): a mount at a socket path names no volume, which the API server rejects.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://docs.docker.com/engine/security/protect-access/
peers:
  kube-linter: [docker-sock]
  kubesec: [DockerSock]
  trivy: [KSV-0006]
  checkov: [CKV_K8S_27]
  kics: [a6f34658-fdfb-4154-9536-56d516f65828]
  kubescape: [C-0074]
  datree: [CONTAINERS_INCORRECT_PATH_VALUE_DOCKERSOCKET]
  monokle: [KBP101, OPA-KSV006]

target: pod
needs: [hostPath, volumeMounts]
help: remove the volume and its mounts, and use a daemonless image builder
params:
  sockets: []
silences: [host-path-sensitive, host-path-volume]
topic: node-access
cases:
  daemon-set: { severity: warning }
  daemon-set-directory: { severity: info }
  unmounted: { severity: info }
  nameless: { severity: info, default: opt-in }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: runner }
      spec:
        selector: { matchLabels: { app: runner } }
        template:
          metadata: { labels: { app: runner } }
          spec:
            containers:
              - name: runner
                image: registry.example/runner:1.4.2
                volumeMounts:
                  - { name: docker, mountPath: /var/run/docker.sock, readOnly: true }
                  #                            -------------------- container `runner` can read here
                  - { name: run, mountPath: /host/run }
                  #                         --------- container `runner` can write here
            volumes:
              - name: docker
                hostPath: { path: /var/run/docker.sock }
                #                 ^^^^^^^^^^^^^^^^^^^^ volume `docker` exposes the container runtime socket `/var/run/docker.sock`
              - name: run
                hostPath: { path: /run }
                #                 ^^^^ volume `run` exposes the container runtime socket in `/run`
              - name: unused
                hostPath: { path: /run/k3s/containerd/containerd.sock }
                #                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: volume `unused` exposes the container runtime socket `/run/k3s/containerd/containerd.sock`
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: scanner }
      spec:
        selector: { matchLabels: { app: scanner } }
        template:
          metadata: { labels: { app: scanner } }
          spec:
            containers:
              - name: scanner
                image: registry.example/scanner:1.4.2
                volumeMounts:
                  - { name: containerd, mountPath: /containerd.sock }
                  #                                ---------------- container `scanner` can write here
                  - { name: crio, mountPath: /crio }
                  #                          ----- container `scanner` can write here
            volumes:
              - name: containerd
                hostPath: { path: /run/containerd/containerd.sock }
                #                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: volume `containerd` exposes the container runtime socket `/run/containerd/containerd.sock`
              - name: crio
                hostPath: { path: /var/run/crio/ }
                #                 ^^^^^^^^^^^^^^ info: volume `crio` exposes the container runtime socket in `/var/run/crio/`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: runner }
      spec:
        containers:
          - name: runner
            image: registry.example/runner:1.4.2
            volumeMounts: [{ mountPath: /var/run/docker.sock }]
            #                           ^^^^^^^^^^^^^^^^^^^^ info: container `runner` mounts the container runtime socket `/var/run/docker.sock`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts: [{ name: agent, mountPath: /agent }, { name: own, mountPath: /var/run/docker.sock }]
        volumes:
          - name: agent
            hostPath: { path: /var/run/tracing/agent.sock }
          - name: own
            emptyDir: {}
    - |
      # The path is a placeholder.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts: [{ name: socket, mountPath: /socket }]
        volumes:
          - name: socket
            hostPath: { path: '${RUNTIME_DIR}/docker.sock' }
