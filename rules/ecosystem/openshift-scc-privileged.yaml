summary: OpenShift SCC allows privileged containers
severity: warning
default: on
since: 0.1.0
docs: |
  A SecurityContextConstraints (SCC) object limits the pods of its users and groups. With
  `allowPrivilegedContainer: true`, anyone who can use it can become root on every node. OpenShift's built-in
  `privileged` SCC is for system components. A copy for an application bypasses all other restrictions.

  Allowing host namespaces, host paths or any user has severity `info`, because some agents need them.
links:
  - https://docs.redhat.com/en/documentation/openshift_container_platform/4.17/html/authentication_and_authorization/managing-pod-security-policies
target: object
message: SCC `{object}` allows pods to access their node
kinds: [security.openshift.io/SecurityContextConstraints, core/SecurityContextConstraints]
cases:
  privileged:
    message: SCC `{object}` allows privileged containers
    help: set `allowPrivilegedContainer` to `false`
    assert: { properties: { allowPrivilegedContainer: { not: { const: true } } } }
  node-access:
    severity: info
    message: SCC `{object}` allows node access with `{key}`
    help: set the field to `false`
    assert:
      properties:
        allowHostDirVolumePlugin: &off { not: { const: true } }
        allowHostIPC: *off
        allowHostNetwork: *off
        allowHostPID: *off
        allowHostPorts: *off
  any-user:
    severity: info
    message: SCC `{object}` allows containers to run as root
    help: "set the type to `MustRunAsNonRoot`"
    assert: { properties: { runAsUser: { properties: { type: { not: { const: RunAsAny } } } } } }
peers:
  kube-linter: [scc-deny-privileged-container]

examples:
  bad:
    - |
      apiVersion: security.openshift.io/v1
      kind: SecurityContextConstraints
      metadata: { name: agent }
      allowPrivilegedContainer: true
      #                         ^^^^ SCC `agent` allows privileged containers
      users: ["system:serviceaccount:agents:agent"]
    - |
      apiVersion: security.openshift.io/v1
      kind: SecurityContextConstraints
      metadata: { name: exporter }
      allowPrivilegedContainer: false
      allowHostNetwork: true
      #                 ^^^^ info: SCC `exporter` allows node access with `allowHostNetwork`
      runAsUser:
        type: RunAsAny
      #       ^^^^^^^^ info: SCC `exporter` allows containers to run as root
  good:
    - |
      apiVersion: security.openshift.io/v1
      kind: SecurityContextConstraints
      metadata: { name: web }
      allowPrivilegedContainer: false
      allowHostPorts: false
      runAsUser: { type: MustRunAsRange }
    - |
      # These settings grant no access.
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: scc, namespace: web }
      rules: [{ apiGroups: [security.openshift.io], resources: [securitycontextconstraints], verbs: [use], resourceNames: [nonroot] }]
