summary: etcd trusts the API server's client CA
severity: warning
default: opt-in
since: 0.1.0
docs: |
  etcd accepts any certificate signed by its `--trusted-ca-file`. If that certificate authority (CA) also signs user and
  kubelet certificates, each of them gives full database access and bypasses RBAC.

  Give etcd a dedicated CA that signs only for the API server and the etcd members.
links:
  - https://kubernetes.io/docs/setup/best-practices/certificates/
help: use a dedicated CA for `--trusted-ca-file` and the API server's `--etcd-cafile`
peers:
  kics: [cb7e695d-6a85-495c-b15f-23aed2519303]
  kubescape: [C-0159]
  cis: ['2.7']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd, namespace: kube-system }
      spec:
        containers:
          - name: etcd
            image: registry.k8s.io/etcd:3.6.5-0
            command:
              - etcd
              - --trusted-ca-file=/pki/ca.crt
      #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `etcd` trusts the API server's client CA `/pki/ca.crt`
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command:
              - kube-apiserver
              - --client-ca-file=/pki/ca.crt
      #         ---------------------------- `kube-apiserver` trusts it here
    - |
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer:
        extraArgs:
          client-ca-file: /pki/ca.crt
      #                   ----------- `kube-apiserver` trusts it here
      etcd:
        local:
          extraArgs:
            trusted-ca-file: /pki/ca.crt
      #                      ^^^^^^^^^^^ `etcd` trusts the API server's client CA `/pki/ca.crt`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd, namespace: kube-system }
      spec:
        containers:
          - name: etcd
            image: registry.k8s.io/etcd:3.6.5-0
            command: [etcd, --trusted-ca-file=/pki/etcd/ca.crt]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --client-ca-file=/pki/ca.crt]
    - |
      # etcd without an API server.
      apiVersion: v1
      kind: Pod
      metadata: { name: etcd }
      spec:
        containers:
          - name: etcd
            image: registry.k8s.io/etcd:3.6.5-0
            command: [etcd, --trusted-ca-file=/pki/ca.crt]
