summary: Helm chart cannot be rendered
severity: error
default: on
since: 0.1.0
concern: function
class: build
docs: |
  Helm stops at the first template that fails, and then installs nothing. The cause can be a syntax error, a value of the wrong
  type, output that is not YAML, or values that the chart rejects.

  Fix the marked template or value. `seaworthy render CHART` prints the output, or Helm's own message.

  Three mistakes are found in every branch of the charts that you maintain. They are an undefined template, a wrong number of
  arguments, and `.Values` inside `range` or `with`.

  A chart can demand values with `required`, `fail` or `values.schema.json`. With the chart's own defaults this is not reported,
  and `--show coverage` says that the chart needs values. With the values of a release or with `--values`, it is an error.
  A default that is set and violates the schema is always an error.
links:
  - https://helm.sh/docs/chart_template_guide/debugging/
help: correct the marked template or value

examples:
  bad:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          tag: {{ .Values.image.tag }}
        #         ^^^^^^^^^^^^^^^^^ `.Values.image` is not set, so it has no field `tag`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          name: {{ .Release.Name | qoute }}
        #                          ^^^^^ unknown function `qoute`; did you mean `quote`?
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          {{- range .Values.hosts }}
          {{ . }}: {{ .Release.Name }}
        #             ^^^^^^^^^^^^^ `.Release` does not exist here, because `.` is not the root context
          a: {{ include "shop.name" $ }}
        #       ^^^^^^^^^^^^^^^^^^^^^ template `shop.name` is not defined
          b: {{ tpl . }}
        #       ^^^ wrong number of args for tpl: want 2 got 1
          {{- end }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
  good:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          host: {{ required "set host" .Values.host }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          tag: {{ .Values.image.tag }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          image: {tag: v1}
