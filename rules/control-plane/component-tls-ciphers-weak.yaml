summary: Component allows a weak cipher suite or old TLS version
severity: info
default: opt-in
since: 0.1.0
docs: |
  Cipher suites without an ephemeral key exchange have no forward secrecy: an attacker who later obtains the key can
  decrypt recorded traffic. RC4, 3DES and CBC with SHA256 have practical attacks. RFC 8996 forbids TLS 1.0 and 1.1.

  Go's default suites are safe, but the CIS Benchmark requires an explicit list (case `absent`).
links:
  - https://www.rfc-editor.org/rfc/rfc8996
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
help: use `ECDHE` suites with `GCM` or `CHACHA20_POLY1305`, and `VersionTLS12` or later
cases:
  cipher-suite: {}
  version: {}
  absent: {}
peers:
  trivy: [KCV-0092]
  checkov: [CKV_K8S_105, CKV_K8S_151]
  kics: ['510d5810-9a30-443a-817d-5c1fa527b110']
  kubescape: [C-0143, C-0277, C-0184]
  cis: ['1.2.29', '4.2.12']

examples:
  bad:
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
              - --tls-cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_RSA_WITH_3DES_EDE_CBC_SHA
      #                                                                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` allows the weak cipher suite `TLS_RSA_WITH_3DES_EDE_CBC_SHA`
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      tlsMinVersion: VersionTLS11
      #              ^^^^^^^^^^^^ `kubelet` accepts TLS versions before 1.2: `tlsMinVersion` is `VersionTLS11`
      tlsCipherSuites:
        - TLS_RSA_WITH_AES_128_CBC_SHA
      #   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kubelet` allows the weak cipher suite `TLS_RSA_WITH_AES_128_CBC_SHA`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
      #     ^^^^ `kube-apiserver` uses Go's default cipher suites: `--tls-cipher-suites` is not set
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --secure-port=6443]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --tls-min-version=VersionTLS12, --tls-cipher-suites=TLS_AES_128_GCM_SHA256]
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      tlsCipherSuites: [TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384]
