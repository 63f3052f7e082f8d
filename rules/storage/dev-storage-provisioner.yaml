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
message: StorageClass `{name}` uses the test provisioner `{value}`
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
    message: StorageClass `{name}` stores volumes in the temporary path `{value}`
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
      #            ^^^^^^^^^^^^^^^^^^^^^^^^ StorageClass `standard` uses the test provisioner `k8s.io/minikube-hostpath`
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: local }
      provisioner: rancher.io/local-path
      parameters:
        nodePath: /tmp/volumes
        #         ^^^^^^^^^^^^ StorageClass `local` stores volumes in the temporary path `/tmp/volumes`
    - |
      # A sample driver as the default class, and a directory that is cleaned like `/tmp`.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: { name: csi-hostpath-sc, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
          provisioner: hostpath.csi.k8s.io
          #            ^^^^^^^^^^^^^^^^^^^ StorageClass `csi-hostpath-sc` uses the test provisioner `hostpath.csi.k8s.io`
          reclaimPolicy: Retain
        - apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: { name: local }
          provisioner: rancher.io/local-path
          parameters: { nodePath: /var/tmp }
          #                       ^^^^^^^^ StorageClass `local` stores volumes in the temporary path `/var/tmp`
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
