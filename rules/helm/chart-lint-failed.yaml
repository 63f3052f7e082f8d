summary: Chart does not pass `helm lint`
severity: error
default: on
since: 0.1.0
concern: readiness
class: build
docs: |
  `helm lint` rejects the chart, although its templates render. Some of these mistakes also stop `helm install` and `helm package`.

  - `Chart.yaml` has an invalid `apiVersion`, `version`, `appVersion`, `icon`, source, maintainer or dependency.
  - A chart in `charts/` is not listed in `dependencies`.
  - A template has an unknown extension, or a file in `crds/` is not a CRD.
  - `output`: a template prints text after `---`, or `helm.sh/resource-policy` inside a `List`.

  The rule is for charts that you maintain. It skips archives, downloads and dependencies from a repository.
  If you have copied a chart, list its directory under `purposes` as `vendored`.
links:
  - https://helm.sh/docs/helm/helm_lint/
  - https://helm.sh/docs/topics/charts/#the-chartyaml-file
help: correct the marked field or file
cases:
  output: {}
examples:
  bad:
    - path: Chart.yaml
      text: |
        apiVersion: v2
        name: shop
        version: devel
        #        ^^^^^ chart version `devel` is not a semantic version
        appVersion: 1.10
        #           ^^^^ `appVersion` must be a string
        icon: logo.png
        #     ^^^^^^^^ `logo.png` is not a URL with a scheme
        maintainers:
          - { name: Shop team, email: shop.example }
          #                           ^^^^^^^^^^^^ `shop.example` is not an email address
      files:
        values.yaml: ""
    - path: crds/settings.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        #     ^^^^^^^^^ `settings.yaml` in `crds/` has a document that is not a CRD
        metadata: { name: settings }
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
    - path: templates/all.yaml
      text: |
        apiVersion: v1
        kind: List
        items:
          - apiVersion: v1
            kind: ConfigMap
            metadata:
              name: settings
              annotations:
                helm.sh/resource-policy: keep
              # ^^^^^^^^^^^^^^^^^^^^^^^ Helm ignores `helm.sh/resource-policy` on an item of a `List`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: shop, version: 1.0.0}
  good:
    - path: Chart.yaml
      text: |
        apiVersion: v2
        name: shop
        version: v1.4.2-rc.1+build.5
        appVersion: "1.10"
        icon: https://shop.example/logo.png
        maintainers:
          - { name: Shop team, email: team@shop.example, url: shop.example }
      files:
        values.yaml: ""
    - path: Chart.yaml
      text: |
        # A placeholder that is set during packaging.
        apiVersion: v2
        name: shop
        version: ${VERSION}
      files:
        values.yaml: ""
