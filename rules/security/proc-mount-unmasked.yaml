summary: Container has an unmasked `/proc`
severity: warning
default: on
since: 0.1.0
docs: |
  The runtime hides or write-protects the parts of `/proc` that control the kernel, such as `/proc/kcore`,
  `/proc/sysrq-trigger` and `/proc/sys`. `procMount: Unmasked` exposes them.

  The setting is meant for nested containers in a user namespace. Newer API servers reject it without
  `hostUsers: false`. With that field, the severity is `info`.
links:
  - https://kubernetes.io/docs/concepts/workloads/pods/user-namespaces/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  kube-linter: [unsafe-proc-mount]
  polaris: [procMount]
  trivy: [KSV-0027]
  kics: [f922827f-aab6-447c-832a-e1ff63312bd3]
  kubescape: [C-0211]
  monokle: [PSS109, OPA-KSV027]
  pss: [baseline/proc-mount]

target: container
message: container `{name}` has unmasked access to kernel files in `/proc`
help: |
  remove `procMount`; for nested containers, set `hostUsers: false` in the pod:
  securityContext:
    procMount: Default
topic: node-access
assert:
  properties:
    securityContext:
      properties:
        procMount: { enum: [Default, ''] }
cases:
  user-namespace:
    severity: info
    when:
      pod: { required: [hostUsers], properties: { hostUsers: { const: false } } }
    message: container `{name}` has an unmasked `/proc` inside its user namespace

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: builder }
      spec:
        containers:
          - name: builder
            image: registry.example/builder:1.4.2
            securityContext:
              procMount: Unmasked
              #          ^^^^^^^^ container `builder` has unmasked access to kernel files in `/proc`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: builder }
      spec:
        hostUsers: false
        containers:
          - name: builder
            image: registry.example/builder:1.4.2
            securityContext: { procMount: Unmasked }
            #                             ^^^^^^^^ info: container `builder` has an unmasked `/proc` inside its user namespace
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { procMount: Default }
          - name: later
            image: registry.example/web:1.4.2
            securityContext: { procMount: '${PROC_MOUNT}' }
          - name: other
            image: registry.example/web:1.4.2
    - |
      # A user namespace with the default `/proc`, and a policy's list of allowed values.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: builder }
      spec:
        selector: { matchLabels: { app: builder } }
        template:
          metadata: { labels: { app: builder } }
          spec:
            hostUsers: false
            initContainers:
              - { name: setup, image: 'registry.example/setup:1.4.2', securityContext: { procMount: } }
            containers:
              - { name: builder, image: 'registry.example/builder:1.4.2', securityContext: { procMount: Default } }
      ---
      apiVersion: policy/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: builder }
      spec: { allowedProcMountTypes: [Unmasked] }
