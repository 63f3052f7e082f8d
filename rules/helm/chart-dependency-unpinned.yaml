summary: Chart dependency has no upper version bound
severity: warning
default: opt-in
since: 0.1.0
concern: function
docs: |
  `helm dependency update` fetches the newest matching version. With `*`, `>=1.0.0` or no version, the next build might
  include a new major version with different values and defaults.

  Use an exact version or a bounded range: `~1.2.0`, `^1.2.0`, `1.x.x`. Local dependencies (`file://`) are versioned
  with the chart and are not reported.
links:
  - https://helm.sh/docs/chart_best_practices/dependencies/
target: document
help: set an exact version or a bounded range such as `~1.2.0`
examples:
  bad:
    - |
      apiVersion: v2
      name: shop
      version: 1.4.2
      dependencies:
        - name: store
          version: "*"
          #        ^^^ dependency `store` has no upper version bound
          repository: https://charts.example
    - |
      apiVersion: v2
      name: shop
      version: 1.4.2
      dependencies:
        - name: store
        # ^^^^ dependency `store` has no upper version bound
          repository: oci://registry.example/charts
        - name: mail
          version: '>= 2.0.0'
          #        ^^^^^^^^^^ dependency `mail` has no upper version bound
          repository: "@house"
  good:
    - |
      apiVersion: v2
      name: shop
      version: 1.4.2
      dependencies:
        - { name: common, version: 2.x.x, repository: 'oci://registry.example/charts' }
        - { name: store, version: '>=1.2.0 <2.0.0', repository: 'https://charts.example' }
        - { name: mail, version: ~3.1, repository: 'https://charts.example' }
        - { name: lib, version: '*', repository: 'file://../lib' }
    - |
      # Not a chart.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: charts }
      dependencies: [{ name: store, version: '*', repository: 'https://charts.example' }]
