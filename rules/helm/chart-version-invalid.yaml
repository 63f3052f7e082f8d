summary: Chart version is neither a version nor a range
severity: error
default: on
since: 0.1.0
concern: function
class: value
docs: |
  Helm, Flux and Argo CD select a chart by a semantic version, such as `1.4.2`, or by a range, such as `1.4.x`. Anything else fails with
  `improper constraint`, and the release is not installed. Helm repositories have no `latest` and no `HEAD`.

  The rule checks releases, `helmCharts` of a kustomization, and the dependencies of a chart. It skips tags in a registry, and charts
  that come from Git. If a patch might replace the version, the finding appears only with `--show possible`.
links:
  - https://github.com/Masterminds/semver#checking-version-constraints

help: set a version such as `1.4.2`, or a range such as `1.4.x`

examples:
  bad:
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop }
      spec:
        chart:
          spec:
            chart: shop
            version: 1.4..2
            #        ^^^^^^ `1.4..2` is neither a chart version nor a range
            sourceRef: { kind: HelmRepository, name: shop }
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { name: shop }
      spec:
        source:
          repoURL: https://charts.example
          chart: shop
          targetRevision: HEAD
          #               ^^^^ `HEAD` is neither a chart version nor a range
    - path: Chart.yaml
      text: |
        apiVersion: v2
        name: shop
        version: 1.0.0
        dependencies:
          - name: cache
            repository: https://charts.example
            version: latest
            #        ^^^^^^ `latest` is neither a chart version nor a range
  good:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { name: shop }
      spec:
        sources:
          - { repoURL: "https://charts.example", chart: shop, targetRevision: ">=1.4.0-0 <2" }
          - { repoURL: "https://charts.example", chart: cache, targetRevision: v2.* }
          - { repoURL: "https://charts.example", chart: queue, targetRevision: "${VERSION}" }
          - { repoURL: "https://git.example/shop.git", path: chart, targetRevision: HEAD }
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop }
      spec:
        chart:
          spec: { chart: ./chart, version: main, sourceRef: { kind: GitRepository, name: shop } }
    - path: kustomization.yaml
      text: |
        resources: [release.yaml]
        patches:
          - target: { kind: HelmRelease }
            patch: "[{op: replace, path: /spec/chart/spec/version, value: 1.4.2}]"
      files:
        release.yaml: |
          apiVersion: helm.toolkit.fluxcd.io/v2
          kind: HelmRelease
          metadata: { name: shop }
          spec:
            chart:
              spec: { chart: shop, version: patched, sourceRef: { kind: HelmRepository, name: shop } }
