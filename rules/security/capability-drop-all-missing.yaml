summary: Container does not drop all capabilities
severity: info
default: opt-in
since: 0.1.0
docs: |
  By default, a container has about 14 capabilities, such as changing file owners, creating devices and forging packets.
  Most applications need none, or only `NET_BIND_SERVICE`. Drop all, then add the required ones.

  The `restricted` Pod Security level requires this in every container.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/#set-capabilities-for-a-container
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  polaris: [insecureCapabilities]
  kubesec: [CapDropAll, CapDropAny]
  trivy: [KSV-0003, KSV-0004, KSV-0106]
  checkov: [CKV_K8S_37]
  kics: [268ca686-7fb7-4ae9-b129-955a2a89064e, 2f1a0619-b12b-48a0-825f-993bb6f01d58]
  monokle: [KBP103, PSS206, OPA-KSV003]
  pss: [restricted/capabilities]
  cis: ['5.2.10']
silences: [capability-net-raw-retained, linux-hardening-missing]

target: container
unless: [windows-pod]
message: container `{name}` keeps the runtime's default capabilities
help: |
  drop all capabilities:
  securityContext:
    capabilities:
      drop: [ALL]
assert:
  required: [securityContext]
  properties:
    securityContext:
      required: [capabilities]
      properties:
        capabilities:
          required: [drop]
          properties:
            # Dropping each default of containerd and CRI-O is equivalent.
            drop:
              anyOf:
                - { contains: { type: string, pattern: '^(?i:(CAP_)?ALL)$' } }
                - allOf:
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?CHOWN)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?DAC_OVERRIDE)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?FOWNER)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?FSETID)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?KILL)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?MKNOD)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?NET_BIND_SERVICE)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?NET_RAW)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?SETFCAP)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?SETGID)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?SETPCAP)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?SETUID)$' } }
                  - { contains: { type: string, pattern: '^(?i:(CAP_)?SYS_CHROOT)$' } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` keeps the runtime's default capabilities
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext:
              capabilities: { drop: [NET_RAW, CHOWN] }
              #               ^^^^ container `helper` keeps the runtime's default capabilities
    - |
      # Capabilities in the pod's security context have no effect.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                securityContext: { capabilities: { drop: [ALL] } }
                initContainers:
                  - name: fetch
                    image: registry.example/fetch:1.4.2
                    securityContext: { capabilities: { drop: [], add: [CHOWN] } }
                    #                                  ^^^^ container `fetch` keeps the runtime's default capabilities
                containers:
                  - name: report
                  # ^^^^ container `report` keeps the runtime's default capabilities
                    image: registry.example/report:1.4.2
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
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { capabilities: { drop: [all] } }
          - name: one-by-one
            image: registry.example/helper:1.4.2
            securityContext:
              capabilities:
                drop: [CHOWN, DAC_OVERRIDE, FOWNER, FSETID, KILL, MKNOD, NET_BIND_SERVICE, net_raw, SETFCAP, SETGID, SETPCAP, SETUID, SYS_CHROOT]
    - |
      # Containers that share one security context, and a Windows pod, which has no capabilities.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            initContainers:
              - name: setup
                image: registry.example/setup:1.4.2
                securityContext: &closed { capabilities: { drop: [ALL] } }
            containers:
              - { name: app, image: 'registry.example/web:1.4.2', securityContext: *closed }
              - name: files
                image: registry.example/files:1.4.2
                securityContext: { <<: *closed, readOnlyRootFilesystem: true }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        nodeSelector: { kubernetes.io/os: windows }
        containers:
          - { name: iis, image: 'registry.example/iis:2022.4' }
