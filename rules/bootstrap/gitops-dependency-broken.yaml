summary: GitOps dependency can never be satisfied
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  `dependsOn` sets the order in which Flux builds a cluster. An object with a missing or circular dependency never
  starts. You might not notice until you rebuild the cluster.

  A Kustomization can depend only on Kustomizations, and a HelmRelease only on HelmReleases. The namespace defaults to
  the object's own.

  - `suspended` (warning): a suspended dependency is ready only if it was ready when it was suspended.
  - `path`: the directory to apply does not exist in the repository.
  - `one-step` (info): a custom resource is applied together with the release that installs its CRD. Flux and Argo CD
    validate all objects first, so neither is applied unless a bootstrap script has installed the CRD.

  A missing dependency is an error if Flux manages the cluster from this repository, or the cluster is declared complete.
  Otherwise it needs evidence, such as a similar name or the same name in another namespace.
links:
  - https://fluxcd.io/flux/components/kustomize/kustomizations/#dependencies
  - https://fluxcd.io/flux/components/helm/helmreleases/#depends-on
  - https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/#skip-dry-run-for-new-custom-resources-types
help: refer to an existing object in `dependsOn`
cases:
  missing: {}
  near-miss: {}
  circle:
    help: remove one `dependsOn`, or move the shared part to a common dependency
  suspended:
    severity: warning
    help: resume the dependency, or remove it from `dependsOn`
  path:
    help: set `path` to an existing directory, relative to the repository root
  one-step:
    severity: info
    help: move it to a separate Kustomization or Application applied after the release
