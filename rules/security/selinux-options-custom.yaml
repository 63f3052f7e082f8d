summary: Pod sets a custom SELinux user, role or type
severity: warning
default: opt-in
since: 0.1.0
docs: |
  SELinux labels isolate each container from the node and from other containers. A custom user, role or type can remove
  this isolation. For example, `spc_t` is completely unconfined.

  The rule accepts the types that the `baseline` Pod Security level allows. Setting only `level`, so that pods can share
  a volume, is also fine.
links:
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/#assign-selinux-labels-to-a-container
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  trivy: [KSV-0025]
  datree: [EKS_INVALID_SELINUXOPTIONS_TYPE_VALUE, EKS_INVALID_SELINUXOPTIONS_USER_VALUE, EKS_INVALID_SELINUXOPTIONS_ROLE_VALUE]
  monokle: [PSS108, OPA-KSV025]
  pss: [baseline/selinux]
  nsa: ['1.8']

target: pod
message: "{kind} `{name}` sets the SELinux {key} `{value}`"
help: |
  remove the option; to share a volume, set only the level:
  securityContext:
    seLinuxOptions: { level: 's0:c123,c456' }
cases:
  type:
    assert:
      properties:
        securityContext: &type
          properties:
            seLinuxOptions:
              properties:
                type: { enum: ['', container_t, container_init_t, container_kvm_t, container_engine_t] }
        containers: &types { items: { properties: { securityContext: *type } } }
        initContainers: *types
        ephemeralContainers: *types
  user:
    assert:
      properties:
        securityContext: &user { properties: { seLinuxOptions: { properties: { user: { const: '' } } } } }
        containers: &users { items: { properties: { securityContext: *user } } }
        initContainers: *users
        ephemeralContainers: *users
  role:
    assert:
      properties:
        securityContext: &role { properties: { seLinuxOptions: { properties: { role: { const: '' } } } } }
        containers: &roles { items: { properties: { securityContext: *role } } }
        initContainers: *roles
        ephemeralContainers: *roles

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: backup }
      spec:
        securityContext: { seLinuxOptions: { user: system_u } }
        #                                          ^^^^^^^^ Pod `backup` sets the SELinux user `system_u`
        containers:
          - name: app
            image: registry.example/backup:1.4.2
            securityContext:
              seLinuxOptions: { type: spc_t, role: system_r }
              #                       ^^^^^ Pod `backup` sets the SELinux type `spc_t`
              #                                    ^^^^^^^^ Pod `backup` sets the SELinux role `system_r`
    - |
      # The unconfined type, which backup tools and storage drivers use.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: backup }
      spec:
        selector: { matchLabels: { app: backup } }
        template:
          metadata: { labels: { app: backup } }
          spec:
            securityContext: { seLinuxOptions: { type: spc_t, level: s0 } }
            #                                          ^^^^^ DaemonSet `backup` sets the SELinux type `spc_t`
            initContainers:
              - name: label
                image: registry.example/label:1.4.2
                securityContext: { seLinuxOptions: { role: sysadm_r } }
                #                                          ^^^^^^^^ DaemonSet `backup` sets the SELinux role `sysadm_r`
            containers:
              - { name: backup, image: registry.example/backup:1.4.2 }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { seLinuxOptions: { level: 's0:c123,c456' } }
        containers:
          - name: app
            image: registry.example/web:1.4.2
            securityContext: { seLinuxOptions: { type: container_init_t, user: '' } }
    - |
      # Standard container types, and a level that two pods share.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: vm }
      spec:
        serviceName: vm
        selector: { matchLabels: { app: vm } }
        template:
          metadata: { labels: { app: vm } }
          spec:
            securityContext: { seLinuxOptions: { type: '${SELINUX_TYPE}' } }
            initContainers:
              - { name: setup, image: 'registry.example/setup:1.4.2', securityContext: { seLinuxOptions: { type: container_engine_t } } }
            containers:
              - { name: vm, image: 'registry.example/vm:1.4.2', securityContext: { seLinuxOptions: { type: container_kvm_t, role: , level: 's0:c1' } } }
