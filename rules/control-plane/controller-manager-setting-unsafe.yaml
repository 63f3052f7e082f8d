summary: Controller manager setting is not hardened
severity: info
default: opt-in
since: 0.1.0
docs: |
  The rule checks three controller manager flags:

  - `--use-service-account-credentials` gives each controller its own ServiceAccount with minimal roles, instead of one
    with full access.
  - `--root-ca-file` is published as a ConfigMap in every namespace. Pods use it to verify the API server.
  - `--terminated-pod-gc-threshold` limits how many terminated pods are kept. The default is 12500, and 0 keeps all.
links:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
help: set `--use-service-account-credentials=true` and `--root-ca-file`, and a `--terminated-pod-gc-threshold` above 0
flags:
  - {case: pod-gc-threshold, component: kube-controller-manager, flag: terminated-pod-gc-threshold, forbid: '0+|-[0-9]+',
     effect: keeps terminated pods}
  - {case: shared-credentials, component: kube-controller-manager, flag: use-service-account-credentials, require: true,
     effect: shares one account}
  - {case: root-ca, component: kube-controller-manager, flag: root-ca-file,
     effect: publishes no CA to pods}
cases:
  pod-gc-threshold: {}
  shared-credentials: {}
  root-ca: {}
peers:
  trivy: [KCV-0033, KCV-0035, KCV-0037]
  checkov: [CKV_K8S_106, CKV_K8S_108, CKV_K8S_111]
  kics: ['49113af4-29ca-458e-b8d4-724c01a4a24f', '1acd93f1-5a37-45c0-aaac-82ece818be7d', '05fb986f-ac73-4ebb-a5b2-7faafa93d882']
  kubescape: [C-0144, C-0146, C-0148]
  cis: ['1.3.1', '1.3.3', '1.3.5']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
      #     ^^^^ `kube-controller-manager` publishes no CA to pods: `--root-ca-file` is not set
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command:
              - kube-controller-manager
              - --terminated-pod-gc-threshold=0
      #         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `kube-controller-manager` keeps terminated pods: `--terminated-pod-gc-threshold` is `0`
              - --use-service-account-credentials=true
              - --allocate-node-cidrs=true
              - --cluster-cidr=10.244.0.0/16
              - --kubeconfig=/etc/kubernetes/controller-manager.conf
              - --leader-elect=true
    - |
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      controllerManager:
        extraArgs:
          use-service-account-credentials: "false"
      #                                    ^^^^^^^ `kube-controller-manager` shares one account: `use-service-account-credentials` is `false`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command: [kube-controller-manager, --root-ca-file=/pki/readme.txt, --use-service-account-credentials=true]
      #                                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ possible: `kube-controller-manager` might be misconfigured: `--root-ca-file` is `/pki/readme.txt`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command: [kube-controller-manager, --use-service-account-credentials, --root-ca-file=/pki/ca.crt]
            args: ["--terminated-pod-gc-threshold=1000"]
    - |
      # An excerpt.
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command: [kube-controller-manager, --root-ca-file=/pki/ca.crt]
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubeControllerManager: { terminatedPodGCThreshold: 100 } }
