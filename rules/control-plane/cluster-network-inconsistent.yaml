summary: Cluster address ranges overlap or do not match
severity: error
default: on
since: 0.1.0
docs: |
  The pod, Service and node ranges are configured in the installer, network plugin, kubelet, kube-proxy and load
  balancer pools. If two ranges overlap, some traffic reaches the wrong destination. If the network plugin uses a
  different range than the cluster, routes and policies do not match. If `clusterDNS` is outside the Service range, pods
  cannot resolve names.

  Ranges are compared within one file set, unless it defines several clusters. NodeLocal DNSCache and Talos host DNS
  (`169.254.0.0/16`) are accepted.
links:
  - https://kubernetes.io/docs/concepts/cluster-administration/networking/
help: use the same, non-overlapping pod, Service and node ranges everywhere
cases:
  overlap: {}
  plugin: {}
  proxy: {}
  dns: {}

examples:
  bad:
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      networking:
        podSubnet: 10.244.0.0/16
      #            ------------- the other range
        serviceSubnet: 10.96.0.0/12
      #                ------------ the other range
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: kube-flannel-cfg, namespace: kube-flannel }
      data:
        net-conf.json: |
          {"Network": "10.42.0.0/16", "Backend": {"Type": "vxlan"}}
      #               ^^^^^^^^^^^^^^ network plugin range is outside the pod range: `10.42.0.0/16` and `10.244.0.0/16`
      ---
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      clusterDNS: [10.43.0.10]
      #^^^^^^^^^ DNS address is outside the Service range: `10.43.0.10` and `10.96.0.0/12`
    - |
      # A k3s configuration.
      cluster-init: true
      cluster-cidr: 10.0.0.0/8
      #             ---------- the other range
      service-cidr: 10.43.0.0/16
      #             ^^^^^^^^^^^^ Service and pod ranges overlap: `10.43.0.0/16` and `10.0.0.0/8`
  good:
    - |
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: api.example.com:6443
      networking: { podSubnet: "10.244.0.0/16,fd00:10::/56", serviceSubnet: 10.96.0.0/12 }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: kube-flannel-cfg, namespace: kube-flannel }
      data:
        net-conf.json: |
          {"Network": "10.244.0.0/16"}
      ---
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      clusterDNS: [169.254.20.10]
    - |
      # Two clusters.
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: { name: one }
      spec: { clusterNetwork: { pods: { cidrBlocks: [10.0.0.0/16] }, services: { cidrBlocks: [10.1.0.0/16] } } }
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: { name: two }
      spec: { clusterNetwork: { pods: { cidrBlocks: [10.1.0.0/16] }, services: { cidrBlocks: [10.2.0.0/16] } } }
