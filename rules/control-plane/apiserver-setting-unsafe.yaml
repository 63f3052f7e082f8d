summary: API server timeout or token setting is unsafe
severity: info
default: opt-in
since: 0.1.0
docs: |
  The rule checks three API server flags:

  - A long `--request-timeout` lets a few slow requests hold memory and connections.
  - With `--service-account-lookup=false`, the token of a deleted ServiceAccount stays valid until it expires.
  - `--service-account-extend-token-expiration` makes hourly pod tokens valid for a year, for old clients that do not
    reload them. This is the default, so a missing flag is reported only if the `strict` parameter is true.
links:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
params:
  strict: false
help: keep `--request-timeout` at `1m`, remove `--service-account-lookup`, and set `--service-account-extend-token-expiration=false`
cases:
  request-timeout: {}
  service-account-lookup: {}
  token-extension: {}
peers:
  trivy: [KCV-0024]
  checkov: [CKV_K8S_95, CKV_K8S_96]
  kics: [d89a15bb-8dba-4c71-9529-bef6729b9c09, a5530bd7-225a-48f9-91bb-f40b04200165]
  kubescape: [C-0134, C-0135, C-0290]
  cis: ['1.2.20', '1.2.21', '1.2.30']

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
              - --request-timeout=1h
      #         ^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` allows requests longer than five minutes: `--request-timeout` is `1h`
              - --service-account-extend-token-expiration=false
    - text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: kube-apiserver, namespace: kube-system }
        spec:
          containers:
            - name: kube-apiserver
        #     ^^^^ `kube-apiserver` extends tokens: `--service-account-extend-token-expiration` is not set
              image: registry.k8s.io/kube-apiserver:v1.34.2
              command:
                - kube-apiserver
                - --service-account-lookup=false
        #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` accepts revoked tokens: `--service-account-lookup` is `false`
      params: { strict: true }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --request-timeout=1m30s, --service-account-extend-token-expiration=false]
    - |
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer: { extraArgs: { request-timeout: 300s } }
    - |
      # The default, which old clients need.
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --secure-port=6443]
