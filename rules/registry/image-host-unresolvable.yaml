summary: Nodes cannot resolve the image's registry host
severity: error
default: on
since: 0.1.0
docs: |
  Nodes pull images with their own resolver, not the cluster DNS. A name such as `registry.infra.svc.cluster.local`
  resolves in a pod, but the pull fails with "no such host".

  Use a host that nodes can resolve and trust, or configure a mirror for it. The rule recognizes mirrors in k3s and RKE2
  `registries.yaml`, Talos, kops, Rancher and containerd's `certs.d`, and OpenShift's internal registry. List other
  resolvable hosts in the `known-hosts` parameter.

  A bare Service name with a port is a warning, because nodes might resolve it another way (case `service-name`).
links:
  - https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  - https://github.com/kubernetes/kubernetes/issues/61888
  - https://github.com/containerd/containerd/blob/main/docs/hosts.md

help: |
  use a host that nodes resolve and trust:
  image: registry.example/team/app:2.1.0
params:
  known-hosts: [image-registry.openshift-image-registry.svc, image-registry.openshift-image-registry.svc.cluster.local]
silences: [registry-in-cluster]
cases:
  cluster-domain: {}
  service-name: { severity: warning }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: app }
      spec:
        initContainers:
          - name: setup
            image: registry.infra.svc:5000/setup:1.0.0
            #      ^^^^^^^^^^^^^^^^^^ nodes cannot resolve image host `registry.infra.svc`, a cluster DNS name
        containers:
          - name: app
            image: "harbor.harbor.svc.cluster.local/team/app:2.1.0"
            #       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ nodes cannot resolve image host `harbor.harbor.svc.cluster.local`, a cluster DNS name
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: registry, namespace: infra }
      spec:
        selector: { app: registry }
        ports: [{ port: 5000 }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: app }
      spec:
        selector: { matchLabels: { app: app } }
        template:
          metadata: { labels: { app: app } }
          spec:
            containers:
              - name: app
                image: registry.infra:5000/team/app:2.1.0
                #      ^^^^^^^^^^^^^^ warning: nodes cannot resolve image host `registry.infra`, a Service name
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: app }
      spec:
        containers:
          - name: app
            image: harbor.example/team/app:2.1.0
          - name: hub
            image: registry/app:2.1.0
          - name: domain
            image: registry.infra.svc.example/team/app:2.1.0
          - name: openshift
            image: image-registry.openshift-image-registry.svc:5000/team/app:2.1.0
          - name: later
            image: ${REGISTRY}.svc/team/app:2.1.0
    - text: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: registry.infra.svc.cluster.local:5000/team/app:2.1.0
      files:
        registries.yaml: |
          mirrors:
            registry.infra.svc.cluster.local:5000:
              endpoint: ['https://10.0.0.10:5000']
    - |
      # A DaemonSet writes the mirror onto every node.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: mirror }
      data:
        install.sh: |
          cp hosts.toml /host/etc/containerd/certs.d/registry.infra.svc:5000/hosts.toml
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: app }
      spec:
        containers:
          - name: app
            image: registry.infra.svc:5000/team/app:2.1.0
