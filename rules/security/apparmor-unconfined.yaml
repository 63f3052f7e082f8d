summary: Pod or container disables AppArmor
severity: warning
default: on
since: 0.1.0
docs: |
  The runtime's default AppArmor profile blocks mounts, writes to `/proc/sys` and access to other processes.
  `Unconfined` removes this protection. If the application needs more access, use a custom `Localhost` profile.

  The rule checks `appArmorProfile` and the annotation `container.apparmor.security.beta.kubernetes.io/<container>`. The
  severity is `info` for DaemonSets, storage drivers and pods with `hostUsers: false`. Privileged containers are
  skipped, because profiles do not apply to them.
links:
  - https://kubernetes.io/docs/tutorials/security/apparmor/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kubesec: [ApparmorUnconfined]
  trivy: [KSV-0002]
  monokle: [PSS107, OPA-KSV002]
  pss: [baseline/apparmor]
silences: [apparmor-profile-missing]

target: pod
needs: [appArmorProfile, annotations]
unless: [windows-pod]
help: |
  use the runtime's default profile:
  securityContext:
    appArmorProfile: { type: RuntimeDefault }
topic: node-access
cases:
  daemon-set: { severity: info }
  storage-driver: { severity: info }
  user-namespace: { severity: info }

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
              appArmorProfile: { type: Unconfined }
              #                        ^^^^^^^^^^ container `app` runs without AppArmor
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata:
            labels: { app: web }
            annotations:
              container.apparmor.security.beta.kubernetes.io/app: unconfined
              #                                                   ^^^^^^^^^^ container `app` runs without AppArmor
              container.apparmor.security.beta.kubernetes.io/helper: default
              #                                                      ^^^^^^^ container `helper` has the invalid AppArmor profile `default`
          spec:
            containers:
              - name: app
                image: registry.example/web:1.4.2
              - name: helper
                image: registry.example/helper:1.4.2
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: cni }
      spec:
        selector: { matchLabels: { app: cni } }
        template:
          metadata: { labels: { app: cni } }
          spec:
            securityContext: { appArmorProfile: { type: Unconfined } }
            #                                           ^^^^^^^^^^ info: DaemonSet `cni` runs without AppArmor on every node
            containers:
              - name: agent
                image: registry.example/cni:1.18.4
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata:
            labels: { app: web }
            annotations:
              container.apparmor.security.beta.kubernetes.io/app: localhost/web
              container.apparmor.security.beta.kubernetes.io/mounter: unconfined
              container.apparmor.security.beta.kubernetes.io/gone: unconfined
          spec:
            securityContext: { appArmorProfile: { type: RuntimeDefault } }
            containers:
              - name: app
                image: registry.example/web:1.4.2
              - name: mounter
                image: registry.example/mounter:1.4.2
                securityContext: { privileged: true }
    - |
      # The pod's profile is unused: each container overrides it or runs on Windows.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            securityContext: { appArmorProfile: { type: Unconfined } }
            initContainers:
              - name: setup
                image: registry.example/setup:1.4.2
                securityContext: { appArmorProfile: { type: RuntimeDefault } }
            containers:
              - name: db
                image: registry.example/db:16.4
                securityContext: { appArmorProfile: { type: Localhost, localhostProfile: db } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: iis, annotations: { container.apparmor.security.beta.kubernetes.io/iis: unconfined } }
      spec:
        os: { name: windows }
        containers:
          - { name: iis, image: 'registry.example/iis:2022.4' }
