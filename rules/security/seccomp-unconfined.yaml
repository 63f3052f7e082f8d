summary: Pod or container disables seccomp
severity: warning
default: on
since: 0.1.0
docs: |
  The runtime's default seccomp profile blocks about 60 system calls that kernel exploits use and ordinary applications
  do not. `Unconfined` disables it.

  If an application such as a debugger or browser sandbox needs a blocked call, allow it in a custom `Localhost`
  profile.

  The severity is `info` for DaemonSets, storage drivers and pods with `hostUsers: false`. Privileged containers are
  skipped, because profiles do not apply to them. The `seccomp.security.alpha.kubernetes.io/pod` annotation has no
  effect since Kubernetes 1.27 and is not checked.
links:
  - https://kubernetes.io/docs/tutorials/security/seccomp/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kubesec: [SeccompUnconfined]
  trivy: [KSV-0104]
  monokle: [PSS110]
  pss: [baseline/seccomp]
silences: [seccomp-profile-missing]

target: pod
unless: [windows-pod]
help: |
  use the runtime's default profile:
  securityContext:
    seccompProfile: { type: RuntimeDefault }
topic: node-access
cases:
  daemon-set: { severity: info }
  storage-driver: { severity: info }
  user-namespace: { severity: info }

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
              seccompProfile: { type: Unconfined }
              #                       ^^^^^^^^^^ Deployment `web` runs without seccomp
            containers:
              - name: app
                image: registry.example/web:1.4.2
              - name: other
                image: registry.example/other:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { seccompProfile: { type: RuntimeDefault } }
        initContainers:
          - name: setup
            image: registry.example/setup:1.4.2
            securityContext:
              seccompProfile:
                type: Unconfined
                #     ^^^^^^^^^^ init container `setup` runs without seccomp
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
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
                securityContext: { seccompProfile: { type: Unconfined } }
                #                                          ^^^^^^^^^^ info: container `tracer` runs without seccomp on every node
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { seccompProfile: { type: RuntimeDefault } }
        containers:
          - name: browser
            image: registry.example/browser:1.4.2
            securityContext: { seccompProfile: { type: Localhost, localhostProfile: profiles/chrome.json } }
          - name: mounter
            image: registry.example/mounter:1.4.2
            securityContext: { privileged: true, seccompProfile: { type: Unconfined } }
    - |
      # Every container overrides the pod's profile.
      apiVersion: v1
      kind: Pod
      metadata: { name: web, annotations: { seccomp.security.alpha.kubernetes.io/pod: unconfined } }
      spec:
        securityContext: { seccompProfile: { type: Unconfined } }
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { seccompProfile: { type: RuntimeDefault } }
