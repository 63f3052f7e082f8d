summary: Component lacks a TLS certificate, key or CA
severity: warning
default: opt-in
since: 0.1.0
docs: |
  The API server connects to etcd and every kubelet, and all other components connect to it. Without a certificate
  authority (CA), a component cannot verify its peer. Without a client certificate, the peer cannot verify the
  component.

  Installers such as kubeadm set most of these flags. They omit `--kubelet-certificate-authority`, because kubelets use
  self-signed serving certificates unless `serverTLSBootstrap` is on. The rule is therefore opt-in. A short command line
  with one of these flags is treated as an excerpt, and the other flags are not required.
links:
  - https://kubernetes.io/docs/setup/best-practices/certificates/
help: set the flag to a file that the pod mounts
flags:
  - {case: serving-cert, component: kube-apiserver, flag: tls-cert-file, or: [tls-sni-cert-key],
     effect: uses a self-signed certificate}
  - {case: serving-cert, component: kube-apiserver, flag: tls-private-key-file, or: [tls-sni-cert-key],
     effect: has no key for its certificate}
  - {case: client-ca, component: kube-apiserver, flag: client-ca-file,
     effect: accepts no client certificates}
  - {case: kubelet-https, component: kube-apiserver, flag: kubelet-https, forbid: false,
     effect: connects to kubelets without TLS}
  - {case: kubelet-client-cert, component: kube-apiserver, flag: kubelet-client-certificate,
     effect: has no kubelet client cert}
  - {case: kubelet-client-cert, component: kube-apiserver, flag: kubelet-client-key,
     effect: has no kubelet client key}
  - {case: kubelet-ca, component: kube-apiserver, flag: kubelet-certificate-authority,
     effect: does not verify kubelets}
  - {case: etcd-client-cert, component: kube-apiserver, flag: etcd-certfile,
     effect: has no etcd client certificate}
  - {case: etcd-client-cert, component: kube-apiserver, flag: etcd-keyfile,
     effect: has no etcd client key}
  - {case: etcd-ca, component: kube-apiserver, flag: etcd-cafile,
     effect: does not verify etcd}
  - {case: service-account-key, component: kube-apiserver, flag: service-account-key-file,
     effect: verifies tokens with its TLS key}
  - {case: service-account-key, component: kube-controller-manager, flag: service-account-private-key-file,
     effect: signs no tokens}
  - {case: kubelet-serving-cert, component: kubelet, flag: tls-cert-file, or: [rotate-server-certificates, config],
     effect: uses a self-signed certificate}
  - {case: kubelet-serving-cert, component: kubelet, flag: tls-private-key-file, or: [rotate-server-certificates, config],
     effect: has no key for its certificate}
  - {case: kubelet-client-ca, component: kubelet, flag: client-ca-file, or: [config],
     effect: accepts no client certificates}
cases:
  serving-cert: {}
  client-ca: {}
  kubelet-https: {}
  kubelet-client-cert: {}
  kubelet-ca: {}
  etcd-client-cert: {}
  etcd-ca: {}
  service-account-key: {}
  kubelet-serving-cert: {}
  kubelet-client-ca: {}
peers:
  trivy: [KCV-0004, KCV-0005, KCV-0006, KCV-0025, KCV-0026, KCV-0027, KCV-0028, KCV-0029, KCV-0036, KCV-0081, KCV-0088, KCV-0089]
  checkov: [CKV_K8S_71, CKV_K8S_72, CKV_K8S_73, CKV_K8S_97, CKV_K8S_99, CKV_K8S_100, CKV_K8S_102, CKV_K8S_110, CKV_K8S_140, CKV_K8S_148]
  kics:
    - e0e00aba-5f1c-4981-a542-9a9563c0ee20
    - cdc8b54e-6b16-4538-a1b0-35849dbe29cf
    - '36a27826-1bf5-49da-aeb0-a60a30c0e834'
    - ec18a0d3-0069-4a58-a7fb-fbfe0b4bbbe0
    - dab4ec72-ce2e-4732-b7c3-1757dcce01a1
    - '3f5ff8a7-5ad6-4d02-86f5-666307da1b20'
    - '895a5a95-3756-4b04-9924-2f3bc93181bd'
    - fa750c81-93c2-4fab-9c6d-d3fd3ce3b89f
    - ccc98ff7-68a7-436e-9218-185cb0b0b780
  kubescape: [C-0116, C-0117, C-0136, C-0137, C-0138, C-0139, C-0140, C-0147, C-0174, C-0181, C-0070]
  nsa: ['5.1']
  cis: ['1.2.4', '1.2.5', '1.2.22', '1.2.23', '1.2.24', '1.2.25', '1.2.26', '1.3.4', '4.2.3', '4.2.9']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
      #     ^^^^ `kube-apiserver` does not verify kubelets: `--kubelet-certificate-authority` is not set
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command:
              - kube-apiserver
              - --client-ca-file=/pki/ca.crt
              - --etcd-cafile=/pki/etcd/ca.crt
              - --etcd-certfile=/pki/apiserver-etcd-client.crt
              - --etcd-keyfile=/pki/apiserver-etcd-client.key
              - --kubelet-client-certificate=/pki/apiserver-kubelet-client.crt
              - --kubelet-client-key=/pki/apiserver-kubelet-client.key
              - --service-account-key-file=/pki/sa.pub
              - --tls-cert-file=/pki/apiserver.crt
              - --tls-private-key-file=/pki/apiserver.key
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
      #     ^^^^ `kube-controller-manager` signs no tokens: `--service-account-private-key-file` is not set
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command: [kube-controller-manager, --leader-elect=true]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command:
              - kube-apiserver
              - --tls-cert-file=/pki/apiserver.crt
              - --tls-private-key-file=
      #         ^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` has no key for its certificate: `--tls-private-key-file` is empty
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command: [kube-controller-manager, --service-account-private-key-file=/pki/sa.key]
    - |
      # kubeadm sets the remaining flags.
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer: { extraArgs: [{ name: profiling, value: "false" }] }
