summary: "`Chart.yaml` is misread or outdated"
severity: info
default: on
since: 0.1.0
concern: function
class: value
docs: |
  Helm installs the chart, but `Chart.yaml` needs attention. `chart-lint-failed` reports the fields that Helm rejects.

  - `number`: an unquoted `appVersion: 1.10` is the number 1.1. That value ends up in labels and often in the image tag.
  - `api-version-v1`: `apiVersion: v1` is the Helm 2 format. Later Helm versions still read it.
links:
  - https://helm.sh/docs/topics/charts/#the-chartyaml-file
target: document
help: put versions in quotes
cases:
  number: {}
  api-version-v1: { help: "set `apiVersion: v2` and move `requirements.yaml` into `dependencies`" }
examples:
  bad:
    - |
      apiVersion: v2
      name: shop
      version: 1.4.2
      appVersion: 1.10
      #           ^^^^ Helm reads the unquoted version `1.10` as `1.1`
    - |
      apiVersion: v1
      #           ^^ chart uses the Helm 2 format `apiVersion: v1`
      name: shop
      version: 1.4.2
  good:
    - |
      apiVersion: v2
      name: shop
      type: library
      version: v1.4.2-rc.1+build.5
      appVersion: "1.10"
    - |
      # Numbers that keep their spelling, and a placeholder that is set during packaging.
      apiVersion: v2
      name: shop
      version: ${VERSION}
      appVersion: 2.5
    - |
      apiVersion: v1
      kind: List
      items: []
