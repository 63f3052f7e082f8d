# Where cluster definitions set address ranges.
# See `FIELDS` in src/checks/control_plane/ranges.rs.
type: Field
rows:
  - {group: kubeadm.k8s.io, kind: ClusterConfiguration, pointer: /networking/podSubnet, meaning: !Use::Pods []}
  - {group: kubeadm.k8s.io, kind: ClusterConfiguration, pointer: /networking/serviceSubnet, meaning: !Use::Services []}
  - {group: cluster.x-k8s.io, kind: Cluster, pointer: /spec/clusterNetwork/pods/cidrBlocks, meaning: !Use::Pods []}
  - {group: cluster.x-k8s.io, kind: Cluster, pointer: /spec/clusterNetwork/services/cidrBlocks, meaning: !Use::Services []}
  - {group: kops.k8s.io, kind: Cluster, pointer: /spec/podCIDR, meaning: !Use::Pods []}
  - {group: kops.k8s.io, kind: Cluster, pointer: /spec/serviceClusterIPRange, meaning: !Use::Services []}
  - {group: kops.k8s.io, kind: Cluster, pointer: /spec/networkCIDR, meaning: !Use::Nodes []}
  - {group: crd.projectcalico.org, kind: IPPool, pointer: /spec/cidr, meaning: !Use::Plugin []}
  - {group: projectcalico.org, kind: IPPool, pointer: /spec/cidr, meaning: !Use::Plugin []}
  - {group: operator.tigera.io, kind: Installation, pointer: /spec/calicoNetwork/ipPools/*/cidr, meaning: !Use::Plugin []}
  - {group: '', kind: ConfigMap, pointer: /data/cluster-pool-ipv4-cidr, meaning: !Use::Plugin []}
  - {group: metallb.io, kind: IPAddressPool, pointer: /spec/addresses, meaning: !Use::LoadBalancer []}