examples:
  bad:
    - |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: storage, namespace: flux-system}
      spec:
        interval: 1h
        path: ./storage
        prune: true
        sourceRef: {kind: GitRepository, name: flux-system}
        dependsOn: [{name: databases}]
        #                  ^^^^^^^^^ Kustomization `storage` depends on itself via `databases`
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: databases, namespace: flux-system}
      spec:
        interval: 1h
        path: ./databases
        prune: true
        sourceRef: {kind: GitRepository, name: flux-system}
        dependsOn: [{name: storage}]
        #                  ------- `databases` depends on `storage`
    - |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: cert-manager, namespace: flux-system}
      #                ------------ Kustomization `cert-manager` defined here
      spec: {interval: 1h, path: ./cert-manager, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: issuers, namespace: flux-system}
      spec:
        interval: 1h
        path: ./issuers
        prune: true
        suspend: true
        #        ---- suspended here
        sourceRef: {kind: GitRepository, name: flux-system}
        dependsOn: [{name: cert-manger}]
        #                  ^^^^^^^^^^^ Kustomization `cert-manger` does not exist; did you mean `cert-manager`?
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec:
        interval: 1h
        path: ./apps
        prune: true
        sourceRef: {kind: GitRepository, name: flux-system}
        dependsOn: [{name: issuers}]
        #                  ^^^^^^^ warning: `apps` depends on the suspended Kustomization `issuers`
    - config: |
        clusters:
          - {name: main, paths: [.], complete: true}
      text: |
        # The cluster is complete, and one dependency is missing.
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: shop, namespace: shop}
        spec:
          chart: {spec: {chart: shop, version: 1.4.2, sourceRef: {kind: HelmRepository, name: shop}}}
          dependsOn: [{name: rook-ceph-cluster, namespace: storage}, {name: shop}]
          #                  ^^^^^^^^^^^^^^^^^ HelmRelease `rook-ceph-cluster` does not exist in cluster `main`
          #                                                                 ^^^^ HelmRelease `shop` depends on itself
    - path: clusters/production/all.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: infrastructure, namespace: flux-system}
        spec: {interval: 1h, path: ./infrastructure, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
        ---
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec: {interval: 1h, path: ./apps/production, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
        ---
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: tools, namespace: flux-system}
        spec: {interval: 1h, path: ./apps/tools, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
        #                          ^^^^^^^^^^^^ path `./apps/tools` of Kustomization `tools` does not exist
        ---
        # A placeholder in a template repository.
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: own, namespace: flux-system}
        spec: {interval: 1h, path: ./clusters/<CLUSTER_NAME>, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      files:
        apps/production/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web, namespace: shop}
        infrastructure/metallb.yaml: |
          apiVersion: helm.toolkit.fluxcd.io/v2
          kind: HelmRelease
          metadata: {name: metallb, namespace: metallb}
          #                ------- CRD installed here
          spec: {interval: 1h, chart: {spec: {chart: metallb, version: 0.15.2, sourceRef: {kind: HelmRepository, name: metallb}}}}
        infrastructure/pool.yaml: |
          apiVersion: metallb.io/v1beta1
          kind: IPAddressPool
          metadata: {name: main, namespace: metallb}
          #                ^^^^ info: Kustomization `infrastructure` applies IPAddressPool `main` together with its CRD
          spec: {addresses: [192.0.2.10-192.0.2.20]}
    - path: argocd/applications.yaml
      text: |
        apiVersion: argoproj.io/v1alpha1
        kind: ApplicationSet
        metadata: {name: shops, namespace: argocd}
        spec:
          goTemplate: true
          generators:
            - list:
                elements:
                  - {name: north}
                  - {name: south}
                  - {name: west}
                  #        ^^^^ path `shops/west` of Application `west` does not exist
          template:
            metadata: {name: "{{.name}}"}
            spec:
              project: default
              destination: {server: "https://kubernetes.default.svc", namespace: "{{.name}}"}
              source: {repoURL: "https://git.example/ops/cluster.git", path: "shops/{{.name}}", targetRevision: main}
      files:
        shops/north/settings.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: settings}
        shops/south/settings.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: settings}
  good:
    - path: argocd/root.yaml
      text: |
        # Argo CD skips the dry run for unknown kinds. Paths in other repositories are not checked.
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: system, namespace: argocd}
        spec:
          project: default
          destination: {server: "https://kubernetes.default.svc"}
          source: {repoURL: "https://git.example/ops/cluster.git", path: system, targetRevision: main}
          syncPolicy: {syncOptions: [SkipDryRunOnMissingResource=true]}
        ---
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: demo, namespace: argocd}
        spec:
          project: default
          destination: {server: "https://kubernetes.default.svc", namespace: demo}
          source: {repoURL: "https://git.example/others/demo.git", path: deploy/demo, targetRevision: v1.2.0}
      files:
        system/metallb.yaml: |
          apiVersion: argoproj.io/v1alpha1
          kind: Application
          metadata: {name: metallb, namespace: argocd}
          spec:
            project: default
            destination: {server: "https://kubernetes.default.svc", namespace: metallb}
            source: {repoURL: "https://metallb.github.io/metallb", chart: metallb, targetRevision: 0.15.2}
        system/pool.yaml: |
          apiVersion: metallb.io/v1beta1
          kind: IPAddressPool
          metadata: {name: main, namespace: metallb}
          spec: {addresses: [192.0.2.10-192.0.2.20]}
    - |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: storage, namespace: flux-system}
      spec: {interval: 1h, path: ./storage, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: databases, namespace: flux-system}
      spec: {interval: 1h, path: ./databases, prune: true, sourceRef: {kind: GitRepository, name: flux-system}, dependsOn: [{name: storage}]}
    - |
      # The dependency is a variable, or comes from a Kustomization of the same name. A shared dependency is not a cycle.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: shop, namespace: shop}
      spec:
        chart: {spec: {chart: shop, version: 1.4.2, sourceRef: {kind: HelmRepository, name: shop}}}
        dependsOn: [{name: "${DATABASE}", namespace: storage}, {name: cache}, {name: rook}]
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache, namespace: shop}
      spec:
        chart: {spec: {chart: valkey, version: 1.4.2, sourceRef: {kind: HelmRepository, name: shop}}}
        dependsOn: [{name: rook}]
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: rook, namespace: shop}
      spec: {interval: 1h, path: ./rook, prune: true, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}
