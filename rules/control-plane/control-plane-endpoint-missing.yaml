summary: kubeadm configuration has no `controlPlaneEndpoint`
severity: warning
default: on
since: 0.1.0
docs: |
  Without `controlPlaneEndpoint`, kubeadm writes the first machine's address into every kubeconfig, certificate and
  kubelet. You then cannot add a second control-plane node or replace the first. The value cannot be changed later.

  Set it to a DNS name, even if you have only one machine. The rule cannot see `--control-plane-endpoint` on the command
  line. It skips Cluster API, which sets the endpoint automatically.
links:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#considerations-about-apiserver-advertise-address-and-controlplaneendpoint
target: object
kinds: [kubeadm.k8s.io/ClusterConfiguration]
message: "{kind} has no `controlPlaneEndpoint`, so no second control-plane node joins"
help: |
  set a DNS name for the control plane:
  controlPlaneEndpoint: k8s-api.example.com:6443
assert: { required: [controlPlaneEndpoint] }

examples:
  bad:
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      #^^^^^^^^^ ClusterConfiguration has no `controlPlaneEndpoint`, so no second control-plane node joins
      kind: ClusterConfiguration
      kubernetesVersion: v1.33.4
      networking: { podSubnet: 10.244.0.0/16 }
    - |
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: InitConfiguration
      localAPIEndpoint: { advertiseAddress: 10.0.0.5 }
      ---
      apiVersion: kubeadm.k8s.io/v1beta3
      #^^^^^^^^^ ClusterConfiguration has no `controlPlaneEndpoint`, so no second control-plane node joins
      kind: ClusterConfiguration
      controlPlaneEndpoint:
  good:
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: k8s-api.example.com:6443
    - |
      # Cluster API sets it.
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec: { replicas: 3, kubeadmConfigSpec: { clusterConfiguration: { apiServer: { certSANs: [api.example.com] } } } }
