summary: CRD is deleted with the Helm release
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  A CustomResourceDefinition in `templates/` is part of the release. `helm uninstall` deletes it, and so does an upgrade
  that disables it. Kubernetes then deletes every object of that kind in all namespaces, such as all certificates or
  databases.

  Helm never deletes or upgrades CRDs in `crds/`. If you need upgrades, leave the CRD in `templates/` and add the `keep`
  annotation.
links:
  - https://helm.sh/docs/chart_best_practices/custom_resource_definitions/
  - https://helm.sh/docs/howto/charts_tips_and_tricks/#tell-helm-not-to-uninstall-a-resource
target: object
kinds: [apiextensions.k8s.io/CustomResourceDefinition]
help: |
  annotate the CRD so that Helm keeps it:
  metadata:
    annotations:
      helm.sh/resource-policy: keep
examples:
  bad:
    - |
      # Source: ledger/templates/crds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: books.ledger.example.com
        #     ^^^^^^^^^^^^^^^^^^^^^^^^ `helm uninstall` deletes CRD `books.ledger.example.com` and all its objects
      spec:
        group: ledger.example.com
        scope: Namespaced
        names: { kind: Book, plural: books, singular: book }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
    - |
      # A subchart with an ineffective policy.
      # Source: shop/charts/ledger/templates/definitions/page.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: pages.ledger.example.com, annotations: { helm.sh/resource-policy: delete } }
      #                 ^^^^^^^^^^^^^^^^^^^^^^^^ `helm uninstall` deletes CRD `pages.ledger.example.com` and all its objects
      spec:
        group: ledger.example.com
        scope: Cluster
        names: { kind: Page, plural: pages }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
  good:
    - |
      # Source: ledger/templates/crds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: books.ledger.example.com, annotations: { helm.sh/resource-policy: keep } }
      spec:
        group: ledger.example.com
        scope: Namespaced
        names: { kind: Book, plural: books }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
    - |
      # Helm never deletes CRDs in this directory.
      # Source: ledger/crds/book.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: books.ledger.example.com }
      spec:
        group: ledger.example.com
        scope: Namespaced
        names: { kind: Book, plural: books }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
