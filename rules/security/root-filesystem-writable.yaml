summary: Container has a writable root file system
severity: info
default: opt-in
since: 0.1.0
docs: |
  Attackers usually start by writing a tool or changing a binary. `readOnlyRootFilesystem: true` prevents this, and also
  reveals unexpected writes early.

  Mount an `emptyDir` where the application must write, usually `/tmp`. Windows does not support the setting.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
peers:
  kube-linter: [no-read-only-root-fs]
  kube-score: [container-security-context-readonlyrootfilesystem]
  polaris: [notReadOnlyRootFilesystem]
  kubesec: [ReadOnlyRootFilesystem]
  trivy: [KSV-0014]
  checkov: [CKV_K8S_22]
  kics: [a9c2f49d-0671-4fc9-9ece-f4e261e128d0]
  kubescape: [C-0017, C-0211]
  datree: [CONTAINERS_INCORRECT_READONLYROOTFILESYSTEM_VALUE]
  monokle: [KBP102, OPA-KSV014]
  nsa: ['1.1']

target: container
only: [regular, sidecar, init]
unless: [windows-pod]
message: container `{name}` has a writable root file system
help: |
  make it read-only, and mount a volume for temporary files:
  securityContext:
    readOnlyRootFilesystem: true
  volumeMounts:
    - { name: tmp, mountPath: /tmp }
fix:
  title: make the root filesystem read-only
  changes:
    - { set: /securityContext/readOnlyRootFilesystem, to: true }
assert:
  required: [securityContext]
  properties:
    securityContext:
      required: [readOnlyRootFilesystem]
      properties:
        readOnlyRootFilesystem: { const: true }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsNonRoot: true }
        containers:
          - name: app
          # ^^^^ container `app` has a writable root file system
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { readOnlyRootFilesystem: false }
            #                                          ^^^^^ container `helper` has a writable root file system
    - |
      # Every container needs the field, including init containers and sidecars. It has no effect at pod level.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            securityContext: { readOnlyRootFilesystem: true }
            initContainers:
              - name: setup
              # ^^^^ container `setup` has a writable root file system
                image: registry.example/setup:1.4.2
              - name: backup
                image: registry.example/backup:1.4.2
                restartPolicy: Always
                securityContext: { runAsNonRoot: true }
              # ^^^^^^^^^^^^^^^ container `backup` has a writable root file system
            containers:
              - name: db
                image: registry.example/db:16.4
                securityContext: { readOnlyRootFilesystem: true }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { readOnlyRootFilesystem: true }
            volumeMounts: [{ name: tmp, mountPath: /tmp }]
        volumes:
          - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        containers:
          - name: iis
            image: registry.example/iis:2022.4
