summary: PodSecurityPolicy is too permissive
severity: info
default: opt-in
since: 0.1.0
docs: |
  Before Kubernetes 1.25, PodSecurityPolicies control which settings pods can use. This policy allows settings that give
  a pod access to its node.

  Kubernetes 1.25 removed them. Before you upgrade, migrate to Pod Security Admission with the namespace label
  `pod-security.kubernetes.io/enforce`.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/migrate-from-psp/
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  checkov: [CKV_K8S_1, CKV_K8S_2, CKV_K8S_3, CKV_K8S_4, CKV_K8S_5, CKV_K8S_6, CKV_K8S_7, CKV_K8S_24, CKV_K8S_32, CKV_K8S_36]
  kics:
    [a33e9173-b674-4dfb-9d82-cf3754816e4b, 87554eef-154d-411d-bdce-9dbd91e56851, 80f93444-b240-4ebb-a4c6-5c40b76c04ea,
     c48e57d3-d642-4e0b-90db-37f807b41b91, 7307579a-3abb-46ad-9ce5-2a915634d5c8, de4421f1-4e35-43b4-9783-737dd4e4a47e,
     e3aa0612-4351-4a0d-983f-aefea25cf203, 2270987f-bb51-479f-b8be-3ca73e5ad648, 91dacd0e-d189-4a9c-8272-5999a3cc32d9,
     caa93370-791f-4fc6-814b-ba6ce0cb4032, 9127f0d9-2310-42e7-866f-5fd9d20dcbad]
  kubescape: [C-0213, C-0214, C-0215, C-0216, C-0217, C-0218, C-0219, C-0220]

target: object
kinds: [policy/PodSecurityPolicy, extensions/PodSecurityPolicy]
message: PodSecurityPolicy `{name}` allows `{key}`
help: |
  allow only the required settings:
  spec:
    privileged: false
    allowPrivilegeEscalation: false
    requiredDropCapabilities: [ALL]
cases:
  privileged:
    assert: { properties: { spec: { properties: { privileged: { not: { const: true } } } } } }
  host-pid:
    assert: { properties: { spec: { properties: { hostPID: { not: { const: true } } } } } }
  host-ipc:
    assert: { properties: { spec: { properties: { hostIPC: { not: { const: true } } } } } }
  host-network:
    assert: { properties: { spec: { properties: { hostNetwork: { not: { const: true } } } } } }
  privilege-escalation:
    message: PodSecurityPolicy `{name}` allows privilege escalation
    assert:
      properties:
        spec:
          required: [allowPrivilegeEscalation]
          properties: { allowPrivilegeEscalation: { const: false } }
  run-as-root:
    message: PodSecurityPolicy `{name}` allows running as root
    assert:
      properties:
        spec:
          properties:
            runAsUser:
              properties:
                rule: { not: { const: RunAsAny } }
                ranges: { items: { properties: { min: { minimum: 1 } } } }
  capabilities:
    message: PodSecurityPolicy `{name}` allows adding capabilities
    assert: { properties: { spec: { properties: { allowedCapabilities: { maxItems: 0 } } } } }
  net-raw:
    message: PodSecurityPolicy `{name}` does not require dropping `NET_RAW`
    assert:
      properties:
        spec:
          required: [requiredDropCapabilities]
          properties: { requiredDropCapabilities: { contains: { enum: [ALL, NET_RAW] } } }
  host-path:
    message: PodSecurityPolicy `{name}` allows any host path
    assert:
      properties:
        spec:
          if: { required: [volumes], properties: { volumes: { contains: { enum: [hostPath, '*'] } } } }
          then:
            required: [allowedHostPaths]
            properties: { allowedHostPaths: { minItems: 1, items: { properties: { pathPrefix: { not: { const: / } } } } } }
  sysctls:
    message: PodSecurityPolicy `{name}` allows unsafe sysctls
    assert: { properties: { spec: { properties: { allowedUnsafeSysctls: { maxItems: 0 } } } } }

examples:
  bad:
    - |
      apiVersion: policy/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: open }
      spec:
        privileged: true
        #           ^^^^ PodSecurityPolicy `open` allows `privileged`
        hostNetwork: true
        #            ^^^^ PodSecurityPolicy `open` allows `hostNetwork`
        allowPrivilegeEscalation: true
        #                         ^^^^ PodSecurityPolicy `open` allows privilege escalation
        requiredDropCapabilities: [CHOWN]
      # ^^^^^^^^^^^^^^^^^^^^^^^^ PodSecurityPolicy `open` does not require dropping `NET_RAW`
        allowedCapabilities: [SYS_ADMIN]
      # ^^^^^^^^^^^^^^^^^^^ PodSecurityPolicy `open` allows adding capabilities
        allowedUnsafeSysctls: [kernel.msgmax]
      # ^^^^^^^^^^^^^^^^^^^^ PodSecurityPolicy `open` allows unsafe sysctls
        runAsUser: { rule: RunAsAny }
        #                  ^^^^^^^^ PodSecurityPolicy `open` allows running as root
      ---
      apiVersion: policy/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: from-zero }
      spec:
        allowPrivilegeEscalation: false
        requiredDropCapabilities: [NET_RAW]
        runAsUser: { rule: MustRunAs, ranges: [{ min: 1000, max: 65535 }, { min: 0, max: 10 }] }
        #                                                                        ^ PodSecurityPolicy `from-zero` allows running as root
    - |
      # Unset fields are permissive, and the prefix `/` matches every path.
      apiVersion: policy/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: agents }
      spec:
      #^^^ PodSecurityPolicy `agents` allows privilege escalation
      #^^^ PodSecurityPolicy `agents` does not require dropping `NET_RAW`
      #^^^ PodSecurityPolicy `agents` allows any host path
        hostPID: true
        #        ^^^^ PodSecurityPolicy `agents` allows `hostPID`
        hostIPC: true
        #        ^^^^ PodSecurityPolicy `agents` allows `hostIPC`
        volumes: ['*']
        runAsUser: { rule: MustRunAsNonRoot }
      ---
      apiVersion: extensions/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: backup }
      spec:
        allowPrivilegeEscalation: false
        requiredDropCapabilities: [ALL]
        volumes: [hostPath]
        allowedHostPaths: [{ pathPrefix: /, readOnly: true }]
        #                                ^ PodSecurityPolicy `backup` allows any host path
        runAsUser: { rule: MustRunAsNonRoot }
  good:
    - |
      apiVersion: policy/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: closed }
      spec:
        privileged: false
        allowPrivilegeEscalation: false
        requiredDropCapabilities: [ALL]
        runAsUser: { rule: MustRunAsNonRoot }
        volumes: [configMap, secret, emptyDir]
    - |
      # One directory of the node, and no capability that could be added.
      apiVersion: policy/v1beta1
      kind: PodSecurityPolicy
      metadata: { name: logs }
      spec:
        allowPrivilegeEscalation: false
        allowedCapabilities: []
        requiredDropCapabilities: [KILL, NET_RAW]
        runAsUser: { rule: MustRunAs, ranges: [{ min: 1000, max: 65535 }] }
        volumes: [configMap, hostPath]
        allowedHostPaths: [{ pathPrefix: /var/log, readOnly: true }]
        allowedUnsafeSysctls:
