summary: Change deletes data as a side effect
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Flux and Argo CD delete objects that are no longer in their output. A renamed release, a new namespace, a changed value or
  a removed line of a kustomization can therefore delete a PersistentVolumeClaim, Namespace, CRD or database. The diff
  does not show this.

  To keep the object, protect it with an annotation in an earlier commit, then migrate the data. To delete it, delete
  its manifest or suppress this finding. Deleted manifests are only listed in the Markdown summary.

  The finding is a warning if the volume is retained, or if another deployer might adopt the object in time.

  This rule needs `--since` or `--diff-base`.
links:
  - https://fluxcd.io/flux/components/kustomize/kustomizations/#prune

help: protect the object from pruning in an earlier commit
cases:
  pruned: {}
  reinstalled: {}
  forced: { help: create it under a new name and migrate the data }

examples:
  bad:
    - text: |
        # The namespace was `shop` before.
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: { name: shop, namespace: flux-system }
        spec:
          interval: 10m
          sourceRef: { kind: GitRepository, name: flux-system }
          path: ./shop
          prune: true
          targetNamespace: store
          #                ^^^^^ Kustomization `shop` will delete PersistentVolumeClaim `data` and its data
      path: cluster/shop.yaml
      files:
        shop/data.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
      was: { "store": "shop" }
    - text: |
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: shop, namespace: argocd }
        spec:
          project: default
          source: { repoURL: "https://git.example/platform.git", path: shop }
          destination: { name: in-cluster, namespace: store }
          #                                           ^^^^^ Application `shop` will delete PersistentVolumeClaim `data` and its data
          syncPolicy: { automated: { prune: true } }
      path: cluster/shop.yaml
      files:
        shop/data.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
      was: { "store": "shop" }
  good:
    - text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: { name: shop, namespace: flux-system }
        spec:
          interval: 10m
          sourceRef: { kind: GitRepository, name: flux-system }
          path: ./shop
          prune: false
          targetNamespace: store
      path: cluster/shop.yaml
      files:
        shop/data.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
      was: { "store": "shop" }
    - text: |
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: shop, namespace: argocd }
        spec:
          project: default
          source: { repoURL: "https://git.example/platform.git", path: shop }
          destination: { name: in-cluster, namespace: store }
          syncPolicy: { automated: { prune: true } }
      path: cluster/shop.yaml
      files:
        shop/data.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: data, annotations: { argocd.argoproj.io/sync-options: Prune=false } }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
      was: { "store": "shop" }
