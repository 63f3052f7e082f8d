summary: Control-plane component has profiling enabled
severity: info
default: opt-in
since: 0.1.0
docs: |
  Profiling is on by default. `/debug/pprof` reveals the component's memory use and call stacks, and taking a profile
  costs CPU time. The endpoints require authentication, so this is a hardening measure and the rule is opt-in.
links:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-scheduler/
help: set `--profiling=false`
flags:
  - {case: apiserver, component: kube-apiserver, flag: profiling, or: [config], require: false,
     effect: has profiling enabled}
  - {case: controller-manager, component: kube-controller-manager, flag: profiling, or: [config], require: false,
     effect: has profiling enabled}
  - {case: scheduler, component: kube-scheduler, flag: profiling, or: [config], require: false,
     effect: has profiling enabled}
cases:
  apiserver: {}
  controller-manager: {}
  scheduler: {}
peers:
  trivy: [KCV-0018, KCV-0034, KCV-0040]
  checkov: [CKV_K8S_90, CKV_K8S_107, CKV_K8S_114]
  kics: ['2f491173-6375-4a84-b28e-a4e2b9a58a69']
  kubescape: [C-0129, C-0145, C-0151]
  cis: ['1.2.15', '1.3.2', '1.4.1']

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-scheduler, namespace: kube-system }
      spec:
        containers:
          - name: kube-scheduler
            image: registry.k8s.io/kube-scheduler:v1.34.2
            command:
              - kube-scheduler
              - --profiling=true
      #         ^^^^^^^^^^^^^^^^ `kube-scheduler` has profiling enabled: `--profiling` is `true`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-controller-manager, namespace: kube-system }
      spec:
        containers:
          - name: kube-controller-manager
      #     ^^^^ `kube-controller-manager` has profiling enabled: `--profiling` is not set
            image: registry.k8s.io/kube-controller-manager:v1.34.2
            command: [kube-controller-manager, --leader-elect=true]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-scheduler, namespace: kube-system }
      spec:
        containers:
          - name: kube-scheduler
            image: registry.k8s.io/kube-scheduler:v1.34.2
            command: [kube-scheduler, --profiling, "false"]
    - |
      # The configuration file might disable profiling.
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-scheduler, namespace: kube-system }
      spec:
        containers:
          - name: kube-scheduler
            image: registry.k8s.io/kube-scheduler:v1.34.2
            command: [kube-scheduler, --config=/etc/kubernetes/scheduler.yaml]
