summary: Container adds a capability that is not allowed
severity: warning
default: opt-in
since: 0.1.0
docs: |
  The `allowed` parameter lists the capabilities that containers can add. The default matches the `baseline` Pod
  Security level. Use `[NET_BIND_SERVICE]` for `restricted`, or `[]` to allow none.

  - `redundant` (opt-in): the container adds a default capability and drops nothing. It was probably meant to drop all
    others.
  - `restricted` (opt-in): it drops all, then adds a capability that `restricted` forbids.

  Capabilities that `capability-dangerous-added` reports are not reported again.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://man7.org/linux/man-pages/man7/capabilities.7.html
peers:
  trivy: [KSV-0022, KSV-0106]
  checkov: [CKV_K8S_25]
  kics: [19ebaa28-fc86-4a58-bcfa-015c9e22fe40]
  datree: [EKS_INVALID_CAPABILITIES_EKS]
  monokle: [PSS104, PSS206]
  pss: [baseline/capabilities, restricted/capabilities]
  cis: ['5.2.9']

target: container
message: container `{name}` adds capability `{value}`, which is not allowed
help: |
  add only allowed capabilities that the application needs:
  securityContext:
    capabilities:
      drop: [ALL]
      add: [NET_BIND_SERVICE]
params:
  allowed:
    - AUDIT_WRITE
    - CHOWN
    - DAC_OVERRIDE
    - FOWNER
    - FSETID
    - KILL
    - MKNOD
    - NET_BIND_SERVICE
    - SETFCAP
    - SETGID
    - SETPCAP
    - SETUID
    - SYS_CHROOT
assert:
  properties:
    securityContext:
      properties:
        capabilities:
          properties:
            add:
              items: { enum: { param: allowed } }
cases:
  restricted:
    severity: info
    default: opt-in
    when:
      self:
        required: [securityContext]
        properties:
          securityContext:
            required: [capabilities]
            properties: { capabilities: { required: [drop], properties: { drop: { contains: { enum: [ALL, all] } } } } }
    message: container `{name}` adds `{value}`, which the `restricted` level forbids
    assert:
      properties:
        securityContext:
          properties:
            capabilities:
              properties:
                add:
                  items:
                    # Capabilities that `baseline` also forbids are reported without a case.
                    not: { enum: [AUDIT_WRITE, CHOWN, DAC_OVERRIDE, FOWNER, FSETID, KILL, MKNOD, SETFCAP, SETGID, SETPCAP, SETUID, SYS_CHROOT] }
  redundant:
    severity: info
    default: opt-in
    when:
      self:
        properties: { securityContext: { properties: { capabilities: { properties: { drop: { maxItems: 0 } } } } } }
    message: container `{name}` adds the default capability `{value}` and drops nothing
    assert:
      properties:
        securityContext:
          properties:
            capabilities:
              properties:
                add:
                  items:
                    # The defaults that Docker, containerd and CRI-O share.
                    not: { enum: [CHOWN, DAC_OVERRIDE, FOWNER, FSETID, KILL, NET_BIND_SERVICE, SETGID, SETPCAP, SETUID] }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext:
              capabilities: { add: [CHOWN, SYS_TIME, IPC_LOCK] }
              #                     ^^^^^ info: container `app` adds the default capability `CHOWN` and drops nothing
              #                            ^^^^^^^^ container `app` adds capability `SYS_TIME`, which is not allowed
              #                                      ^^^^^^^^ container `app` adds capability `IPC_LOCK`, which is not allowed
          - name: vpn
            image: registry.example/vpn:1.4.2
            securityContext: { capabilities: { add: [NET_ADMIN] } }
            #                                        ^^^^^^^^^ container `vpn` adds capability `NET_ADMIN`, which is not allowed
          - name: files
            image: registry.example/files:1.4.2
            securityContext: { capabilities: { drop: [ALL], add: [CHOWN] } }
            #                                                     ^^^^^ info: container `files` adds `CHOWN`, which the `restricted` level forbids
    - params: { allowed: [] }
      text: |
        # An empty list also forbids the capability that `restricted` allows.
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: { name: proxy }
        spec:
          selector: { matchLabels: { app: proxy } }
          template:
            metadata: { labels: { app: proxy } }
            spec:
              initContainers:
                - name: setup
                  image: registry.example/setup:1.4.2
                  securityContext: { capabilities: { drop: [NET_RAW], add: [CHOWN] } }
                  #                                                         ^^^^^ container `setup` adds capability `CHOWN`, which is not allowed
              containers:
                - name: proxy
                  image: registry.example/proxy:1.4.2
                  securityContext: { capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] } }
                  #                                                     ^^^^^^^^^^^^^^^^ container `proxy` adds capability `NET_BIND_SERVICE`, which is not allowed
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] } }
    - params: { allowed: [SYS_TIME] }
      text: |
        # The one program that sets the clock, and a list that is empty.
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: { name: chrony }
        spec:
          selector: { matchLabels: { app: chrony } }
          template:
            metadata: { labels: { app: chrony } }
            spec:
              containers:
                - name: chrony
                  image: registry.example/chrony:4.6
                  securityContext: { capabilities: { drop: [ALL], add: [SYS_TIME] } }
                - name: exporter
                  image: registry.example/exporter:1.4.2
                  securityContext: { capabilities: { drop: [ALL], add: [] } }
