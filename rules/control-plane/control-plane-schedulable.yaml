summary: Applications can run on control-plane nodes
severity: warning
default: opt-in
since: 0.1.0
docs: |
  Applications on a control-plane node compete with etcd for disk and with the API server for memory. The control-plane
  taint keeps them away. The rule reports cluster definitions that remove the taint, and applications that tolerate it.

  - Case `pinned` reports workloads that select control-plane nodes by label. It skips those that use the node's files
    or network, such as etcd backups.
  - If no workers are defined, the severity is `info`. Three-node clusters often run everything on every node.
  - Platform components, identified by role, namespace or name, are not reported.
links:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
help: keep the control-plane taint and remove the toleration
cases:
  untainted: {}
  tolerated: {}
  pinned: {}

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop, namespace: prod }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            tolerations:
              - operator: Exists
      #                   ^^^^^^ workload `shop` can run on control-plane nodes
            containers: [{ name: shop, image: "registry.example/shop:1.4.2" }]
    - |
      # A Talos machine configuration.
      machine: { type: controlplane }
      cluster:
        allowSchedulingOnControlPlanes: true
      #                                 ^^^^ info: control-plane nodes have no `NoSchedule` taint, so applications can run on them
    - |
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: { name: main }
      spec:
        replicas: 3
        version: v1.33.4
        machineTemplate: { infrastructureRef: { apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: HetznerMachineTemplate, name: main } }
        kubeadmConfigSpec:
          joinConfiguration:
            nodeRegistration:
              taints: []
      #       ^^^^^^ info: control-plane nodes have no `NoSchedule` taint, so applications can run on them
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop, namespace: prod }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            nodeSelector:
              node-role.kubernetes.io/control-plane: ""
      #       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ workload `shop` runs only on control-plane nodes
            tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
            containers: [{ name: shop, image: "registry.example/shop:1.4.2" }]
  good:
    - |
      # etcd backups must run on the etcd nodes.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: etcd-backup, namespace: kube-system }
      spec:
        schedule: "0 */6 * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: OnFailure
                nodeSelector: { node-role.kubernetes.io/control-plane: "" }
                tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
                containers: [{ name: backup, image: "registry.example/etcd-backup:1.2.0" }]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: shop, namespace: prod }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
            containers: [{ name: shop, image: "registry.example/shop:1.4.2" }]
    - |
      # A platform component.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: capi-controller-manager, namespace: capi-system }
      spec:
        selector: { matchLabels: { app: capi } }
        template:
          metadata: { labels: { app: capi } }
          spec:
            tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
            containers: [{ name: manager, image: "registry.k8s.io/cluster-api/cluster-api-controller:v1.11.1" }]
