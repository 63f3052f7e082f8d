summary: Control plane has one member or an even number
severity: error
default: on
since: 0.1.0
docs: |
  etcd needs a majority of its members, and by default it runs on the control-plane nodes. With one member, each upgrade
  or machine failure stops scheduling, scaling and recovery. Two members are worse, because both must be up. Four
  tolerate only as many failures as three.

  A single member is a warning, because it is common in edge and test clusters. It is an error if the cluster has at
  least three workers or the configuration sets `role: production`.
links:
  - https://etcd.io/docs/v3.6/faq/#why-an-odd-number-of-cluster-members
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
help: run three control-plane members in separate zones
cases:
  single: {}
  two: {}
  even: { severity: warning }
  many: { severity: info }

examples:
  bad:
    - |
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec:
        replicas: 1
      #           ^ warning: control plane of `prod` has only one member, so one failure stops it
        version: v1.33.4
    - |
      apiVersion: anywhere.eks.amazonaws.com/v1alpha1
      kind: Cluster
      metadata: { name: prod }
      spec:
        controlPlaneConfiguration:
          count: 2
        externalEtcdConfiguration:
          count: 4
      #          ^ warning: etcd of `prod` has 4 members, which is only as fault tolerant as 3
    - |
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: { name: prod.example.com }
      spec:
        etcdClusters:
          - name: main
            etcdMembers:
      #     ^^^^^^^^^^^ etcd of `prod.example.com` has only one member, so one failure stops it
              - { name: a, instanceGroup: control-plane-a }
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: { name: nodes, labels: { kops.k8s.io/cluster: prod.example.com } }
      spec: { role: Node, minSize: 6, maxSize: 12 }
    - |
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec:
      #^^^ warning: control plane of `prod` has only one member, so one failure stops it
        version: v1.33.4
        kubeadmConfigSpec: {}
    - path: inventory/prod/inventory.ini
      text: |
        # A kubespray inventory with etcd on the control-plane nodes.
        [all]
        node1 ansible_host=10.0.0.1 ip=10.0.0.1
        node2 ansible_host=10.0.0.2 ip=10.0.0.2

        [kube_control_plane]
         #^^^^^^^^^^^^^^^^^ control plane has two members, so a failure of either stops it
        node[1:2]

        [etcd:children]
        kube_control_plane

        [kube_node]
        node3
  good:
    - path: inventory/prod/hosts.yaml
      text: |
        # Two API servers, and three machines for etcd.
        all:
          hosts: { cp1: {}, cp2: {}, etcd1: {}, etcd2: {}, etcd3: {}, work1: {} }
          children:
            kube_control_plane: { hosts: { cp1: {}, cp2: {} } }
            etcd: { hosts: { etcd1: {}, etcd2: {}, etcd3: {} } }
            kube_node: { hosts: { work1: {} } }
    - |
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec: { replicas: 3, version: v1.33.4 }
    - |
      # The value is a variable.
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: RKE2ControlPlane
      metadata: { name: prod }
      spec: { replicas: "${CONTROL_PLANE_MACHINE_COUNT}" }
    - |
      # A control plane without a version is a patch.
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: prod }
      spec: { kubeadmConfigSpec: { clusterConfiguration: { kubernetesVersion: v1.33.4 } } }
    - |
      # Its control plane runs as pods elsewhere.
      apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
      kind: KamajiControlPlane
      metadata: { name: tenant }
      spec: { replicas: 2 }
