# Where cluster definitions set node taints.
# See `LISTS` in src/checks/control_plane/taints.rs.
type: Field
defaults: {meaning: null}
rows:
  - {group: '', kind: Node, pointer: /spec/taints/*}
  - {group: kops.k8s.io, kind: InstanceGroup, pointer: /spec/taints/*}
  - {group: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, pointer: /spec/joinConfiguration/nodeRegistration/taints/*}
  - {group: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, pointer: /spec/template/spec/joinConfiguration/nodeRegistration/taints/*}
  - {group: bootstrap.cluster.x-k8s.io, kind: RKE2ConfigTemplate, pointer: /spec/template/spec/agentConfig/nodeTaints/*}
  - {group: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, pointer: /spec/taints/*}
  - {group: infrastructure.cluster.x-k8s.io, kind: AzureManagedMachinePool, pointer: /spec/taints/*}
  - {group: infrastructure.cluster.x-k8s.io, kind: GCPManagedMachinePool, pointer: /spec/kubernetesTaints/*}
  - {group: kubeadm.k8s.io, kind: JoinConfiguration, pointer: /nodeRegistration/taints/*}
  - {group: karpenter.sh, kind: NodePool, pointer: /spec/template/spec/taints/*}
  - {group: eksctl.io, kind: ClusterConfig, pointer: /managedNodeGroups/*/taints/*}
  - {group: eksctl.io, kind: ClusterConfig, pointer: /nodeGroups/*/taints/*}
  - {group: anywhere.eks.amazonaws.com, kind: Cluster, pointer: /spec/workerNodeGroupConfigurations/*/taints/*}
  - {group: provisioning.cattle.io, kind: Cluster, pointer: /spec/rkeConfig/machinePools/*/taints/*}
