summary: Control-plane component listens on all addresses
severity: info
default: opt-in
since: 0.1.0
docs: |
  The controller manager and scheduler serve health and metrics endpoints. Outside the node, only Prometheus needs them.
  They listen on all addresses by default, but kubeadm sets `127.0.0.1`. kube-proxy serves its metrics without TLS or
  authentication.

  The rule is opt-in, because clusters that scrape these metrics expose them on purpose.
links:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
help: set `--bind-address=127.0.0.1`; for kube-proxy, `metricsBindAddress`
flags:
  - {case: controller-manager, component: kube-controller-manager, flag: bind-address, require: '(127\.0\.0\.1|localhost|\[::1\])(:.*)?|::1',
     effect: listens on all addresses}
  - {case: scheduler, component: kube-scheduler, flag: bind-address, require: '(127\.0\.0\.1|localhost|\[::1\])(:.*)?|::1',
     effect: listens on all addresses}
  - {case: kube-proxy, component: kube-proxy, flag: metrics-bind-address, forbid: '(0\.0\.0\.0|\[::\])(:.*)?|::',
     effect: listens on all addresses}
cases:
  controller-manager: {}
  scheduler: {}
  kube-proxy: {}
peers:
  trivy: [KCV-0039, KCV-0041]
  checkov: [CKV_K8S_113, CKV_K8S_115]
  kics: ['46a2e9ec-6a5f-4faa-9d39-4ea44d5d87a2']
  kubescape: [C-0150, C-0152, C-0291]
  cis: ['1.3.7', '1.4.2', '4.3.1']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-scheduler, namespace: kube-system }
      spec:
        containers:
          - name: kube-scheduler
            image: registry.k8s.io/kube-scheduler:v1.34.2
            command:
              - kube-scheduler
              - --bind-address=0.0.0.0
      #         ^^^^^^^^^^^^^^^^^^^^^^ `kube-scheduler` listens on all addresses: `--bind-address` is `0.0.0.0`
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: kube-proxy, namespace: kube-system }
      data:
        config.conf: |
          apiVersion: kubeproxy.config.k8s.io/v1alpha1
          kind: KubeProxyConfiguration
          metricsBindAddress: 0.0.0.0:10249
      #                       ^^^^^^^^^^^^^ `kube-proxy` listens on all addresses: `metricsBindAddress` is `0.0.0.0:10249`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-scheduler, namespace: kube-system }
      spec:
        containers:
          - name: kube-scheduler
            image: registry.k8s.io/kube-scheduler:v1.34.2
            command: [kube-scheduler, "--bind-address=::1"]
    - |
      apiVersion: kubeproxy.config.k8s.io/v1alpha1
      kind: KubeProxyConfiguration
      metricsBindAddress: 127.0.0.1:10249
