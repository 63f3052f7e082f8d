summary: Two PodDisruptionBudgets select the same pods
severity: error
default: on
since: 0.1.0
concern: function
class: conflict
docs: |
  The eviction API fails for any pod that matches two budgets, however permissive they are. Node drains and cluster
  upgrades then never finish.

  Common causes are a namespace-wide budget (`selector: {}`) and a chart that already includes a budget. Narrow the
  selectors so that each pod matches only one.
links:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/#arbitrary-controllers-and-selectors
  - https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/#how-api-initiated-eviction-works
needs: [policy/PodDisruptionBudget]
peers:
  popeye: ['209']

help: keep one budget for these pods

examples:
  bad:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: all }
      spec:
        maxUnavailable: 1
        selector: {}
      # -------- also selected here
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
        maxUnavailable: 1
        selector: { matchLabels: { app: api } }
      # ^^^^^^^^ Deployment `api` matches both budgets `all` and `api`, so evictions fail
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        replicas: 3
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          #           ------ pod labels set here
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
    - text: |
        # One budget selects by name and one by component, in two files.
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: { name: cache, namespace: shop }
        spec:
          minAvailable: 50%
          selector:
        # -------- also selected here
            matchExpressions: [{ key: app, operator: In, values: [cache, queue] }]
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: cache, namespace: shop }
        spec:
          replicas: 3
          serviceName: cache
          selector: { matchLabels: { app: cache } }
          template:
            metadata: { labels: { app: cache, part-of: shop } }
            #           ------ pod labels set here
            spec: { containers: [{ name: cache, image: "registry.example/cache:7.4" }] }
      files:
        budget.yaml: |
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: { name: shop, namespace: shop }
          spec:
            maxUnavailable: 1
            selector: { matchLabels: { part-of: shop } }
          # ^^^^^^^^ StatefulSet `cache` matches both budgets `cache` and `shop`, so evictions fail
  good:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: api } } }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: others }
      spec: { maxUnavailable: 1, selector: { matchExpressions: [{ key: app, operator: NotIn, values: [api] }] } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        replicas: 3
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
    - |
      # Different namespaces, and an empty selector, which matches nothing in this API version.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api, namespace: shop }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: api } } }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api, namespace: staging }
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: api } } }
      ---
      apiVersion: policy/v1beta1
      kind: PodDisruptionBudget
      metadata: { name: old, namespace: shop }
      spec: { maxUnavailable: 1, selector: {} }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, namespace: shop }
      spec:
        replicas: 3
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
    - text: |
        # A base and its overlay are not applied together.
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: { name: api, namespace: shop }
        spec: { maxUnavailable: 1, selector: { matchLabels: { app: api } } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api, namespace: shop }
        spec:
          replicas: 3
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
      files:
        base.yaml: |
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: { name: base-api }
          spec: { maxUnavailable: 1, selector: { matchLabels: { app: api } } }
