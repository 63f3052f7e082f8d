summary: API server or kubelet accepts anonymous requests
severity: error
default: opt-in
since: 0.1.0
docs: |
  A kubelet with `anonymous.enabled: true` accepts unauthenticated requests as the user `system:anonymous`. With
  `AlwaysAllow` or a binding for that user, anyone can run commands in the node's containers. The default in the
  configuration file is false.

  The API server's default is true, and kubeadm needs it for health checks and `kubeadm join`. RBAC grants
  `system:anonymous` almost nothing, so this case is opt-in. Since Kubernetes 1.32, an `AuthenticationConfiguration` can
  limit anonymous access to paths such as `/livez`.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/authentication/#anonymous-requests
  - https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
help: set `--anonymous-auth=false`, or limit anonymous requests to paths in `--authentication-config`
# The flags' default is true, that of the kubelet's configuration file false (kubelet.config.k8s.io/v1beta1).
flags:
  - {case: apiserver, component: kube-apiserver, flag: anonymous-auth, or: [authentication-config], require: false,
     effect: accepts anonymous requests}
  - {case: kubelet, component: kubelet, flag: anonymous-auth, forbid: true,
     effect: accepts anonymous requests}
  - {case: kubelet-default, component: kubelet, flag: anonymous-auth, or: [config],
     effect: accepts anonymous requests}
cases:
  apiserver: { severity: warning }
  kubelet:
    default: on
    help: |
      disable anonymous requests:
      authentication:
        anonymous:
          enabled: false
  kubelet-default: { severity: warning }
peers:
  trivy: [KCV-0001, KCV-0079]
  checkov: [CKV_K8S_68, CKV_K8S_138]
  kics: ['1de5cc51-f376-4638-a940-20f2e85ae238']
  kubescape: [C-0113, C-0172, C-0069]
  nsa: ['7.0']
  cis: ['1.2.1', '4.2.1']

examples:
  bad:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      authentication:
        anonymous:
          enabled: true
      #            ^^^^ `kubelet` accepts anonymous requests: `authentication.anonymous.enabled` is `true`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
      #     ^^^^ warning: `kube-apiserver` accepts anonymous requests: `--anonymous-auth` is not set
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --secure-port=6443]
    - |
      # A Talos machine configuration.
      machine:
        type: worker
        kubelet:
          extraArgs:
            anonymous-auth: "true"
      #                     ^^^^^^ `kubelet` accepts anonymous requests: `anonymous-auth` is `true`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --anonymous-auth=false]
    - |
      # The allowed paths are in a file that seaworthy cannot read.
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --authentication-config=/etc/kubernetes/authentication.yaml]
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      readOnlyPort: 0
