summary: Pod violates the `restricted` Pod Security level
severity: error
default: opt-in
since: 0.1.0
docs: |
  A namespace with `pod-security.kubernetes.io/enforce: restricted` accepts only explicitly hardened pods. They must run
  as non-root, forbid privilege escalation, drop all capabilities and set a seccomp profile.

  The rule applies the same controls as Pod Security Admission for `--kubernetes-version`, including those of
  `baseline`. Each control is a case. The `pss-restricted` profile runs only this rule. If the labeled Namespace is in
  the files, `namespace-policy-rejects-pods` reports violations by default.

  Most pods need only these settings:

  ```yaml
  spec:
    securityContext:
      runAsNonRoot: true
      seccompProfile: { type: RuntimeDefault }
    containers:
      - name: app
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: { drop: [ALL] }
  ```
links:
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/
profiles: [pss-restricted]

target: pod
silences: [pod-security-baseline-violated]
help: remove the setting, or use a namespace that allows it
cases:
  host-process: {}
  host-namespaces: {}
  privileged: {}
  capabilities: { help: "set `capabilities: { drop: [ALL] }` in the container's `securityContext`, and add only `NET_BIND_SERVICE`" }
  host-ports: {}
  host-probes: {}
  apparmor: {}
  selinux: {}
  proc-mount: {}
  seccomp: { help: "set `seccompProfile: { type: RuntimeDefault }` in the pod's `securityContext`" }
  sysctls: {}
  volume-types: { help: "use a `persistentVolumeClaim` volume" }
  privilege-escalation: { help: "set `allowPrivilegeEscalation: false` in the container's `securityContext`" }
  run-as-non-root: { help: "set `runAsNonRoot: true` in the pod's `securityContext`" }
  run-as-user: { help: "remove `runAsUser`, or set it to a non-zero ID" }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsNonRoot: true }
        initContainers:
          - name: setup
            image: registry.example/setup:1.0.0
            securityContext:
              runAsUser: 0
              #          ^ init container `setup` runs as root (violates `restricted`)
              allowPrivilegeEscalation: false
              capabilities: { drop: [ALL], add: [CHOWN] }
              #                                  ^^^^^ init container `setup` adds capability `CHOWN` (violates `restricted`)
              seccompProfile: { type: RuntimeDefault }
        containers:
          - name: web
          # ^^^^ container `web` does not drop all capabilities (violates `restricted`)
          # ^^^^ container `web` allows privilege escalation (violates `restricted`)
          # ^^^^ container `web` has no seccomp profile (violates `restricted`)
            image: registry.example/web:1.0.0
        volumes:
          - name: data
            nfs: { server: files.example, path: / }
          # ^^^ volume `data` has the type `nfs` (violates `restricted`)
    - kubernetes: "1.21"
      text: |
        # Dropping capabilities was not required before 1.22.
        apiVersion: batch/v1
        kind: Job
        metadata: { name: report }
        spec:
          template:
            spec:
              restartPolicy: Never
              securityContext: { runAsNonRoot: false, seccompProfile: { type: Unconfined } }
              #                                ^^^^^ the pod sets `runAsNonRoot: false` (violates `restricted`)
              #                                                               ^^^^^^^^^^ the pod sets the seccomp profile `Unconfined` (violates `restricted`)
              containers:
                - { name: report, image: 'registry.example/report:1.0.0', securityContext: { allowPrivilegeEscalation: false } }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
        containers:
          - name: web
            image: registry.example/web:1.0.0
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
    - |
      # Pods that declare Windows are exempt from these controls.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        os: { name: windows }
        securityContext: { runAsNonRoot: true }
        containers: [{ name: web, image: 'registry.example/web:1.0.0' }]
