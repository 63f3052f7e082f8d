summary: Container is privileged
severity: error
default: on
since: 0.1.0
docs: |
  A privileged container has all capabilities and devices, and no seccomp or AppArmor restrictions. An attacker who
  compromises it or its image controls the node, with all its disks, containers and credentials.

  Most such containers need only one capability, device or sysctl, so grant only that. Set node-wide sysctls such as
  `vm.max_map_count` when you provision the node, not in a privileged init container.

  Storage drivers, network plugins and node agents do need privileges. Run them as DaemonSets in a separate namespace.
  For DaemonSets and storage drivers, the severity is `info`.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
peers:
  kube-linter: [privileged-container, privilege-escalation-container]
  kube-score: [container-security-context-privileged]
  polaris: [runAsPrivileged]
  kubesec: [Privileged]
  trivy: [KSV-0017]
  checkov: [CKV_K8S_16]
  kics: [dd29336b-fe57-445b-a26e-e6aa867ae609]
  kubescape: [C-0057, C-0211]
  datree: [CONTAINERS_INCORRECT_PRIVILEGED_VALUE_TRUE]
  monokle: [PSS103, OPA-KSV017]
  pss: [baseline/privileged-containers]
  nsa: ['1.2']
  cis: [5.2.2]

target: container
message: container `{name}` is privileged and has full access to its node
help: |
  disable `privileged` and grant only the required capability or device:
  securityContext:
    privileged: false
    allowPrivilegeEscalation: false
    capabilities:
      drop: [ALL]
topic: node-access
assert:
  properties:
    securityContext:
      properties:
        privileged: { not: { const: true } }
cases:
  daemon-set:
    severity: info
    kinds: [apps/DaemonSet, extensions/DaemonSet, apps.kruise.io/DaemonSet]
    message: container `{name}` is privileged on every node
  storage-driver:
    severity: info
    when: { facts: [storage-driver] }
    message: container `{name}` of a storage driver is privileged
  node-setup:
    severity: warning
    only: [init]
    when:
      self:
        anyOf:
          - required: [command]
            properties: { command: { contains: { pattern: 'sysctl|\b(chown|chmod|ulimit|modprobe|swapoff)\b' } } }
          - required: [args]
            properties: { args: { contains: { pattern: 'sysctl|\b(chown|chmod|ulimit|modprobe|swapoff)\b' } } }
    message: init container `{name}` is privileged only to set up the node
    help: |
      configure the node during provisioning, or set safe sysctls in the pod:
      securityContext:
        privileged: false
  user-namespace:
    severity: warning
    when:
      pod: { required: [hostUsers], properties: { hostUsers: { const: false } } }
    message: container `{name}` is privileged inside its user namespace
  pod-run-once:
    severity: warning
    kinds: [core/Pod]
    when: { facts: [runs-once] }
    message: container `{name}` is privileged and has full node access while it runs

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: builder }
      spec:
        selector: { matchLabels: { app: builder } }
        template:
          metadata: { labels: { app: builder } }
          spec:
            containers:
              - name: dind
                image: registry.example/docker:29.1-dind
                securityContext:
                  privileged: true
                  #           ^^^^ container `dind` is privileged and has full access to its node
              - name: agent
                image: registry.example/agent:1.4.2
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: csi-node }
      spec:
        selector: { matchLabels: { app: csi-node } }
        template:
          metadata: { labels: { app: csi-node } }
          spec:
            containers:
              - name: driver
                image: registry.example/csi-driver:2.3.0
                securityContext: { privileged: true }
                #                              ^^^^ info: container `driver` is privileged on every node
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: search }
      spec:
        serviceName: search
        selector: { matchLabels: { app: search } }
        template:
          metadata: { labels: { app: search } }
          spec:
            initContainers:
              - name: sysctl
                image: registry.example/busybox:1.37
                command: [sh, -e, /scripts/init_sysctl.sh]
                securityContext: { privileged: true }
                #                              ^^^^ warning: init container `sysctl` is privileged only to set up the node
            containers:
              - name: search
                image: registry.example/search:9.2.1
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
                securityContext: { privileged: true }
                #                              ^^^^ info: container `nfs` of a storage driver is privileged
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: nested }
      spec:
        hostUsers: false
        containers:
          - name: app
            image: registry.example/app:1.4.2
            securityContext: { privileged: true }
            #                              ^^^^ warning: container `app` is privileged inside its user namespace
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: wipe }
      spec:
        restartPolicy: Never
        nodeName: storage-1
        containers:
          - name: wipe
            image: registry.example/wipe:1.4.2
            command: [wipefs, --all, /dev/sdb]
            securityContext: { privileged: true }
            #                              ^^^^ warning: container `wipe` is privileged and has full node access while it runs
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            securityContext:
              privileged: false
              capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] }
          - name: sidecar
            image: registry.example/sidecar:2.0.0
    - |
      # The field has no effect at pod level.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { privileged: true }
        containers:
          - name: app
            image: registry.example/app:1.4.2
            securityContext: { privileged: null }
