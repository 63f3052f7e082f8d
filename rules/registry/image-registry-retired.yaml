summary: Image comes from a retired registry or repository
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Projects move, and vendors withdraw free images. If the images were deleted, a pod starts only on nodes that still
  have them cached (an error). If they are frozen, they get no security fixes (a warning).

  The `retired` parameter lists the known locations. Add your own to `extra`. A chart gets one finding for all its
  images from the same location.
links:
  - https://kubernetes.io/blog/2023/03/10/image-registry-redirect/
  - https://github.com/bitnami/containers/issues/83267
  - https://docs.github.com/packages/working-with-a-github-packages-registry/migrating-to-the-container-registry-from-the-docker-registry
peers:
  kubescape: [C-0253]
params:
  extra: []
  retired:
    - prefix: k8s.gcr.io
      what: has been frozen since April 2023
      help: pull the image from `registry.k8s.io`, which has the same images
      renamed: registry.k8s.io
    - prefix: gcr.io/google_containers
      what: is frozen and gets no updates
      help: pull the image from `registry.k8s.io`
    - prefix: gcr.io/google-containers
      what: is frozen and gets no updates
      help: pull the image from `registry.k8s.io`
    - prefix: docker.io/bitnami
      what: has had no versioned images since September 2025
      help: use another project's image; `docker.io/bitnamilegacy` has only frozen copies
      gone: true
      only-versions: true
      # Still published here.
      except: [docker.io/bitnami/minideb, docker.io/bitnami/sealed-secrets-controller]
    - prefix: docker.io/bitnamilegacy
      what: has had no updates since August 2025
      help: use another project's image
    - prefix: gcr.io/kubebuilder/kube-rbac-proxy
      what: was deleted in March 2026
      help: pull the image from `quay.io/brancz/kube-rbac-proxy`, or use the manager's built-in metrics authentication
      gone: true
    - prefix: docker.pkg.github.com
      what: was replaced by `ghcr.io`
      help: pull the image from `ghcr.io`
    - prefix: quay.io/coreos/prometheus-operator
      what: was retired after version 0.42
      help: pull the image from `quay.io/prometheus-operator/prometheus-operator`
    - prefix: quay.io/coreos/prometheus-config-reloader
      what: was retired after version 0.42
      help: pull the image from `quay.io/prometheus-operator/prometheus-config-reloader`
    - prefix: quay.io/coreos/kube-state-metrics
      what: was retired after version 1.9
      help: pull the image from `registry.k8s.io/kube-state-metrics/kube-state-metrics`
    - prefix: quay.io/coreos/kube-rbac-proxy
      what: was retired in 2018
      help: pull the image from `quay.io/brancz/kube-rbac-proxy`
    - prefix: quay.io/coreos/flannel
      what: was retired after version 0.15
      help: pull the image from `ghcr.io/flannel-io/flannel`
    - prefix: quay.io/kubernetes-ingress-controller/nginx-ingress-controller
      what: was retired in 2020
      help: pull the image from `registry.k8s.io/ingress-nginx/controller`
    - prefix: quay.io/external_storage
      what: was retired in 2020
      help: pull its replacement from `registry.k8s.io/sig-storage`
    - prefix: gcr.io/kubernetes-helm/tiller
      what: was retired with Helm 2 in November 2020
      help: migrate to Helm 3, which needs no Tiller
cases:
  gone: {}
  frozen: {severity: warning}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: old}
      spec:
        containers:
          - name: pause
            image: k8s.gcr.io/pause:3.9
            #      ^^^^^^^^^^ warning: `k8s.gcr.io` has been frozen since April 2023 (2 images)
          - name: metrics
            image: k8s.gcr.io/metrics-server/metrics-server:v0.6.4
            #      ---------- also affected
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
                image: bitnami/postgresql:17.6.0-debian-12-r4
                #      ^^^^^^^ `docker.io/bitnami` has had no versioned images since September 2025
    - |
      # One finding per chart, including its dependencies.
      # Source: shop/templates/web.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - name: proxy
            image: gcr.io/kubebuilder/kube-rbac-proxy:v0.13.1
            #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `gcr.io/kubebuilder/kube-rbac-proxy` was deleted in March 2026 (2 images)
      ---
      # Source: shop/charts/db/templates/db.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: db}
      spec:
        containers:
          - name: proxy
            image: gcr.io/kubebuilder/kube-rbac-proxy:v0.13.1
            #      ---------------------------------- also affected
      ---
      # Source: mail/templates/mail.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: mail}
      spec:
        containers:
          - name: proxy
            image: gcr.io/kubebuilder/kube-rbac-proxy:v0.13.1
            #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `gcr.io/kubebuilder/kube-rbac-proxy` was deleted in March 2026
    - params: {extra: [registry.example.com/old]}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
            - name: web
              image: registry.example.com/old/web:1
              #      ^^^^^^^^^^^^^^^^^^^^^^^^ warning: `registry.example.com/old` is retired
  good:
    - |
      # Copies in other registries, similar names, and images that are still published.
      apiVersion: v1
      kind: Pod
      metadata: {name: fine}
      spec:
        containers:
          - {name: pause, image: "registry.k8s.io/pause:3.10"}
          - {name: mirror, image: "registry.example.com/k8s.gcr.io/pause:3.9"}
          - {name: etcd, image: "quay.io/coreos/etcd:v3.6.5"}
          - {name: newest, image: "bitnami/nginx:latest"}
          - {name: minideb, image: "docker.io/bitnami/minideb:bookworm"}
          - {name: sealed, image: "docker.io/bitnami/sealed-secrets-controller:0.36.6"}
          - {name: own, image: "registry.example.com/bitnami/nginx:1.29.1"}
          - {name: unknown, image: "k8s.gcr.io/{{ .Values.image }}"}
    - |
      # A policy that keeps the old registry out, and a mirror that still answers for it.
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: no-old-registry}
      spec:
        rules:
          - name: no-old-registry
            match: {any: [{resources: {kinds: [Pod]}}]}
            validate:
              message: k8s.gcr.io has ended
              pattern: {spec: {containers: [{image: "!k8s.gcr.io/*"}]}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: mirror}
      data:
        upstream: k8s.gcr.io
        image: k8s.gcr.io/pause:3.9
