summary: Container is not prevented from running as root
severity: warning
default: opt-in
since: 0.1.0
docs: |
  By default, a container runs as the image's user, which is often root. `runAsNonRoot: true` makes the kubelet refuse
  to start it as root. A non-zero `runAsUser` overrides the user. Containers inherit both from the pod.

  The rule is opt-in, because a manifest does not show the image's user. With `strict`, only `runAsNonRoot: true` is
  accepted, as in the `restricted` Pod Security level. Pods with `hostUsers: false` are skipped, because their root is
  unprivileged on the node.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-linter: [run-as-non-root]
  polaris: [runAsRootAllowed]
  kubesec: [RunAsNonRoot]
  trivy: [KSV-0012]
  checkov: [CKV_K8S_23]
  kics: [cf34805e-3872-4c08-bf92-6ff7bb0cfadb]
  kubescape: [C-0013, C-0211]
  datree: [CONTAINERS_INCORRECT_RUNASNONROOT_VALUE]
  popeye: ['302', '306']
  monokle: [PSS203, OPA-KSV012]
  pss: [restricted/running-as-non-root]
  nsa: ['1.0']
  cis: ['5.2.7']

target: container
unless: [windows-pod]
when:
  pod: { properties: { hostUsers: { not: { const: false } } } }
message: container `{name}` is not prevented from running as root
help: |
  set it in the container's or the pod's security context:
  securityContext:
    runAsNonRoot: true
params:
  strict: false
assert:
  required: [securityContext]
  properties:
    securityContext:
      anyOf:
        - required: [runAsNonRoot]
          properties: { runAsNonRoot: { const: true } }
        - allOf:
            - not: { param: strict }
            - required: [runAsUser]
              properties: { runAsUser: { minimum: 1 } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` is not prevented from running as root
            image: registry.example/web:1.4.2
          - name: helper
            image: registry.example/helper:1.4.2
            securityContext: { readOnlyRootFilesystem: true }
          # ^^^^^^^^^^^^^^^ container `helper` is not prevented from running as root
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsNonRoot: true }
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsNonRoot: false }
          # ^^^^^^^^^^^^^^^ container `app` is not prevented from running as root
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { fsGroup: 1000 }
        containers:
          - name: app
          # ^^^^ container `app` is not prevented from running as root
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
            securityContext: { runAsUser: 65534 }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { runAsUser: 1000 }
    - |
      # Root in a user namespace is unprivileged on the node.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostUsers: false
        containers:
          - name: app
            image: registry.example/web:1.4.2
