summary: Pod sets an unsafe sysctl
severity: warning
default: on
since: 0.1.0
docs: |
  Unsafe sysctls can affect other pods or the node. The kubelet rejects them with `SysctlForbidden` unless they are in
  `--allowed-unsafe-sysctls`.

  Set them when you provision the node. If your kubelets allow a sysctl, add its dotted name to the `allowed` parameter.

  The safe sysctls depend on the target version:

  - All versions: `kernel.shm_rmid_forced`, `net.ipv4.ip_local_port_range`, `net.ipv4.ip_unprivileged_port_start`,
    `net.ipv4.ping_group_range`, `net.ipv4.tcp_syncookies`.
  - Since 1.27: `net.ipv4.ip_local_reserved_ports`.
  - Since 1.29: `net.ipv4.tcp_fin_timeout`, `net.ipv4.tcp_keepalive_*`.
  - Since 1.32: `net.ipv4.tcp_rmem`, `net.ipv4.tcp_wmem`.
  - Since 1.37: `net.ipv4.tcp_notsent_lowat`, `net.ipv4.tcp_slow_start_after_idle`.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-linter: [unsafe-sysctls]
  trivy: [KSV-0026]
  kics: [9127f0d9-2310-42e7-866f-5fd9d20dcbad]
  kubescape: [C-0211]
  monokle: [PSS111]
  pss: [baseline/sysctls]

target: pod
message: "{kind} `{name}` sets the unsafe sysctl `{value}`"
help: configure the node instead, or list it in `--allowed-unsafe-sysctls` and `allowed`
params:
  allowed: []
assert:
  properties:
    securityContext:
      properties:
        sysctls:
          items:
            properties:
              name:
                anyOf:
                  - enum: { param: allowed }
                  - pattern: '^(kernel[./]shm_rmid_forced|net[./]ipv4[./](ip_local_port_range|ip_local_reserved_ports|ip_unprivileged_port_start|ping_group_range|tcp_fin_timeout|tcp_keepalive_(time|intvl|probes)|tcp_notsent_lowat|tcp_rmem|tcp_slow_start_after_idle|tcp_syncookies|tcp_wmem))$'
cases:
  before-1-27:
    kubernetes: <1.27
    message: &too-new "{kind} `{name}` sets `{value}`, unsafe in the target version"
    assert: { properties: { securityContext: { properties: { sysctls: { items: { properties: { name: { anyOf: [{ enum: { param: allowed } }, { not: { pattern: '^net[./]ipv4[./]ip_local_reserved_ports$' } }] } } } } } } } }
  before-1-29:
    kubernetes: <1.29
    message: *too-new
    assert: { properties: { securityContext: { properties: { sysctls: { items: { properties: { name: { anyOf: [{ enum: { param: allowed } }, { not: { pattern: '^net[./]ipv4[./]tcp_(fin_timeout|keepalive_(time|intvl|probes))$' } }] } } } } } } } }
  before-1-32:
    kubernetes: <1.32
    message: *too-new
    assert: { properties: { securityContext: { properties: { sysctls: { items: { properties: { name: { anyOf: [{ enum: { param: allowed } }, { not: { pattern: '^net[./]ipv4[./]tcp_[rw]mem$' } }] } } } } } } } }
  before-1-37:
    kubernetes: <1.37
    message: *too-new
    assert: { properties: { securityContext: { properties: { sysctls: { items: { properties: { name: { anyOf: [{ enum: { param: allowed } }, { not: { pattern: '^net[./]ipv4[./]tcp_(notsent_lowat|slow_start_after_idle)$' } }] } } } } } } } }

examples:
  bad:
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
            securityContext:
              sysctls:
                - name: vm.max_map_count
                  #     ^^^^^^^^^^^^^^^^ StatefulSet `search` sets the unsafe sysctl `vm.max_map_count`
                  value: "262144"
                - { name: net.ipv4.tcp_syncookies, value: "1" }
                - { name: net/core/somaxconn, value: "1024" }
                #         ^^^^^^^^^^^^^^^^^^ StatefulSet `search` sets the unsafe sysctl `net/core/somaxconn`
            containers:
              - name: search
                image: registry.example/search:8.17.1
    - kubernetes: "1.28"
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          securityContext:
            sysctls:
              - { name: net.ipv4.ip_local_reserved_ports, value: "8080" }
              - { name: net.ipv4.tcp_keepalive_time, value: "60" }
              #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ Pod `web` sets `net.ipv4.tcp_keepalive_time`, unsafe in the target version
          containers: [{ name: app, image: 'registry.example/web:1.4.2' }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext:
          sysctls:
            - { name: net.ipv4.ip_unprivileged_port_start, value: "80" }
            - { name: net/ipv4/tcp_keepalive_time, value: "60" }
            - { name: kernel.shm_rmid_forced, value: "1" }
            - { name: '${SYSCTL}', value: "1" }
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - kubernetes: 1.32..1.34
      text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          securityContext: { sysctls: [{ name: net.ipv4.tcp_rmem, value: 4096 87380 16777216 }] }
          containers: [{ name: app, image: 'registry.example/web:1.4.2' }]
