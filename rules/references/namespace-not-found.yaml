summary: Object is deployed to a missing namespace
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  Flux and Argo CD cannot create an object in a namespace that does not exist. Flux then applies nothing of that
  Kustomization. A namespace that was created by hand hides the mistake until you rebuild the cluster.

  - `object` (warning): the repository creates its other namespaces, but not this one. A Namespace, `createNamespace`
    with `targetNamespace` in a HelmRelease, and `CreateNamespace=true` in an Application all count.
  - `near-miss` (warning): the name is one letter from that of a namespace in the repository.
  - `unset`: a Flux Kustomization applies an object without a namespace. Unlike `kubectl`, Flux does not use `default`.

  Namespaces that come with Kubernetes, OpenShift, Flux or Argo CD are not reported. If something else creates one,
  list it under `external` in `seaworthy.yaml`.
links:
  - https://fluxcd.io/flux/components/kustomize/kustomizations/#target-namespace
  - https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/#create-namespace
help: add a Namespace to the repository, or correct the name
cases:
  object: {severity: warning}
  near-miss: {severity: warning}
  unset:
    help: set `metadata.namespace`, or `targetNamespace` in the Flux Kustomization
examples:
  bad:
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        #                ---- has no `targetNamespace`
        spec: {interval: 1h, path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      files:
        apps/all.yaml: |
          apiVersion: v1
          kind: Namespace
          metadata: {name: orders}
          #                ------ Namespace `orders` defined here
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: prices, namespace: ordres}
          #                                   ^^^^^^ warning: Namespace `ordres` does not exist; did you mean `orders`?
        apps/taxes.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
          #^^^^^^^ ConfigMap `taxes` has no namespace, so Flux cannot apply Kustomization `apps`
            name: taxes
    - path: cluster/apps.yaml
      text: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec: {interval: 1h, path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      files:
        apps/all.yaml: |
          {apiVersion: v1, kind: Namespace, metadata: {name: orders}}
          #                                                  ------ another Namespace defined here
          ---
          {apiVersion: v1, kind: Namespace, metadata: {name: mail}}
          ---
          {apiVersion: v1, kind: Namespace, metadata: {name: search}}
          ---
          {apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: orders}}
          ---
          {apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: mail}}
          ---
          {apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: search}}
          ---
          {apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: billing}}
          #                                                                       ^^^^^^^ warning: Namespace `billing` is not defined in any checked file
  good:
    - path: cluster/apps.yaml
      text: |
        # The platform creates the namespaces, and `targetNamespace` fills in the missing one.
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec: {interval: 1h, path: ./apps, prune: true, targetNamespace: orders, sourceRef: {kind: GitRepository, name: flux-system}}
      files:
        apps/all.yaml: |
          {apiVersion: v1, kind: ConfigMap, metadata: {name: taxes}}
    - path: cluster/apps.yaml
      text: |
        # A release creates one namespace, and another comes with the cluster. A ClusterRole needs none.
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps, namespace: flux-system}
        spec: {interval: 1h, path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      files:
        apps/all.yaml: |
          {apiVersion: v1, kind: Namespace, metadata: {name: orders}}
          ---
          {apiVersion: v1, kind: Namespace, metadata: {name: mail}}
          ---
          {apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: orders}}
          ---
          {apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: mail}}
          ---
          {apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: kube-system}}
          ---
          {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: app}}
          ---
          apiVersion: helm.toolkit.fluxcd.io/v2
          kind: HelmRelease
          metadata: {name: invoices, namespace: flux-system}
          spec:
            targetNamespace: billing
            install: {createNamespace: true}
            chartRef: {kind: OCIRepository, name: invoices}
