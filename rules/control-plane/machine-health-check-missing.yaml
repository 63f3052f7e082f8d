summary: Cluster API machines have no MachineHealthCheck
severity: info
default: opt-in
since: 0.1.0
docs: |
  Cluster API replaces an unhealthy machine only if a MachineHealthCheck selects it. Otherwise the node stays NotReady
  until an operator intervenes.

  The rule checks machines whose cluster is in the file set. It skips managed topologies, which define their own health
  checks. It is opt-in, because bare-metal sites often avoid automatic replacement.
links:
  - https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/healthchecking
needs: [cluster.x-k8s.io/MachineDeployment]
help: add a MachineHealthCheck for these machines, with a limit on concurrent replacements

examples:
  bad:
    - |
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: { name: prod }
      spec: { controlPlaneRef: { kind: KubeadmControlPlane, name: prod } }
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata:
        name: prod-md-0
      #       ^^^^^^^^^ MachineDeployment `prod-md-0` has no MachineHealthCheck
      spec: { clusterName: prod, replicas: 3 }
    - |
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: { name: prod }
      spec: {}
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineHealthCheck
      metadata: { name: gpu }
      spec: { clusterName: prod, selector: { matchLabels: { pool: gpu } } }
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata:
        name: cpu
      #       ^^^ MachineDeployment `cpu` has no MachineHealthCheck
      spec: { clusterName: prod, template: { metadata: { labels: { pool: cpu } } } }
  good:
    - |
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: { name: prod }
      spec: {}
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: { name: prod-md-0 }
      spec: { clusterName: prod }
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineHealthCheck
      metadata: { name: workers }
      spec: { clusterName: prod, selector: { matchLabels: { cluster.x-k8s.io/cluster-name: prod } } }
    - |
      # The topology's class defines the health checks.
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: { name: prod }
      spec: { topology: { class: default, version: v1.33.4 } }
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: { name: prod-md-0 }
      spec: { clusterName: prod }
