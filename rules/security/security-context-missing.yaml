summary: Container has no security context
severity: info
default: opt-in
since: 0.1.0
docs: |
  Without a security context in the container or pod, the container runs as the image's user with the runtime's default
  privileges. Start with the settings of the `restricted` Pod Security level.

  - `pod`: only the containers have a security context. Injected sidecars and new containers get none.
  - `windows-user`: a Windows pod does not set `windowsOptions.runAsUserName`.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  trivy: [KSV-0118]
  checkov: [CKV_K8S_29, CKV_K8S_30]
  kics: [a97a340a-0063-418e-b3a1-3028941d0995]
  kubescape: [C-0211]
  datree: [CIS_MISSING_KEY_SECURITYCONTEXT]
  cis: ['5.7.3']

target: container
message: container `{name}` and its pod have no security context
help: |
  start with the strictest settings that work:
  securityContext:
    allowPrivilegeEscalation: false
    runAsNonRoot: true
    capabilities: { drop: [ALL] }
    seccompProfile: { type: RuntimeDefault }
cases:
  container:
    unless: [windows-pod]
    when:
      pod:
        not:
          required: [securityContext]
          properties: { securityContext: { minProperties: 1 } }
    assert:
      required: [securityContext]
      properties: { securityContext: { minProperties: 1 } }
  pod:
    unless: [windows-pod]
    when:
      pod:
        not:
          required: [securityContext]
          properties: { securityContext: { minProperties: 1 } }
    message: container `{name}` has a security context, but its pod has none
    help: |
      put shared settings in the pod's security context:
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
    assert:
      properties: { securityContext: { maxProperties: 0 } }
  windows-user:
    when: { facts: [windows-pod] }
    message: container `{name}` does not set its Windows user
    help: |
      use a non-administrator account:
      securityContext:
        windowsOptions: { runAsUserName: ContainerUser }
    assert:
      required: [securityContext]
      properties:
        securityContext:
          required: [windowsOptions]
          properties: { windowsOptions: { required: [runAsUserName] } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` and its pod have no security context
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: {}
          # ^^^^^^^^^^^^^^^ container `helper` and its pod have no security context
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        containers:
          - name: iis
          # ^^^^ container `iis` does not set its Windows user
            image: registry.example/iis:2022.4
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsUser: 1001 }
          # ^^^^^^^^^^^^^^^ container `app` has a security context, but its pod has none
    - |
      # Charts render an empty value like this.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: {}
        containers:
          - name: app
          # ^^^^ container `app` and its pod have no security context
            image: registry.example/web:1.4.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsNonRoot: true }
        containers:
          - name: app
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: {}
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        securityContext: { windowsOptions: { runAsUserName: ContainerUser } }
        containers:
          - name: iis
            image: registry.example/iis:2022.4
