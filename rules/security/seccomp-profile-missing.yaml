summary: Container has no seccomp profile
severity: info
default: opt-in
since: 0.1.0
docs: |
  The runtime's default seccomp profile blocks system calls that ordinary applications do not need. It applies only if
  the pod requests it or the kubelet sets `seccompDefault`. Set it in the pod, and all containers inherit it. The
  `restricted` Pod Security level requires `RuntimeDefault` or `Localhost`.

  Seccomp annotations work only up to Kubernetes 1.26 (see `annotation-deprecated`). `seccomp-unconfined` reports
  profiles that are explicitly disabled.
links:
  - https://kubernetes.io/docs/tutorials/security/seccomp/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-score: [container-seccomp-profile]
  kubesec: [SeccompAny]
  trivy: [KSV-0030]
  checkov: [CKV_K8S_31]
  kics: [f377b83e-bd07-4f48-a591-60c82b14a78b]
  kubescape: [C-0210, C-0211]
  datree: [CONTAINERS_INCORRECT_SECCOMP_PROFILE, CIS_INVALID_VALUE_SECCOMP_PROFILE]
  monokle: [PSS205, OPA-KSV030]
  pss: [restricted/seccomp]
  nsa: ['1.10']
  cis: ['5.7.2']
silences: [linux-hardening-missing]

target: container
unless: [windows-pod, seccomp-annotation]
message: container `{name}` has no seccomp profile
help: |
  set it in the container's or the pod's security context:
  securityContext:
    seccompProfile: { type: RuntimeDefault }
assert:
  required: [securityContext]
  properties:
    securityContext:
      required: [seccompProfile]
      properties:
        seccompProfile:
          required: [type]
          # `object-invalid` reports misspelled types.
          properties: { type: { pattern: '^(?i:RuntimeDefault|Localhost)$' } }
          if: { properties: { type: { const: Localhost } } }
          then: { required: [localhostProfile] }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` has no seccomp profile
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { runAsNonRoot: true }
          # ^^^^^^^^^^^^^^^ container `helper` has no seccomp profile
          - name: nameless
            image: registry.example/helper:1.4.2
            securityContext: { seccompProfile: { type: Localhost } }
            #                  ^^^^^^^^^^^^^^ container `nameless` has no seccomp profile
    - |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        annotations:
          container.seccomp.security.alpha.kubernetes.io/app: runtime/default
          container.seccomp.security.alpha.kubernetes.io/helper: unconfined
      spec:
        containers:
          - { name: app, image: "registry.example/web:1.4.2" }
          - { name: helper, image: "registry.example/helper:1.4.2" }
          #   ^^^^ container `helper` has no seccomp profile
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { seccompProfile: { type: RuntimeDefault } }
        containers:
          - name: app
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { seccompProfile: { type: Localhost, localhostProfile: helper.json } }
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: "0 4 * * *"
        jobTemplate:
          spec:
            template:
              metadata: { annotations: { seccomp.security.alpha.kubernetes.io/pod: docker/default } }
              spec:
                restartPolicy: Never
                containers: [{ name: report, image: "registry.example/report:1.4.2" }]
