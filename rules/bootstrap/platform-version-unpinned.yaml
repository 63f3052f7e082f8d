summary: Platform component has no pinned version
severity: warning
default: on
since: 0.1.0
docs: |
  A chart without a version or a base on the `main` branch changes over time. A rebuilt cluster runs different software
  than the original, and upstream releases reach production without review.

  Pin versions, tags or digests. Use Renovate or Dependabot to update them through pull requests.

  The rule checks charts in Flux, Argo CD and the k3s Helm controller, `OCIRepository` sources, kustomization URLs and
  the Kubernetes version in kops. A version range (`~1.4`, `>=1.0`) has severity `info`. So has a
  release that Flux or Argo CD does not deploy, if they deploy others (`not-deployed`). Git sources of
  Flux and Argo CD are not checked, because your own repository normally follows a branch.

  `node-image` reports a Karpenter alias with `@latest`.
links:
  - https://fluxcd.io/flux/components/helm/helmreleases/#chart-template
  - https://argo-cd.readthedocs.io/en/stable/user-guide/tracking_strategies/
  - https://github.com/kubernetes-sigs/kustomize/blob/master/examples/remoteBuild.md
help: pin an exact version, tag or digest
cases:
  node-image: { help: "pin a release, such as `al2023@v20250915`" }
  chart: {}
  remote:
    help: pin a tag or commit, such as `?ref=v1.4.2` or `/v1.4.2/`
  kubernetes:
    help: |
      pin the Kubernetes version:
      spec:
        kubernetesVersion: 1.34.1
  not-deployed: { severity: info }
examples:
  bad:
    - |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources:
        - https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml
      #   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ remote resource `local-path-storage.yaml` is the latest commit of branch `master`
        - github.com/kubernetes-sigs/metrics-server/manifests/base
      #   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ remote resource `base` is the latest commit of the default branch
        - https://github.com/example/operator/releases/latest/download/install.yaml
      #   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ remote resource `install.yaml` is the `latest` release
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: shop, namespace: shop}
      spec:
        chart:
          spec:
      #   ^^^^ chart `shop` has no pinned version
            chart: shop
            sourceRef: {kind: HelmRepository, name: shop}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache, namespace: shop}
      spec:
        chart:
          spec:
            chart: valkey
            version: 2.x
            #        ^^^ info: chart `valkey` follows the version range `2.x`
            sourceRef: {kind: HelmRepository, name: shop}
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: {name: app, namespace: shop}
      spec: {interval: 1h, url: "oci://ghcr.io/example/app", ref: {tag: latest}}
      #                                                                 ^^^^^^ `oci://ghcr.io/example/app` always uses the latest version
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: grafana, namespace: argocd}
      spec:
        project: default
        sources:
          - {repoURL: "https://charts.example.com", chart: grafana, targetRevision: "*"}
          #                                                                         ^^^ chart `grafana` always uses the latest version
          - {repoURL: "https://github.com/example/values", targetRevision: HEAD, ref: values}
      ---
      apiVersion: helm.cattle.io/v1
      kind: HelmChart
      metadata: {name: traefik, namespace: kube-system}
      spec:
      #^^^ chart `traefik` has no pinned version
        repo: https://traefik.github.io/charts
        chart: traefik
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: main.example.com}
      spec: {channel: stable, cloudProvider: aws}
      #^^^ Cluster `main.example.com` has no pinned `kubernetesVersion`
  good:
    - |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources:
        - ../base
        - https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.32/deploy/local-path-storage.yaml
        - github.com/kubernetes-sigs/metrics-server/manifests/base?ref=v0.8.0
    - |
      # Charts in the repository and Git sources need no version.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: shop, namespace: shop}
      spec: {chart: {spec: {chart: ./charts/shop, sourceRef: {kind: GitRepository, name: flux-system}}}}
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system, namespace: flux-system}
      spec: {interval: 1m, url: "https://github.com/example/cluster", ref: {branch: main}}
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: {name: app, namespace: shop}
      spec: {interval: 1h, url: "oci://ghcr.io/example/app", ref: {digest: "sha256:0000000000000000000000000000000000000000000000000000000000000000"}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps, namespace: argocd}
      spec: {project: default, source: {repoURL: "https://github.com/example/cluster", path: apps}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: charts, namespace: argocd}
      spec: {generators: [], template: {spec: {source: {repoURL: "https://charts.example.com", chart: app, targetRevision: "{{version}}"}}}}
      ---
      apiVersion: helm.cattle.io/v1
      kind: HelmChart
      metadata: {name: traefik, namespace: kube-system}
      spec: {chart: "https://%{KUBERNETES_API}%/static/charts/traefik-37.1.1+up37.1.0.tgz"}
