summary: API server has no audit log or audit policy
severity: warning
default: on
since: 0.1.0
docs: |
  Only the audit log shows which user deleted a namespace or read a Secret, and you cannot enable it retroactively. It
  needs a destination (`--audit-log-path` or `--audit-webhook-config-file`) and a policy (`--audit-policy-file`).
  Without a policy, nothing is logged.

  kubeadm, Cluster API and kops have no audit log by default. Talos has one. The defaults of k3s, RKE2 and managed
  control planes are not visible in manifests and are not reported.
links:
  - https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
help: set `--audit-policy-file` and `--audit-log-path`, and ship the log off the node
cases:
  log-path: {}
  policy-file: {}
peers:
  trivy: [KCV-0019]
  checkov: [CKV_K8S_91]
  kics: ['73e251f0-363d-4e53-86e2-0a93592437eb', '13a49a2e-488e-4309-a7c0-d6b05577a5fb']
  kubescape: [C-0130, C-0067, C-0160]
  nsa: ['8.0', '8.1']
  cis: ['1.2.16', '3.2.1']
silences: [apiserver-audit-retention-too-low]

examples:
  bad:
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        kubeAPIServer:
          auditLogPath: /var/log/audit.log
      #                 ^^^^^^^^^^^^^^^^^^ `kube-apiserver` has `auditLogPath` but no audit policy, so it logs nothing
          auditLogMaxAge: 30
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      #^^^^^^^^^ `kube-apiserver` writes no audit log
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
      #     ^^^^ `kube-apiserver` writes no audit log
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --audit-policy-file=/etc/kubernetes/audit.yaml, --allow-privileged=true]
            args: [--secure-port=6443, --etcd-servers=https://10.0.0.1:2379, --profiling=false, --service-cluster-ip-range=10.96.0.0/12]
    - |
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec:
        version: v1.34.2
        kubeadmConfigSpec:
          clusterConfiguration:
      #   ^^^^^^^^^^^^^^^^^^^^ `kube-apiserver` writes no audit log
            controllerManager: { extraArgs: { cloud-provider: external } }
  good:
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      apiServer:
        extraArgs:
          - { name: audit-log-path, value: /var/log/audit.log }
          - { name: audit-policy-file, value: /etc/kubernetes/audit.yaml }
    - |
      # An excerpt that shows the log destination.
      apiVersion: v1
      kind: Pod
      metadata: { name: kube-apiserver, namespace: kube-system }
      spec:
        containers:
          - name: kube-apiserver
            image: registry.k8s.io/kube-apiserver:v1.34.2
            command: [kube-apiserver, --audit-log-path=/var/log/audit.log]
    - |
      # The defaults of k3s are unknown.
      kube-apiserver-arg: [audit-log-path=/var/log/audit.log]
      cluster-init: true
    - |
      # A control plane without a version is a patch.
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec: { kubeadmConfigSpec: { clusterConfiguration: { kubernetesVersion: v1.33.4 } } }
    - |
      # ClusterClass patches can add the missing flags.
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlaneTemplate
      metadata: { name: prod }
      spec: { template: { spec: { kubeadmConfigSpec: { clusterConfiguration: { apiServer: { certSANs: [localhost] } } } } } }
