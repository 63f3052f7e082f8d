summary: Object has a forbidden kind
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Use this rule to ban kinds, for example plain Secrets or the resources of an operator that you are retiring. It
  reports nothing until you set the `forbidden` parameter.

  Entries are `Kind`, `group/Kind` or `group/version/Kind`, and can contain globs. The core group is `core`.
links:
  - https://kubernetes.io/docs/reference/using-api/#api-groups
target: object
params: {forbidden: []}
help: use an allowed kind
examples:
  bad:
    - params: {forbidden: [core/Secret, "*.example.com/*"]}
      text: |
        apiVersion: v1
        kind: Secret
        #     ^^^^^^ Secret `login` (`v1`) has a forbidden kind
        metadata: {name: login}
        ---
        apiVersion: shop.example.com/v1
        kind: Cart
        #     ^^^^ Cart `cart` (`shop.example.com/v1`) has a forbidden kind
        metadata: {name: cart}
    - params: {forbidden: [batch/v1beta1/*, PodSecurityPolicy]}
      text: |
        apiVersion: v1
        kind: List
        items:
          - apiVersion: batch/v1beta1
            kind: CronJob
            #     ^^^^^^^ CronJob `report` (`batch/v1beta1`) has a forbidden kind
            metadata: {name: report}
          - apiVersion: batch/v1
            kind: CronJob
            metadata: {name: other}
  good:
    - |
      apiVersion: v1
      kind: Secret
      metadata: {name: login}
    - params: {forbidden: [apps/Secret, core/ConfigMap, v2/Pod]}
      text: |
        apiVersion: v1
        kind: Secret
        metadata: {name: login}
        ---
        apiVersion: example.com/v1
        kind: ConfigMap
        metadata: {name: other}
