summary: API server reads passwords or tokens from a file
severity: error
default: on
since: 0.1.0
docs: |
  `--token-auth-file` refers to a file of plain-text tokens that never expire. Anyone who can read the file can
  impersonate its users. The API server reads it only at startup, so revoking a token requires a restart. Kubernetes
  1.19 removed `--basic-auth-file`, the equivalent for passwords, and does not start with it.

  Use OpenID Connect or client certificates for users, and ServiceAccount tokens for applications.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/authentication/#static-token-file

target: component
when: { self: { properties: { program: { const: kube-apiserver } } } }
message: "`{name}` reads static credentials from `{value}`"
help: remove the flag and use OpenID Connect (`--oidc-issuer-url`, `--authentication-config`)
cases:
  basic:
    assert: { properties: { settings: { properties: { basic-auth-file: { const: "" } } } } }
  token:
    assert: { properties: { settings: { properties: { token-auth-file: { const: "" } } } } }
peers:
  trivy: [KCV-0002]
  checkov: [CKV_K8S_69, CKV_K8S_70]
  kics: ['5da47109-f8d6-4585-9e2b-96a8958a12f5', '32ecd76e-7bbf-402e-bf48-8b9485749558']
  kubescape: [C-0114]
  cis: ['1.2.2']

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
              - --token-auth-file=/etc/kubernetes/tokens.csv
      #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` reads static credentials from `/etc/kubernetes/tokens.csv`
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer:
        extraArgs:
          - name: basic-auth-file
            value: /etc/kubernetes/users.csv
      #            ^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` reads static credentials from `/etc/kubernetes/users.csv`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver]
            args: ["--oidc-issuer-url=https://login.example.com", "--enable-bootstrap-token-auth=true"]
    - |
      # The flag of another program.
      apiVersion: v1
      kind: Pod
      metadata: { name: proxy }
      spec:
        containers:
          - name: proxy
            image: registry.example/proxy:1.2.0
            args: [--token-auth-file=/etc/proxy/tokens]
