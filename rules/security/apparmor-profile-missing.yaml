summary: Container has no AppArmor profile
severity: info
default: opt-in
since: 0.1.0
docs: |
  On nodes with AppArmor, the runtime applies its default profile automatically. An explicit profile makes the kubelet
  reject the pod on a node that cannot enforce it. This does not apply to clusters that use SELinux instead.

  The annotation `container.apparmor.security.beta.kubernetes.io/<container>` also satisfies the rule.
links:
  - https://kubernetes.io/docs/tutorials/security/apparmor/
peers:
  kubesec: [ApparmorAny]
  kics: [8b36775e-183d-4d46-b0f7-96a6f34a723f]
  nsa: ['1.9']
silences: [linux-hardening-missing]

target: container
unless: [windows-pod]
help: |
  set it in the container's or the pod's security context:
  securityContext:
    appArmorProfile: { type: RuntimeDefault }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
          # ^^^^ container `app` has no AppArmor profile
            image: registry.example/web:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { appArmorProfile: { type: Unconfined } }
            #                                           ^^^^^^^^^^ container `app` has no AppArmor profile
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        annotations: { container.apparmor.security.beta.kubernetes.io/old: runtime/default }
      spec:
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { appArmorProfile: { type: RuntimeDefault } }
          - name: old
            image: registry.example/web:1.4.2
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { appArmorProfile: { type: RuntimeDefault } }
        containers:
          - name: app
            image: registry.example/web:1.4.2
