summary: API server lacks the RBAC or Node authorizer
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Without `RBAC` in `--authorization-mode`, roles and bindings have no effect. Without `Node`, kubelets need a role that
  can read the Secrets of all nodes. One compromised node then exposes them all.

  If neither this flag nor `--authorization-config` is set, the API server allows every request.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/node/
help: set `--authorization-mode=Node,RBAC`
flags:
  - {case: node, component: kube-apiserver, flag: authorization-mode, or: [authorization-config], require: '(.*,)? *Node *(,.*)?',
     effect: lacks the Node authorizer}
  - {case: rbac, component: kube-apiserver, flag: authorization-mode, or: [authorization-config], require: '(.*,)? *RBAC *(,.*)?',
     effect: lacks the RBAC authorizer}
cases:
  node: {}
  rbac: {}
peers:
  trivy: [KCV-0008, KCV-0009]
  checkov: [CKV_K8S_75, CKV_K8S_77]
  kics: ['4d7ee40f-fc5d-427d-8cac-dffbe22d42d1', '1aa4a1ae-5dbb-48a1-9aa2-630ea4be208e']
  kubescape: [C-0119, C-0120, C-0088]
  nsa: ['7.1']
  cis: ['1.2.7', '1.2.8']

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
              - --authorization-mode=RBAC
      #         ^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` lacks the Node authorizer: `--authorization-mode` is `RBAC`
    - |
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer:
        extraArgs:
          authorization-mode: Node,Webhook
      #                       ^^^^^^^^^^^^ `kube-apiserver` lacks the RBAC authorizer: `authorization-mode` is `Node,Webhook`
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
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --authorization-config=/etc/kubernetes/authorization.yaml]
