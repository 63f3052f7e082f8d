summary: Kubelet serves its unauthenticated read-only port
severity: warning
default: on
since: 0.1.0
docs: |
  Port 10255 shows the node's pods, their declared environment variables and their resource usage without
  authentication. An attacker in one pod can use it to find the next target.

  The default is 0 (off) in the configuration file, but 10255 for the flag. A kubelet with neither therefore serves the
  port. That case is opt-in, because kubelets are rarely started from a manifest.
links:
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/
help: |
  disable the port:
  readOnlyPort: 0
# The flag's default is 10255, that of the configuration file 0 (kubelet.config.k8s.io/v1beta1).
flags:
  - {case: open, component: kubelet, flag: read-only-port, forbid: '[^0].*|0.+',
     effect: exposes pods without authentication}
  - {case: absent, component: kubelet, flag: read-only-port, or: [config],
     effect: serves the unauthenticated port 10255}
cases:
  open: {}
  absent:
    default: opt-in
    help: set `--read-only-port=0`, or give the kubelet a configuration file
peers:
  trivy: [KCV-0082]
  checkov: [CKV_K8S_141]
  kics: ['2940d48a-dc5e-4178-a3f8-bfbd80720b41']
  kubescape: [C-0175]
  cis: ['4.2.4']

examples:
  bad:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      readOnlyPort: 10255
      #             ^^^^^ `kubelet` exposes pods without authentication: `readOnlyPort` is `10255`
      systemReserved: { memory: 512Mi }
    - |
      # A k3s configuration.
      cluster-init: true
      kubelet-arg:
        - read-only-port=10255
      #   ^^^^^^^^^^^^^^^^^^^^ `kubelet` exposes pods without authentication: `read-only-port` is `10255`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kubelet }
      spec:
        containers:
          - name: kubelet
      #     ^^^^ `kubelet` serves the unauthenticated port 10255: `--read-only-port` is not set
            image: registry.example/kubelet:v1.34.2
            command: [kubelet, --kubeconfig=/etc/kubeconfig]
    - |
      # A Talos document.
      apiVersion: v1alpha1
      kind: KubeletConfig
      config:
        readOnlyPort: 10255
      #               ^^^^^ `kubelet` exposes pods without authentication: `readOnlyPort` is `10255`
    - |
      apiVersion: v1alpha1
      kind: KubeletConfig
      extraArgs: { read-only-port: "10255" }
      #                            ^^^^^^^ `kubelet` exposes pods without authentication: `read-only-port` is `10255`
  good:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      authentication: { anonymous: { enabled: false } }
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: { name: nodes }
      spec: { role: Node, kubelet: { readOnlyPort: 0 } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kubelet }
      spec:
        containers:
          - name: kubelet
            image: registry.example/kubelet:v1.34.2
            command: [kubelet, --config=/etc/kubelet.yaml]
