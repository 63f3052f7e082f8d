summary: Change will not be applied automatically
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  The change is under a suspended Flux object, or under an Argo CD Application without automated sync. Merging it does
  nothing. It is applied later, together with all other changes that have waited.

  Resume or sync after the merge. Many teams always sync by hand, so the case `manual-sync` has severity `info`.

  The case `ignored` is an object that Flux skips because of its `reconcile` or `ssa` annotation.

  The case `unlisted` is a new manifest or directory that the kustomization beside or above it does not list. An entry
  that is commented out counts as a decision.

  Two cases are about a chart that changed while its `version` did not:

  - `chart-version`: Flux installs the chart from Git. It packages the chart again only for a new version, unless
    `reconcileStrategy` is `Revision`.
  - `chart-testing`: the repository has a configuration of chart-testing, which requires a higher version. Release tools skip
    a version that is already published. One new version is enough for a whole branch, so this case needs `--diff-base`.

  This rule needs `--since` or `--diff-base`.
links:
  - https://argo-cd.readthedocs.io/en/stable/user-guide/auto_sync/

help: remove `suspend` when the change can be applied
cases:
  suspended: {}
  manual-sync: { severity: info, help: run `argocd app sync` after the merge }
  ignored: { help: "remove the annotation, or apply the change by hand" }
  unlisted: { help: list the file in the kustomization }
  chart-version: { help: "raise `version`, or set `reconcileStrategy: Revision` in the release" }
  chart-testing: { help: raise `version` }

examples:
  bad:
    - text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: { name: shop, namespace: flux-system }
        spec:
          interval: 10m
          sourceRef: { kind: GitRepository, name: flux-system }
          path: ./shop
          prune: true
          suspend: true
          #        ^^^^ Kustomization `shop` is suspended and will not apply the change to ConfigMap `env`
      path: cluster/shop.yaml
      files:
        shop/env.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: env }
          data: { LEVEL: debug }
      was: { "debug": "info" }
    - text: |
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: shop, namespace: argocd }
        spec:
          project: default
          source: { repoURL: "https://git.example/platform.git", path: shop }
          destination: { name: in-cluster, namespace: shop }
          syncPolicy: { automated: { enabled: false } }
          #                                   ^^^^^ info: Application `shop` needs a manual sync to apply the change to ConfigMap `env`
      path: cluster/shop.yaml
      files:
        shop/env.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: env }
          data: { LEVEL: debug }
      was: { "debug": "info" }
  good:
    - text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: { name: shop, namespace: flux-system }
        spec:
          interval: 10m
          sourceRef: { kind: GitRepository, name: flux-system }
          path: ./shop
          prune: true
      path: cluster/shop.yaml
      files:
        shop/env.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: env }
          data: { LEVEL: debug }
      was: { "debug": "info" }
    - text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: { name: shop, namespace: flux-system }
        spec:
          interval: 10m
          sourceRef: { kind: GitRepository, name: flux-system }
          path: ./shop
          prune: true
          suspend: true
      path: cluster/shop.yaml
      files:
        shop/env.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: env }
          data: { LEVEL: debug }
      was: { "suspend: true": "suspend: false" }
