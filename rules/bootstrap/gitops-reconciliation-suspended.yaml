summary: GitOps reconciliation is suspended
severity: warning
default: on
since: 0.1.0
docs: |
  A suspension that is committed to Git applies to every cluster built from the repository. Changes are reviewed and
  merged but never applied, and the cluster silently drifts from Git.

  Remove the setting when the maintenance is done, or delete the object if you no longer need it. If the suspension is
  permanent, suppress the finding and give the reason.
links:
  - https://fluxcd.io/flux/components/kustomize/kustomizations/#suspend
  - https://argo-cd.readthedocs.io/en/stable/user-guide/skip_reconcile/
target: object
message: "{kind} `{object}` is suspended, so changes in Git are not applied"
help: remove `suspend`, or delete the object if it is unused
cases:
  flux:
    kinds:
      - kustomize.toolkit.fluxcd.io/*
      - helm.toolkit.fluxcd.io/*
      - source.toolkit.fluxcd.io/*
      - image.toolkit.fluxcd.io/*
    assert:
      properties:
        spec:
          properties:
            suspend: {not: {const: true}}
  argo-cd:
    kinds: [argoproj.io/Application]
    message: Application `{object}` is not reconciled, so changes in Git are not applied
    help: remove the annotation, or delete the Application if it is unused
    assert:
      properties:
        metadata:
          properties:
            annotations:
              properties:
                argocd.argoproj.io/skip-reconcile: {not: {const: "true"}}
examples:
  bad:
    - |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec:
        interval: 1h
        path: ./apps
        prune: true
        suspend: true
        #        ^^^^ Kustomization `apps` is suspended, so changes in Git are not applied
        sourceRef: {kind: GitRepository, name: flux-system}
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: charts, namespace: flux-system}
      spec: {url: "https://charts.example.com", suspend: true}
      #                                                  ^^^^ HelmRepository `charts` is suspended, so changes in Git are not applied
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata:
        name: shop
        namespace: argocd
        annotations:
          argocd.argoproj.io/skip-reconcile: "true"
          #                                  ^^^^^^ Application `shop` is not reconciled, so changes in Git are not applied
      spec: {project: default, source: {repoURL: "https://github.com/example/shop", path: deploy}, destination: {namespace: shop}}
  good:
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: shop, namespace: shop}
      spec:
        suspend: false
        chart: {spec: {chart: shop, version: 1.4.2, sourceRef: {kind: HelmRepository, name: shop}}}
    - |
      # A manually started job, a manually synced Application, and an unknown value.
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report, namespace: shop}
      spec:
        schedule: "0 4 * * *"
        suspend: true
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: "ghcr.io/example/report:1"}]}}}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd, annotations: {argocd.argoproj.io/skip-reconcile: "false"}}
      spec: {project: default, source: {repoURL: "https://github.com/example/shop", path: deploy}, destination: {namespace: shop}}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {interval: 1h, path: ./apps, prune: true, suspend: "${SUSPEND:=false}", sourceRef: {kind: GitRepository, name: flux-system}}
