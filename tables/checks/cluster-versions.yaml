# Where cluster definitions set the Kubernetes version.
# See `PLACES` in src/checks/control_plane/versions.rs.
type: Field
rows:
  - {group: kops.k8s.io, kind: Cluster, pointer: /spec/kubernetesVersion, meaning: !Part::ControlPlane []}
  - {group: kubeadm.k8s.io, kind: ClusterConfiguration, pointer: /kubernetesVersion, meaning: !Part::ControlPlane []}
  - {group: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, pointer: /spec/version, meaning: !Part::ControlPlane []}
  - {group: controlplane.cluster.x-k8s.io, kind: RKE2ControlPlane, pointer: /spec/version, meaning: !Part::ControlPlane []}
  - {group: controlplane.cluster.x-k8s.io, kind: KThreesControlPlane, pointer: /spec/version, meaning: !Part::ControlPlane []}
  - {group: controlplane.cluster.x-k8s.io, kind: TalosControlPlane, pointer: /spec/version, meaning: !Part::ControlPlane []}
  - {group: cluster.x-k8s.io, kind: Cluster, pointer: /spec/topology/version, meaning: !Part::ControlPlane []}
  - {group: cluster.x-k8s.io, kind: MachineDeployment, pointer: /spec/template/spec/version, meaning: !Part::Nodes []}
  - {group: cluster.x-k8s.io, kind: MachinePool, pointer: /spec/template/spec/version, meaning: !Part::Nodes []}
  - {group: provisioning.cattle.io, kind: Cluster, pointer: /spec/kubernetesVersion, meaning: !Part::ControlPlane []}
  - {group: k0sctl.k0sproject.io, kind: Cluster, pointer: /spec/k0s/version, meaning: !Part::ControlPlane []}
