summary: Container adds or drops an unknown capability
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  The API server accepts any capability name. CRI-O and crun then refuse to start the container. containerd with runc
  only logs the name on the node, so the intended capability is not added or dropped.

  Kubernetes names have no `CAP_` prefix: use `NET_ADMIN`, not `CAP_NET_ADMIN`. containerd adds the prefix again and
  ignores the result. CRI-O accepts both forms, so this case is a warning.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/#set-capabilities-for-a-container
  - https://man7.org/linux/man-pages/man7/capabilities.7.html
silences: [capability-added]

target: container
message: container `{name}` lists the unknown capability `{value}`
help: |
  use a name from capabilities(7), without `CAP_`:
  securityContext:
    capabilities:
      drop: [ALL]
      add: [NET_BIND_SERVICE]
assert:
  properties:
    securityContext:
      properties:
        capabilities:
          properties:
            add: &known
              items:
                type: string
                pattern: '^(?i:(CAP_)?(ALL|AUDIT_(CONTROL|READ|WRITE)|BLOCK_SUSPEND|BPF|CHECKPOINT_RESTORE|CHOWN|DAC_(OVERRIDE|READ_SEARCH)|FOWNER|FSETID|IPC_(LOCK|OWNER)|KILL|LEASE|LINUX_IMMUTABLE|MAC_(ADMIN|OVERRIDE)|MKNOD|NET_(ADMIN|BIND_SERVICE|BROADCAST|RAW)|PERFMON|SET(FCAP|GID|PCAP|UID)|SYS(LOG|_(ADMIN|BOOT|CHROOT|MODULE|NICE|PACCT|PTRACE|RAWIO|RESOURCE|TIME|TTY_CONFIG))|WAKE_ALARM))$'
            drop: *known
cases:
  prefixed:
    severity: warning
    message: container `{name}` lists `{value}`, but containerd ignores names with `CAP_`
    help: |
      remove the `CAP_` prefix:
      securityContext:
        capabilities:
          add: [NET_BIND_SERVICE]
    assert:
      properties:
        securityContext:
          properties:
            capabilities:
              properties:
                add: &short { items: { not: { type: string, pattern: '^(?i:CAP_)' } } }
                drop: *short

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
              capabilities:
                drop: [ANY, NET_RAW]
                #      ^^^ container `app` lists the unknown capability `ANY`
                add:
                  - NET_BIND
                  # ^^^^^^^^ container `app` lists the unknown capability `NET_BIND`
                  - CAP_CHOWN
                  # ^^^^^^^^^ warning: container `app` lists `CAP_CHOWN`, but containerd ignores names with `CAP_`
    - |
      # Several names in one string, a typo, and an unrelated permission.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            initContainers:
              - name: setup
                image: registry.example/setup:1.4.2
                securityContext: { capabilities: { drop: ['NET_RAW,MKNOD'] } }
                #                                         ^^^^^^^^^^^^^^^ container `setup` lists the unknown capability `NET_RAW,MKNOD`
            containers:
              - name: agent
                image: registry.example/agent:1.4.2
                securityContext: { capabilities: { drop: [cap_all], add: [SYS_ADMINS, NetworkAdmin] } }
                #                                         ^^^^^^^ warning: container `agent` lists `cap_all`, but containerd ignores names with `CAP_`
                #                                                         ^^^^^^^^^^ container `agent` lists the unknown capability `SYS_ADMINS`
                #                                                                     ^^^^^^^^^^^^ container `agent` lists the unknown capability `NetworkAdmin`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext:
              capabilities:
                drop: [all]
                add: [NET_BIND_SERVICE, sys_nice, CHECKPOINT_RESTORE, SYSLOG, '${EXTRA}']
    - |
      # The newest kernel capabilities, and an unrelated field of a custom resource.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: tracer }
      spec:
        selector: { matchLabels: { app: tracer } }
        template:
          metadata: { labels: { app: tracer } }
          spec:
            containers:
              - name: tracer
                image: registry.example/tracer:1.4.2
                securityContext: { capabilities: { drop: [ALL], add: [BPF, PERFMON, AUDIT_READ, CHECKPOINT_RESTORE] } }
      ---
      apiVersion: operators.coreos.com/v1alpha1
      kind: ClusterServiceVersion
      metadata: { name: tracer.v1.4.2, annotations: { capabilities: Seamless Upgrades } }
      spec: { displayName: Tracer }
