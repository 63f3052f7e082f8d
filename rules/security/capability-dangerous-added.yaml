summary: Container adds a dangerous capability
severity: error
default: on
since: 0.1.0
docs: |
  Some capabilities are almost equivalent to root on the node. `SYS_ADMIN` mounts file systems, `SYS_MODULE` loads
  kernel code, `DAC_READ_SEARCH` reads any file, and `BPF` observes and changes the kernel. `ALL` includes them all.

  Others are a warning. `NET_ADMIN` changes routes and firewalls, `NET_RAW` forges packets, `SYS_PTRACE` reads process
  memory, and `SETPCAP` passes on capabilities. They have severity `info` in known VPN clients, network plugins and init
  containers.

  Drop all capabilities, then add only those that the application needs. For ports below 1024, `NET_BIND_SERVICE` is
  enough.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://man7.org/linux/man-pages/man7/capabilities.7.html
peers:
  kube-linter: [privilege-escalation-container]
  polaris: [dangerousCapabilities]
  kubesec: [CapSysAdmin]
  trivy: [KSV-0005, KSV-0119, KSV-0120]
  checkov: [CKV_K8S_39]
  kics: [235236ee-ad78-4065-bd29-61b061f28ce0]
  kubescape: [C-0046]
  datree: [CONTAINERS_INVALID_CAPABILITIES_VALUE]
  monokle: [KBP100, OPA-KSV005]
silences: [capability-added, capability-net-raw-retained]

target: container
message: container `{name}` adds `{value}`, which is close to root on the node
help: |
  add only the capabilities that the application needs:
  securityContext:
    capabilities:
      drop: [ALL]
      add: [NET_BIND_SERVICE]
topic: node-access
assert:
  properties:
    securityContext:
      properties:
        capabilities:
          properties:
            add:
              items:
                not:
                  type: string
                  pattern: '^(?i:(CAP_)?(ALL|SYS_ADMIN|SYS_MODULE|SYS_RAWIO|SYS_BOOT|DAC_READ_SEARCH|BPF|PERFMON|MAC_ADMIN|MAC_OVERRIDE))$'
cases:
  privileged:
    severity: info
    when:
      self: &privileged
        required: [securityContext]
        properties: { securityContext: { required: [privileged], properties: { privileged: { const: true } } } }
    message: container `{name}` adds `{value}`, which a privileged container already has
  daemon-set:
    severity: info
    kinds: [apps/DaemonSet, extensions/DaemonSet, apps.kruise.io/DaemonSet]
    message: container `{name}` adds `{value}` on every node
  storage-driver:
    severity: info
    when: { facts: [storage-driver] }
    message: container `{name}` of a storage driver adds `{value}`
  user-namespace:
    severity: info
    when:
      pod: { required: [hostUsers], properties: { hostUsers: { const: false } } }
    message: container `{name}` adds `{value}` inside its user namespace
  limited:
    severity: warning
    only: [regular, sidecar, ephemeral]
    unless: [network-tool]
    kinds: ['!apps/DaemonSet', '!extensions/DaemonSet', '!apps.kruise.io/DaemonSet']
    when:
      self: { not: *privileged }
      pod: { properties: { hostUsers: { not: { const: false } } } }
    message: container `{name}` adds `{value}`, which ordinary applications do not need
    assert: &limited
      properties:
        securityContext:
          properties:
            capabilities:
              properties:
                add:
                  items:
                    not:
                      type: string
                      pattern: '^(?i:(CAP_)?(NET_ADMIN|NET_RAW|SETPCAP|SYS_PTRACE))$'
  limited-network:
    severity: info
    only: [regular, sidecar, ephemeral]
    kinds: ['!apps/DaemonSet', '!extensions/DaemonSet', '!apps.kruise.io/DaemonSet']
    when:
      pod: { properties: { hostUsers: { not: { const: false } } } }
      facts: [network-tool]
    message: networking container `{name}` adds `{value}`
    assert: *limited
  limited-init:
    severity: info
    only: [init]
    kinds: ['!apps/DaemonSet', '!extensions/DaemonSet', '!apps.kruise.io/DaemonSet']
    when:
      pod: { properties: { hostUsers: { not: { const: false } } } }
    message: init container `{name}` adds `{value}`
    assert: *limited
  limited-daemon-set:
    severity: info
    kinds: [apps/DaemonSet, extensions/DaemonSet, apps.kruise.io/DaemonSet]
    message: container `{name}` adds `{value}` on every node
    assert: *limited

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: mounter }
      spec:
        selector: { matchLabels: { app: mounter } }
        template:
          metadata: { labels: { app: mounter } }
          spec:
            containers:
              - name: app
                image: registry.example/mounter:1.4.2
                securityContext:
                  capabilities:
                    drop: [ALL]
                    add: [CHOWN, SYS_ADMIN]
                    #            ^^^^^^^^^ container `app` adds `SYS_ADMIN`, which is close to root on the node
              - name: helper
                image: registry.example/helper:1.4.2
                securityContext:
                  capabilities:
                    add:
                      - cap_sys_module
                      # ^^^^^^^^^^^^^^ container `helper` adds `cap_sys_module`, which is close to root on the node
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: vpn }
      spec:
        initContainers:
          - name: redirect
            image: registry.example/mesh-init:2.18.4
            securityContext: { capabilities: { add: [NET_ADMIN] } }
            #                                        ^^^^^^^^^ info: init container `redirect` adds `NET_ADMIN`
        containers:
          - name: vpn
            image: registry.example/vpn:0.9.1
            securityContext:
              capabilities:
                add: [NET_ADMIN]
                #     ^^^^^^^^^ warning: container `vpn` adds `NET_ADMIN`, which ordinary applications do not need
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: downloads }
      spec:
        containers:
          - name: tunnel
            image: registry.example/qmcgaw/gluetun:v3.40.0
            securityContext: { capabilities: { add: [NET_ADMIN] } }
            #                                        ^^^^^^^^^ info: networking container `tunnel` adds `NET_ADMIN`
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: cni }
      spec:
        selector: { matchLabels: { app: cni } }
        template:
          metadata: { labels: { app: cni } }
          spec:
            containers:
              - name: agent
                image: registry.example/cni:1.18.4
                securityContext:
                  capabilities:
                    add:
                      - NET_ADMIN
                      # ^^^^^^^^^ info: container `agent` adds `NET_ADMIN` on every node
                      - SYS_MODULE
                      # ^^^^^^^^^^ info: container `agent` adds `SYS_MODULE` on every node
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
                securityContext: { capabilities: { add: [SYS_ADMIN] } }
                #                                        ^^^^^^^^^ info: container `nfs` of a storage driver adds `SYS_ADMIN`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: nested }
      spec:
        hostUsers: false
        containers:
          - name: app
            image: registry.example/app:1.4.2
            securityContext:
              capabilities:
                add: [NET_ADMIN, SYS_ADMIN]
                #                ^^^^^^^^^ info: container `app` adds `SYS_ADMIN` inside its user namespace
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
              capabilities:
                drop: [ALL]
                add: [NET_BIND_SERVICE, CHOWN, SETUID, SETGID]
    - |
      # Dropping a dangerous capability is fine.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        initContainers:
          - name: setup
            image: registry.example/setup:1.4.2
            securityContext: { capabilities: { drop: [NET_RAW, SYS_ADMIN] } }
        containers:
          - name: app
            image: registry.example/app:1.4.2
            securityContext: { capabilities: { add: ['${EXTRA_CAPABILITY}'] } }
