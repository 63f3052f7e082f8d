summary: Template generates a new value on every upgrade
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Functions such as `randAlphaNum`, `genCA` and `now` return a new value each time the chart is rendered. An upgrade then
  replaces a generated password, while the database still expects the old one.

  Set the value in a values file, or use an existing Secret. Hooks are not reported.

  - `secret`: a generated password changes, or any generated part of a Secret that Argo CD deploys.
  - `lookup-guarded`: the template keeps the existing value with `lookup`. This works with Helm and Flux, but not with Argo CD.
  - `drift`: a certificate, date or annotation changes. This can be intended, but every upgrade shows a difference.
links:
  - https://argo-cd.readthedocs.io/en/stable/user-guide/helm/#random-data
help: set the value explicitly, or use an existing Secret
cases:
  secret: {}
  lookup-guarded:
    severity: info
  drift:
    severity: info

examples:
  bad:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: Secret
        metadata: {name: web}
        data:
          password: {{ randAlphaNum 16 | b64enc }}
        #              ^^^^^^^^^^^^^^^ `randAlphaNum` changes a Secret on every upgrade
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: Secret
        metadata: {name: web}
        data:
          {{- $old := (lookup "v1" "Secret" .Release.Namespace "web").data }}
          password: {{ $old.password | default (uuidv4 | b64enc) }}
        #                                       ^^^^^^ info: `uuidv4` changes a Secret whenever `lookup` has no cluster, as in Argo CD
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          deployed: {{ now | quote }}
        #              ^^^ info: `now` changes a ConfigMap on every upgrade
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
  good:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: Secret
        metadata: {name: web}
        data:
          password: {{ .Values.password | default (randAlphaNum 16) | b64enc }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          password: from-the-vault
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: Secret
        metadata: {name: web, annotations: {helm.sh/hook: pre-install}}
        data:
          password: {{ randAlphaNum 16 | b64enc }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
