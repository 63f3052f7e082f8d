summary: StorageClass uses a development provisioner
severity: warning
default: on
since: 0.1.0
docs: |
  The provisioners of minikube, microk8s and Docker Desktop, and the sample driver `hostpath.csi.k8s.io`, create a
  directory on a single node. In a multi-node cluster, a pod can start on a node without its data. Volumes below `/tmp`
  and `/var/tmp` are also unsafe, because nodes clean these directories.

  Use your platform's CSI driver. These provisioners are accepted in a single-node cluster that is declared in the
  configuration or defined by kind or k3d.
links:
  - https://minikube.sigs.k8s.io/docs/handbook/persistent_volumes/
  - https://microk8s.io/docs/addon-hostpath-storage
  - https://github.com/kubernetes-csi/csi-driver-host-path

target: object
kinds: [storage.k8s.io/StorageClass]
unless: [one-node]
help: |
  use your platform's CSI driver:
  provisioner: ebs.csi.aws.com
message: "class `{name}` makes its volumes with `{value}`, which is for tests on one node"
cases:
  provisioner:
    assert:
      properties:
        provisioner:
          not:
            enum:
              - docker.io/hostpath
              - hostpath.csi.k8s.io
              - k8s.io/minikube-hostpath
              - kubernetes.io/host-path
              - microk8s.io/hostpath
  temporary:
    message: "class `{name}` keeps its volumes in `{value}`, which the node empties by itself"
    help: |
      use a persistent directory:
      parameters:
        nodePath: /var/lib/local-path
    when:
      self:
        required: [provisioner]
        properties: { provisioner: { const: rancher.io/local-path } }
    assert:
      properties:
        parameters:
          properties:
            nodePath: { not: { pattern: '^/(var/)?tmp(/|$)' } }

examples:
  bad:
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: standard }
      provisioner: k8s.io/minikube-hostpath
      #            ^^^^^^^^^^^^^^^^^^^^^^^^ class `standard` makes its volumes with `k8s.io/minikube-hostpath`, which is for tests on one node
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local }
      provisioner: rancher.io/local-path
      parameters:
        nodePath: /tmp/volumes
        #         ^^^^^^^^^^^^ class `local` keeps its volumes in `/tmp/volumes`, which the node empties by itself
    - |
      # A sample driver as the default class, and a directory that is cleaned like `/tmp`.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: { name: csi-hostpath-sc, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
          provisioner: hostpath.csi.k8s.io
          #            ^^^^^^^^^^^^^^^^^^^ class `csi-hostpath-sc` makes its volumes with `hostpath.csi.k8s.io`, which is for tests on one node
          reclaimPolicy: Retain
        - apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: { name: local }
          provisioner: rancher.io/local-path
          parameters: { nodePath: /var/tmp }
          #                       ^^^^^^^^ class `local` keeps its volumes in `/var/tmp`, which the node empties by itself
  good:
    - |
      # A local test cluster.
      apiVersion: kind.x-k8s.io/v1alpha4
      kind: Cluster
      nodes: [{ role: control-plane }, { role: worker }]
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: standard }
      provisioner: hostpath.csi.k8s.io
    - |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: fast }
      provisioner: ebs.csi.aws.com
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local }
      provisioner: rancher.io/local-path
      parameters: { nodePath: /tmpfs/volumes }
      volumeBindingMode: WaitForFirstConsumer
