summary: Kubelet certificate rotation is disabled
severity: info
default: opt-in
since: 0.1.0
docs: |
  A kubelet's client certificate is valid for one year. With `rotateCertificates: false`, it is not renewed. A year
  after installation, nodes become NotReady, often all on the same day.
links:
  - https://kubernetes.io/docs/tasks/tls/certificate-rotation/
help: |
  enable certificate rotation:
  rotateCertificates: true
cases:
  client: {}
  server: { help: "remove the feature gate" }
peers:
  trivy: [KCV-0038, KCV-0090, KCV-0091]
  checkov: [CKV_K8S_112, CKV_K8S_149]
  kics: ['52d70f2e-3257-474c-b3dc-8ad9ba6a061a', '1c621b8e-2c6a-44f5-bd6a-fb0fb7ba33e2']
  kubescape: [C-0149, C-0182, C-0183]
  cis: ['1.3.6', '4.2.10', '4.2.11']

examples:
  bad:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      rotateCertificates: false
      #                   ^^^^^ `kubelet` does not renew its client certificate: `rotateCertificates` is `false`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command:
              - kube-controller-manager
              - --feature-gates=RotateKubeletServerCertificate=false
      #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-controller-manager` disables serving certificate rotation in `--feature-gates`
  good:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      rotateCertificates: true
      featureGates: { RotateKubeletServerCertificate: true }
    - |
      # RKE2 rotates certificates automatically.
      token: ${TOKEN}
      kubelet-arg: [max-pods=200]
