summary: API server serves without TLS
severity: error
default: on
since: 0.1.0
docs: |
  Requests to the insecure port are neither encrypted nor authenticated, so anyone who can reach it controls the
  cluster. Since Kubernetes 1.20, the API server accepts only `--insecure-port=0`. Since 1.24, it does not start with
  the flag at all.

  The rule also reports `--secure-port=0`, which disables the TLS port.
links:
  - https://kubernetes.io/docs/concepts/security/controlling-access/
help: remove the flag
flags:
  - {case: insecure-port, component: kube-apiserver, flag: insecure-port, forbid: '|[^0].*|0.+',
     effect: serves without TLS or authentication}
  - {case: insecure-bind-address, component: kube-apiserver, flag: insecure-bind-address, forbid: '.+',
     effect: listens without TLS}
  - {case: secure-port, component: kube-apiserver, flag: secure-port, forbid: '0',
     effect: disables its TLS port}
cases:
  insecure-port: {}
  insecure-bind-address: {}
  secure-port: {}
peers:
  trivy: [KCV-0017]
  checkov: [CKV_K8S_86, CKV_K8S_88, CKV_K8S_89]
  kics: [b9380fd3-5ffe-4d10-9290-13e18e71eee1, fa4def8c-1898-4a35-a139-7b76b1acdef0, '3d24b204-b73d-42cb-b0bf-1a5438c5f71e']
  kubescape: [C-0005, C-0128]
  nsa: ['5.0']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.18.20
            command:
              - /bin/sh
              - -c
              - exec kube-apiserver --insecure-port=8080 --etcd-servers=https://127.0.0.1:2379
      #                             ^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` serves without TLS or authentication: `--insecure-port` is `8080`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.18.20
            command: [kube-apiserver]
            args:
              - --insecure-bind-address=0.0.0.0
      #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` listens without TLS: `--insecure-bind-address` is `0.0.0.0`
              - --secure-port=0
      #         ^^^^^^^^^^^^^^^ `kube-apiserver` disables its TLS port: `--secure-port` is `0`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.18.20
            command: [kube-apiserver, --insecure-port=0, --secure-port=6443]
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubeAPIServer: { securePort: 443 } }
