summary: Node version is too new or too old for the control plane
severity: error
default: on
since: 0.1.0
docs: |
  A kubelet must not be newer than its API server, or more than three minor versions older (two before 1.28). Outside
  this range, they disagree about fields and API versions. Pods then fail to start, or start without some of their
  settings.

  Upgrade the control plane first, then every node pool.

  The rule compares Cluster API machines and eksctl node groups with their control plane. For Talos, it compares the
  images within one machine configuration.
links:
  - https://kubernetes.io/releases/version-skew-policy/
help: upgrade the control plane first, and keep nodes within three minor versions
cases:
  newer: {}
  older: {}
examples:
  bad:
    - |
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: {name: main, namespace: clusters}
      spec:
        controlPlaneRef: {kind: KubeadmControlPlane, name: main-control-plane}
      ---
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: {name: main-control-plane, namespace: clusters}
      spec:
        replicas: 3
        version: v1.36.2
        #        ------- control plane version
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: {name: new, namespace: clusters}
      spec: {clusterName: main, template: {spec: {clusterName: main, version: v1.37.0}}}
      #                                                                       ^^^^^^^ node version `1.37` is newer than control plane version `1.36`
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: {name: old, namespace: clusters}
      spec: {clusterName: main, template: {spec: {clusterName: main, version: v1.32.9}}}
      #                                                                       ^^^^^^^ node version `1.32` is 4 minor versions behind control plane version `1.36`
    - |
      apiVersion: eksctl.io/v1alpha5
      kind: ClusterConfig
      metadata:
        name: main
        region: eu-central-1
        version: "1.35"
        #        ------ control plane version
      managedNodeGroups:
        - {name: new, version: "1.36"}
        #                      ^^^^^^ node version `1.36` is newer than control plane version `1.35`
        - {name: same}
    - |
      version: v1alpha1
      machine:
        type: controlplane
        kubelet: {image: "ghcr.io/siderolabs/kubelet:v1.24.9"}
        #                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ node version `1.24` is 3 minor versions behind control plane version `1.27`
      cluster:
        apiServer: {image: "registry.k8s.io/kube-apiserver:v1.27.3"}
        #                  ---------------------------------------- control plane version
  good:
    - |
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: {name: main, namespace: clusters}
      spec: {controlPlaneRef: {kind: KubeadmControlPlane, name: main-control-plane}}
      ---
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: {name: main-control-plane, namespace: clusters}
      spec: {replicas: 3, version: v1.36.2}
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: {name: workers, namespace: clusters}
      spec: {clusterName: main, template: {spec: {clusterName: main, version: v1.33.4}}}
      ---
      # Another cluster's nodes.
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: {name: others, namespace: clusters}
      spec: {clusterName: other, template: {spec: {clusterName: other, version: v1.37.0}}}
    - |
      apiVersion: eksctl.io/v1alpha5
      kind: ClusterConfig
      metadata: {name: main, region: eu-central-1, version: "1.35"}
      managedNodeGroups: [{name: same}, {name: before, version: "1.34"}]
      ---
      version: v1alpha1
      machine: {type: worker, kubelet: {image: "ghcr.io/siderolabs/kubelet:v1.36.2"}}
      cluster: {apiServer: {image: "registry.k8s.io/kube-apiserver:v1.36.2"}}
