summary: Cluster runs an unsupported Kubernetes version
severity: warning
default: on
since: 0.1.0
docs: |
  Each minor version of Kubernetes gets fixes for 14 months. After that, vulnerabilities stay unpatched and add-ons drop
  support. A control plane cannot skip minor versions, so a delayed upgrade takes more steps.

  The rule compares today's date with the dates at <https://kubernetes.io/releases/>. To check another date, set the
  `today` parameter, for example to `2027-03-01`.

  It checks kops, kubeadm, Talos, Rancher, k0s, k3s and RKE2 upgrade plans, and Cluster API (kubeadm, RKE2, k3s and
  Talos providers). It skips providers with longer support: EKS, GKE, AKS and enterprise distributions.
links:
  - https://kubernetes.io/releases/
  - https://kubernetes.io/releases/version-skew-policy/
help: upgrade to a supported version, one minor version at a time
params:
  today: ''
examples:
  bad:
    - params: {today: 2026-11-25}
      text: |
        apiVersion: kops.k8s.io/v1alpha2
        kind: Cluster
        metadata: {name: main.example.com}
        spec: {kubernetesVersion: 1.24.16}
        #                         ^^^^^^^ the cluster runs Kubernetes `1.24`, unsupported since 2023-07-28
        ---
        apiVersion: cluster.x-k8s.io/v1beta1
        kind: MachineDeployment
        metadata: {name: workers, namespace: clusters}
        spec: {clusterName: main, template: {spec: {clusterName: main, version: v1.33.4}}}
        #                                                                       ^^^^^^^ the nodes run Kubernetes `1.33`, unsupported since 2026-06-28
    - params: {today: 2026-11-25}
      text: |
        apiVersion: upgrade.cattle.io/v1
        kind: Plan
        metadata: {name: server, namespace: system-upgrade}
        spec:
          version: v1.28.4+k3s2
          #        ^^^^^^^^^^^^ the cluster runs Kubernetes `1.28`, unsupported since 2024-10-22
          upgrade: {image: rancher/k3s-upgrade}
        ---
        # A Talos machine configuration.
        version: v1alpha1
        machine:
          type: controlplane
          kubelet:
            image: ghcr.io/siderolabs/kubelet:v1.30.2
            #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ the nodes run Kubernetes `1.30`, unsupported since 2025-07-15
  good:
    - params: {today: 2026-11-25}
      text: |
        apiVersion: kops.k8s.io/v1alpha2
        kind: Cluster
        metadata: {name: main.example.com}
        spec: {kubernetesVersion: 1.36.2}
        ---
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        kubernetesVersion: stable-1
        ---
        apiVersion: cluster.x-k8s.io/v1beta1
        kind: MachineDeployment
        metadata: {name: workers, namespace: clusters}
        spec: {clusterName: main, template: {spec: {clusterName: main, version: "${KUBERNETES_VERSION}"}}}
        ---
        # An upgrade of other software, and a version newer than seaworthy.
        apiVersion: upgrade.cattle.io/v1
        kind: Plan
        metadata: {name: os, namespace: system-upgrade}
        spec: {version: v1.20.1, upgrade: {image: example/os-upgrade}}
        ---
        apiVersion: provisioning.cattle.io/v1
        kind: Cluster
        metadata: {name: next}
        spec: {kubernetesVersion: v1.99.1+rke2r1}
    - params: {today: 2023-07-28}
      text: |
        # The last day of support.
        apiVersion: kops.k8s.io/v1alpha2
        kind: Cluster
        metadata: {name: main.example.com}
        spec: {kubernetesVersion: v1.24.16}
