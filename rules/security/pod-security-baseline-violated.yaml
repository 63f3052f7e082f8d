summary: Pod violates the `baseline` Pod Security level
severity: error
default: opt-in
since: 0.1.0
docs: |
  A namespace with `pod-security.kubernetes.io/enforce: baseline` rejects pods that access their node. The Deployment is
  accepted but gets no pods, and the error appears only in the ReplicaSet's events.

  The rule applies the same controls as Pod Security Admission for `--kubernetes-version`. Each control is a case.
  Unlike `privileged-container` or `host-network`, it does not consider whether the pod needs the access.

  The `pss-baseline` profile runs only this rule. If the labeled Namespace is in the files,
  `namespace-policy-rejects-pods` reports violations by default.
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/
profiles: [pss-baseline]

target: pod
help: remove the setting, or use a namespace that allows it
cases:
  host-process: {}
  host-namespaces: {}
  privileged: {}
  capabilities: {}
  host-path: {}
  host-ports: {}
  host-probes: {}
  apparmor: {}
  selinux: {}
  proc-mount: {}
  seccomp: {}
  sysctls: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            hostPID: true
            #        ^^^^ the pod uses the host PID namespace (violates `baseline`)
            containers:
              - name: agent
                image: registry.example/agent:1.0.0
                ports: [{ containerPort: 9100, hostPort: 9100 }]
                #                                        ^^^^ container `agent` uses host port `9100` (violates `baseline`)
                securityContext:
                  capabilities: { add: [NET_RAW, CHOWN] }
                  #                     ^^^^^^^ container `agent` adds capability `NET_RAW` (violates `baseline`)
            volumes:
              - name: logs
                hostPath: { path: /var/log }
              # ^^^^^^^^ volume `logs` is a `hostPath` (violates `baseline`)
    - kubernetes: "1.18"
      text: |
        # Before 1.19, the seccomp profile was an annotation.
        apiVersion: v1
        kind: Pod
        metadata:
          name: web
          annotations:
            seccomp.security.alpha.kubernetes.io/pod: unconfined
            #                                         ^^^^^^^^^^ an annotation sets the seccomp profile `unconfined` (violates `baseline`)
        spec:
          securityContext: { sysctls: [{ name: net.ipv4.tcp_rmem, value: "4096" }] }
          #                                    ^^^^^^^^^^^^^^^^^ the pod sets sysctl `net.ipv4.tcp_rmem` (violates `baseline`)
          containers: [{ name: web, image: 'registry.example/web:1.0.0' }]
  good:
    - |
      # Root with the default capabilities is allowed.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsUser: 0, sysctls: [{ name: net.ipv4.tcp_rmem, value: "4096" }] }
        containers:
          - name: web
            image: registry.example/web:1.0.0
            securityContext: { privileged: false, capabilities: { add: [NET_BIND_SERVICE] } }
        volumes: [{ name: data, nfs: { server: files.example, path: / } }]
    - kubernetes: "1.33"
      text: |
        # Probe hosts were not checked before 1.34.
        apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers:
            - name: web
              image: registry.example/web:1.0.0
              livenessProbe: { httpGet: { host: other.example, port: 80 } }
