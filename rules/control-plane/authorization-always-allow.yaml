summary: API server or kubelet authorizes every request
severity: error
default: on
since: 0.1.0
docs: |
  `AlwaysAllow` disables authorization. On the API server, every user is an administrator. On the kubelet, every
  accepted user, including anonymous users, can run commands in all containers on the node. Other modes in the list do
  not help, because one approval is enough.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/authorization/
  - https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
help: "set `--authorization-mode=Node,RBAC` (API server) or `authorization.mode: Webhook` (kubelet)"
cases:
  apiserver: {}
  kubelet: {}
peers:
  trivy: [KCV-0007, KCV-0080]
  checkov: [CKV_K8S_74, CKV_K8S_139]
  kics: [f1f4d8da-1ac4-47d0-b1aa-91e69d33f7d5]
  kubescape: [C-0118, C-0173]
  cis: ['1.2.6', '4.2.2']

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
              - --authorization-mode=RBAC,AlwaysAllow
      #                                   ^^^^^^^^^^^ `kube-apiserver` authorizes every request: `--authorization-mode` includes `AlwaysAllow`
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      authorization:
        mode: AlwaysAllow
      #       ^^^^^^^^^^^ `kubelet` authorizes every request: `authorization.mode` includes `AlwaysAllow`
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: dev.example.com }
      spec:
        kubelet:
          authorizationMode: AlwaysAllow
      #                      ^^^^^^^^^^^ `kubelet` authorizes every request: `authorizationMode` includes `AlwaysAllow`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, "--authorization-mode=Node,RBAC"]
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      authorization: { mode: Webhook }
