summary: Kubelet setting is not hardened
severity: info
default: opt-in
since: 0.1.0
docs: |
  The rule checks kubelet settings from the CIS Benchmark:

  - A streaming timeout of 0 keeps idle `kubectl exec` sessions open forever.
  - `protectKernelDefaults: false` lets the kubelet change the node's sysctls instead of refusing to start.
  - A hostname override breaks the match between the node and its certificate.
  - A negative `eventRecordQPS` stops the kubelet from starting.
  - `podPidsLimit: -1` lets a fork bomb in one pod take down the node.
links:
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/
help: remove the setting, or use the value from the CIS Benchmark
flags:
  - {case: streaming-timeout, component: kubelet, flag: streaming-connection-idle-timeout, forbid: '0[smh]?',
     effect: never closes idle sessions}
  - {case: kernel-defaults, component: kubelet, flag: protect-kernel-defaults, forbid: false,
     effect: can change kernel settings}
  - {case: iptables-chains, component: kubelet, flag: make-iptables-util-chains, forbid: false,
     effect: does not manage iptables chains}
  - {case: hostname-override, component: kubelet, flag: hostname-override, forbid: '.+',
     effect: might not match its certificate}
  # From the kubelet's validation: "must not be a negative number".
  - {case: event-qps, component: kubelet, flag: event-qps, forbid: '-.*',
     effect: cannot start}
  - {case: pod-pids, component: kubelet, flag: pod-max-pids, forbid: '-1',
     effect: does not limit processes per pod}
cases:
  streaming-timeout: {}
  kernel-defaults: {}
  iptables-chains: {}
  hostname-override: {}
  event-qps: {}
  pod-pids: {}
peers:
  trivy: [KCV-0083, KCV-0084, KCV-0085, KCV-0086, KCV-0087]
  checkov: [CKV_K8S_143, CKV_K8S_144, CKV_K8S_145, CKV_K8S_146, CKV_K8S_147]
  kics:
    - ed89b97d-04e9-4fd4-919f-ee5b27e555e9
    - '6cf42c97-facd-4fda-b8af-ea4529123355'
    - '5f89001f-6dd9-49ff-9b15-d8cd71b617f4'
    - bf36b900-b5ef-4828-adb7-70eb543b7cfb
    - '1a07a446-8e61-4e4d-bc16-b0781fcb8211'
  kubescape: [C-0176, C-0177, C-0178, C-0179, C-0180, C-0284]
  cis: ['4.2.5', '4.2.6', '4.2.7', '4.2.8', '4.2.13']

examples:
  bad:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      streamingConnectionIdleTimeout: 0s
      #                               ^^ `kubelet` never closes idle sessions: `streamingConnectionIdleTimeout` is `0s`
      podPidsLimit: -1
      #             ^^ `kubelet` does not limit processes per pod: `podPidsLimit` is `-1`
    - |
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec:
        replicas: 3
        kubeadmConfigSpec:
          initConfiguration:
            nodeRegistration:
              kubeletExtraArgs:
                protect-kernel-defaults: "false"
      #                                  ^^^^^^^ `kubelet` can change kernel settings: `protect-kernel-defaults` is `false`
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      eventRecordQPS: -1
      #               ^^ `kubelet` cannot start: `eventRecordQPS` is `-1`
  good:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      streamingConnectionIdleTimeout: 4h
      protectKernelDefaults: true
      podPidsLimit: 4096
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubelet: { eventQPS: 50, makeIPTablesUtilChains: true } }
