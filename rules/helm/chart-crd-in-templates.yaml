summary: Chart templates contain both a CRD and its resources
severity: warning
default: opt-in
since: 0.1.0
concern: function
docs: |
  Helm looks up the kind of every object before it creates any of them. If the CRD is one of the chart's templates,
  installing on a new cluster fails with `no matches for kind`. Tests miss this if their cluster already has the CRD.

  Move the CRD to the chart's `crds/` directory, which Helm installs first, or to a separate chart.
links:
  - https://helm.sh/docs/chart_best_practices/custom_resource_definitions/
help: move the CRD to `crds/`, or to a chart installed earlier
examples:
  bad:
    - |
      # Source: shop/templates/crd.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: carts.shop.example }
      #                 ^^^^^^^^^^^^^^^^^^ the first install fails because the chart both defines and uses the kind `Cart`
      spec:
        group: shop.example
        scope: Namespaced
        names: { kind: Cart, plural: carts }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }]
      ---
      # Source: shop/templates/cart.yaml
      apiVersion: shop.example/v1
      kind: Cart
      metadata: { name: first }
      #                 ----- kind used here
    - |
      # The CRD is in a subchart.
      # Source: shop/templates/pool.yaml
      apiVersion: store.example/v1alpha1
      kind: Pool
      metadata: { name: blue }
      #                 ---- kind used here
      ---
      # Source: shop/templates/pool.yaml
      apiVersion: store.example/v1alpha1
      kind: Pool
      metadata: { name: red }
      ---
      # Source: shop/charts/store/templates/crds/pool.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: pools.store.example }
      #                 ^^^^^^^^^^^^^^^^^^^ the first install fails because the chart both defines and uses the kind `Pool`
      spec:
        group: store.example
        scope: Cluster
        names: { kind: Pool, plural: pools }
        versions: [{ name: v1alpha1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }]
  good:
    - |
      # From `crds/`, which Helm installs first.
      # Source: shop/crds/cart.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: carts.shop.example }
      spec:
        group: shop.example
        scope: Namespaced
        names: { kind: Cart, plural: carts }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }]
      ---
      # Source: shop/templates/cart.yaml
      apiVersion: shop.example/v1
      kind: Cart
      metadata: { name: first }
    - |
      # A hook creates the objects after the CRD exists.
      # Source: shop/templates/crd.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: carts.shop.example }
      spec:
        group: shop.example
        scope: Namespaced
        names: { kind: Cart, plural: carts }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }]
      ---
      # Source: shop/templates/cart.yaml
      apiVersion: shop.example/v1
      kind: Cart
      metadata: { name: first, annotations: { helm.sh/hook: post-install } }
