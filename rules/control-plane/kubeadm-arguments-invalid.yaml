summary: Extra arguments do not match the kubeadm API version
severity: error
default: on
since: 0.1.0
concern: function
class: value
docs: |
  Up to `v1beta3`, `extraArgs` and `kubeletExtraArgs` are mappings. In `v1beta4`, they are lists of `name` and `value`.
  kubeadm rejects a file that uses the other form, so the node cannot be created or joined.

  This usually happens when only `apiVersion` is changed. `kubeadm config migrate` converts the whole file.
links:
  - https://kubernetes.io/blog/2024/08/23/kubernetes-1-31-kubeadm-v1beta4/
target: object
kinds: [kubeadm.k8s.io/*]
message: '`extraArgs` of {kind} has the wrong form'
help: convert the file with `kubeadm config migrate`
cases:
  mapping:
    when:
      object: { properties: { apiVersion: { type: string, pattern: '/v1beta4$' } } }
    message: extra arguments of {kind} must be a list in `v1beta4`
    help: write each argument as a list item with `name` and `value`
    assert:
      properties:
        apiServer: &mapping { properties: { extraArgs: { not: { type: object } } } }
        controllerManager: *mapping
        scheduler: *mapping
        etcd: { properties: { local: *mapping } }
        nodeRegistration: { properties: { kubeletExtraArgs: { not: { type: object } } } }
  list:
    when:
      object: { properties: { apiVersion: { type: string, pattern: '/v1beta[123]$' } } }
    message: extra arguments of {kind} must be a mapping before `v1beta4`
    help: "write each argument as `flag: text`"
    assert:
      properties:
        apiServer: &list { properties: { extraArgs: { not: { type: array } } } }
        controllerManager: *list
        scheduler: *list
        etcd: { properties: { local: *list } }
        nodeRegistration: { properties: { kubeletExtraArgs: { not: { type: array } } } }

examples:
  bad:
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: JoinConfiguration
      nodeRegistration:
        kubeletExtraArgs:
      # ^^^^^^^^^^^^^^^^ extra arguments of JoinConfiguration must be a list in `v1beta4`
          node-ip: 192.0.2.17
    - |
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      apiServer:
        extraArgs:
      # ^^^^^^^^^ extra arguments of ClusterConfiguration must be a mapping before `v1beta4`
          - {name: profiling, value: "false"}
  good:
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      apiServer:
        extraArgs: [{name: profiling, value: "false"}]
    - |
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      apiServer:
        extraArgs: {profiling: "false"}
