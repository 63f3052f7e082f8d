summary: "`Chart.yaml` is invalid or outdated"
severity: warning
default: on
since: 0.1.0
concern: function
class: value
docs: |
  `Chart.yaml` needs a name and a semantic version, and its type must be `application` or `library`. Otherwise
  `helm install` and `helm package` reject the chart.

  - `number`: an unquoted `appVersion: 1.10` is the number 1.1. That value ends up in labels and often in the image tag.
  - `api-version-v1` (info): `apiVersion: v1` is the Helm 2 format. Later Helm versions still read it.
links:
  - https://helm.sh/docs/topics/charts/#the-chartyaml-file
target: document
help: correct the field, and put versions in quotes
cases:
  number: { severity: info }
  api-version-v1: { severity: info, help: "set `apiVersion: v2` and move `requirements.yaml` into `dependencies`" }
examples:
  bad:
    - |
      apiVersion: v2
      name: shop
      version: devel
      #        ^^^^^ chart version `devel` is not a semantic version
      type: app
      #     ^^^ chart type `app` is invalid
      appVersion: 1.10
      #           ^^^^ info: Helm reads the unquoted version `1.10` as `1.1`
    - |
      apiVersion: v1
      #           ^^ info: chart uses the Helm 2 format `apiVersion: v1`
      name: shop
      #^^^ chart is missing the required field `version`
      description: A shop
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
