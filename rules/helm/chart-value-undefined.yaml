summary: Template reads a value that is not defined
severity: warning
default: opt-in
since: 0.1.0
concern: function
docs: |
  An undefined value prints as an empty string. The field then has no value, and users of the chart cannot see from
  `values.yaml` that they should set it. Often the name in the template is misspelled.

  Add the key to `values.yaml`, or correct the template.

  The rule does not report a value that a template tests with `if`, `with`, `default`, `required` or `hasKey`. A key in a comment
  of `values.yaml` or in `values.schema.json` counts as defined. Globals and the values of subcharts are not checked.
links:
  - https://helm.sh/docs/chart_best_practices/values/
help: add the key to `values.yaml`

examples:
  bad:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          level: {{ .Values.loglevel }}
        #           ^^^^^^^^^^^^^^^^ `loglevel` is not defined in `values.yaml`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          logLevel: info
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          {{- with .Values.database }}
          user: {{ .user | quote }}
        #          ^^^^^ `database.user` is not defined in `values.yaml`
          {{- end }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          database: {host: db}
  good:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          level: {{ .Values.level | default "info" }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          level: {{ .Values.level }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          # level: debug
