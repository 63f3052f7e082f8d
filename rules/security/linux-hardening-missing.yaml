summary: Container uses no Linux hardening
severity: warning
default: opt-in
since: 0.1.0
docs: |
  The container has no seccomp or AppArmor profile, no SELinux options and no dropped capabilities. Each of these limits
  the damage that a compromised process can do.

  Any one of them satisfies this rule. If a stricter rule for a specific mechanism reports the same location, this
  finding is omitted.
links:
  - https://kubernetes.io/docs/concepts/security/linux-kernel-security-constraints/
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
peers:
  polaris: [linuxHardening]
  kubescape: [C-0055]

target: container
unless: [windows-pod]
help: |
  start with the default seccomp profile:
  securityContext:
    seccompProfile: { type: RuntimeDefault }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` uses no seccomp, AppArmor or SELinux and drops no capabilities
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext:
          # ^^^^^^^^^^^^^^^ container `helper` uses no seccomp, AppArmor or SELinux and drops no capabilities
              runAsNonRoot: true
              seccompProfile: { type: Unconfined }
    - |
      # Capabilities cannot be dropped at pod level, and an unconfined profile does not count.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              metadata: { annotations: { container.apparmor.security.beta.kubernetes.io/report: unconfined } }
              spec:
                restartPolicy: Never
                securityContext: { fsGroup: 10001, capabilities: { drop: [ALL] } }
                initContainers:
                  - name: fetch
                    image: registry.example/fetch:1.4.2
                    securityContext: { capabilities: { drop: [NET_RAW], add: [ALL] } }
                  # ^^^^^^^^^^^^^^^ init container `fetch` uses no seccomp, AppArmor or SELinux and drops no capabilities
                containers:
                  - name: report
                  # ^^^^ container `report` uses no seccomp, AppArmor or SELinux and drops no capabilities
                    image: registry.example/report:1.4.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web, annotations: { container.apparmor.security.beta.kubernetes.io/old: runtime/default } }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { capabilities: { drop: [NET_RAW] } }
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { seccompProfile: { type: RuntimeDefault } }
          - name: old
            image: registry.example/old:1.4.2
          - name: labelled
            image: registry.example/labelled:1.4.2
            securityContext: { seLinuxOptions: { level: 's0:c1,c2' } }
    - |
      # A pod-level setting applies to all containers. Windows pods are skipped.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            securityContext: { appArmorProfile: { type: Localhost, localhostProfile: db } }
            initContainers:
              - name: setup
                image: registry.example/setup:1.4.2
                securityContext: { seccompProfile: { type: Unconfined } }
            containers:
              - { name: db, image: registry.example/db:16.4 }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        containers:
          - { name: iis, image: registry.example/iis:2022.4 }
