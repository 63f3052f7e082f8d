summary: Kubelet reserves no memory for system daemons
severity: warning
default: on
since: 0.1.0
docs: |
  Without `systemReserved` and `kubeReserved`, pods can use all of a node's memory. The kernel might then kill the
  container runtime, sshd or the kubelet. The node fails and its pods overload the next one. Reservations and eviction
  thresholds ensure that pods are evicted first.

  Configuration fragments are merged on the node, so one fragment with reservations is enough. If the installer adds its
  own settings (k3s, kubeadm through Cluster API), the severity is `info`.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/reserve-compute-resources/
help: |
  reserve resources for the node:
  systemReserved:
    memory: 512Mi
  kubeReserved:
    memory: 1Gi
cases:
  absent: {}
  cgroup: { help: "set the cgroup, or remove the entry from `enforceNodeAllocatable`" }

examples:
  bad:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      #^^^^^^^^^ `kubelet` reserves no resources for system daemons
      kind: KubeletConfiguration
      cgroupDriver: systemd
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      systemReserved: { memory: 512Mi }
      enforceNodeAllocatable: [pods, system-reserved]
      #                              ^^^^^^^^^^^^^^^ `kubelet` enforces `system-reserved` but has no `systemReservedCgroup`
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        kubelet:
      # ^^^^^^^ `kubelet` reserves no memory for system daemons
          kubeReserved: { cpu: 200m }
    - |
      # A k3s configuration.
      cluster-init: true
      kubelet-arg:
      #^^^^^^^^^^ info: `kubelet` reserves no resources for system daemons
        - max-pods=200
  good:
    - |
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      systemReserved: { cpu: 200m, memory: 512Mi }
      kubeReserved: { cpu: 200m, memory: 1Gi }
      ---
      # Another fragment of the configuration.
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      maxPods: 200
    - |
      kubelet-arg:
        - system-reserved=cpu=200m,memory=1Gi
    - |
      # A file on the machine sets the reservations.
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec:
        replicas: 3
        kubeadmConfigSpec:
          initConfiguration: { nodeRegistration: { kubeletExtraArgs: { v: "2" } } }
          files:
            - path: /etc/kubernetes/patches/kubeletconfiguration0+strategic.yaml
              content: |
                apiVersion: kubelet.config.k8s.io/v1beta1
                kind: KubeletConfiguration
                systemReserved: { memory: 512Mi }
    - |
      # Not the kubelet of a node.
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec: { kubeProxy: { metricsBindAddress: 127.0.0.1 } }
