summary: Container allows privilege escalation
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Setuid binaries such as `sudo`, `ping` and `mount` run as root for any user. With `allowPrivilegeEscalation: false`,
  the kernel ignores the setuid bit, so a non-root container stays non-root.

  Escalation is allowed by default. The `restricted` Pod Security level requires disabling it in every container.
  Containers that are privileged or add `SYS_ADMIN` can always escalate, and other rules report them.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-linter: [privilege-escalation-container]
  polaris: [privilegeEscalationAllowed]
  kubesec: [AllowPrivilegeEscalation]
  trivy: [KSV-0001]
  checkov: [CKV_K8S_20]
  kics: [5572cc5e-1e4c-4113-92a6-7a8a3bd25e6d, 0a7c420c-4568-4cec-ba36-4d42a6f9613b]
  kubescape: [C-0016, C-0211]
  datree: [CONTAINERS_MISSING_KEY_ALLOWPRIVILEGEESCALATION]
  monokle: [PSS202, OPA-KSV001]
  pss: [restricted/privilege-escalation]
  nsa: ['1.7']
  cis: ['5.2.6']

target: container
unless: [windows-pod]
when:
  self: &holds-nothing-more
    not:
      required: [securityContext]
      properties:
        securityContext:
          anyOf:
            - required: [privileged]
              properties: { privileged: { const: true } }
            - required: [capabilities]
              properties:
                capabilities:
                  required: [add]
                  properties: { add: { contains: { type: string, pattern: '^(?i:(CAP_)?(SYS_ADMIN|ALL))$' } } }
message: container `{name}` allows privilege escalation by default
help: |
  disable privilege escalation:
  securityContext:
    allowPrivilegeEscalation: false
fix:
  title: disable privilege escalation
  changes:
    - { set: /securityContext/allowPrivilegeEscalation, to: false }
assert:
  required: [securityContext]
  properties:
    securityContext:
      required: [allowPrivilegeEscalation]
      properties:
        allowPrivilegeEscalation: { const: false }
cases:
  explicit:
    when:
      self:
        required: [securityContext]
        properties: { securityContext: { required: [allowPrivilegeEscalation] } }
    message: container `{name}` explicitly allows privilege escalation
  unset:
    severity: info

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
          # ^^^^ info: container `setup` allows privilege escalation by default
            image: registry.example/setup:1.4.2
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext:
              allowPrivilegeEscalation: true
              #                         ^^^^ container `app` explicitly allows privilege escalation
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { readOnlyRootFilesystem: true }
          # ^^^^^^^^^^^^^^^ info: container `helper` allows privilege escalation by default
    - |
      # The field has no effect in the pod's security context.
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
                securityContext: { runAsNonRoot: true, allowPrivilegeEscalation: false }
                containers:
                  - name: report
                  # ^^^^ info: container `report` allows privilege escalation by default
                    image: registry.example/report:1.4.2
                  - name: mail
                    image: registry.example/mail:1.4.2
                    securityContext: { privileged: false, allowPrivilegeEscalation: true, capabilities: { add: [NET_BIND_SERVICE] } }
                    #                                                               ^^^^ container `mail` explicitly allows privilege escalation
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { allowPrivilegeEscalation: false }
          - name: mounter
            image: registry.example/mounter:1.4.2
            securityContext: { privileged: true }
          - name: other
            image: registry.example/other:1.4.2
            securityContext: { capabilities: { add: [SYS_ADMIN] } }
    - |
      # The field does not apply to Windows.
      apiVersion: v1
      kind: Pod
      metadata: { name: iis }
      spec:
        os: { name: windows }
        containers:
          - name: iis
            image: registry.example/iis:2022.4
