summary: Pod or container explicitly runs as root
severity: warning
default: on
since: 0.1.0
docs: |
  Root in a container is also root for mounted host files, for devices, and after a container escape. `runAsUser: 0`
  overrides even an image's `USER 1000`. Combined with `runAsNonRoot: true`, it stops the container from starting.

  Remove the field, or set a non-zero ID. To make a volume writable, use `fsGroup` instead.

  The severity is `info` for DaemonSets, storage drivers, init containers and pods with `hostUsers: false`. The rule
  skips chart tests and init containers that change file owners or sysctls. `privileged-container` covers privileged
  containers.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-linter: [run-as-non-root]
  polaris: [runAsRootAllowed]
  trivy: [KSV-0105]
  kics: [cf34805e-3872-4c08-bf92-6ff7bb0cfadb]
  kubescape: [C-0013]
  monokle: [PSS204]
  pss: [restricted/running-as-non-root-user]

target: pod
needs: [runAsUser, runAsUserName]
unless: [helm-test]
help: |
  remove `runAsUser`, or set a non-root user:
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
topic: node-access
cases:
  contradiction:
    help: |
      make the two settings agree:
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
  daemon-set: { severity: info }
  storage-driver: { severity: info }
  user-namespace: { severity: info }
  init: { severity: info }
  windows: { severity: info }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            securityContext:
              runAsUser: 0
              #          ^ Deployment `web` runs its containers as root
            initContainers:
              - name: migrate
                image: registry.example/web:1.4.2
                securityContext: { runAsUser: 0 }
                #                             ^ info: init container `migrate` runs as root
            containers:
              - name: app
                image: registry.example/web:1.4.2
              - name: helper
                image: registry.example/helper:2.0.1
                securityContext: { runAsUser: 1000 }
    - |
      # A container-level setting is reported for that container.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsUser: 1000 }
        containers:
          - name: app
            image: registry.example/web:1.4.2
          - name: cron
            image: registry.example/cron:1.0.7
            securityContext:
              runAsUser: 0
              #          ^ container `cron` runs as root
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: stuck }
      spec:
        securityContext:
          runAsNonRoot: true
          #             ---- root forbidden here
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsUser: 0 }
            #                             ^ container `app` cannot start with both `runAsUser: 0` and `runAsNonRoot: true`
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: log-agent }
      spec:
        selector: { matchLabels: { app: log-agent } }
        template:
          metadata: { labels: { app: log-agent } }
          spec:
            containers:
              - name: agent
                image: registry.example/log-agent:4.2.0
                securityContext: { runAsUser: 0 }
                #                             ^ info: container `agent` runs as root on every node
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: nested }
      spec:
        hostUsers: false
        containers:
          - name: app
            image: registry.example/builder:1.4.2
            securityContext: { runAsUser: 0 }
            #                             ^ info: container `app` runs as root inside its user namespace
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        securityContext: { windowsOptions: { runAsUserName: ContainerAdministrator } }
        #                                                   ^^^^^^^^^^^^^^^^^^^^^^ info: Pod `iis` runs its containers as `ContainerAdministrator`
        containers:
          - name: iis
            image: registry.example/iis:2022.4
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsUser: 10001, runAsNonRoot: true }
        containers:
          - name: app
            image: registry.example/web:1.4.2
          - name: later
            image: registry.example/later:1.4.2
            securityContext: { runAsUser: '${UID}' }
    - |
      # Changing a volume's owner requires root.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            initContainers:
              - name: volume-permissions
                image: registry.example/os-shell:12
                command: [/bin/sh, -ec, 'chown -R 1001:1001 /data']
                securityContext: { runAsUser: 0 }
            containers:
              - name: db
                image: registry.example/db:16.4
    - |
      # `privileged-container` reports this container instead.
      apiVersion: v1
      kind: Pod
      metadata: { name: mounter }
      spec:
        containers:
          - name: mounter
            image: registry.example/mounter:1.4.2
            securityContext: { privileged: true, runAsUser: 0 }
    - |
      # Every container overrides the pod's user.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsUser: 0 }
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsUser: 1000 }
