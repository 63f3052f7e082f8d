summary: Chart template renders, but not as intended
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Helm accepts these templates without a message, and the application then gets a wrong setting.

  - `default-true`: `default` replaces every empty value, and `false` is empty. Users cannot turn the switch off.
  - `braces-missing`: a path such as `.Values.name` is outside `{{ }}`, so the field gets the path itself.
  - `file-missing`: `.Files.Get` returns an empty string for a file that is missing, in `templates/` or in `.helmignore`.
  - `go-text`: a mapping is printed without `toYaml` or `toJson`.
  - `exponent`: Helm reads all numbers as floats, and prints those from one million on with an exponent. This matters only in a string.

  The first three are found in every branch of the charts that you maintain. The others are found in the output, also with the values of a release.
links:
  - https://helm.sh/docs/chart_template_guide/function_list/#default
  - https://helm.sh/docs/chart_template_guide/accessing_files/
  - https://github.com/helm/helm/issues/1707
cases:
  default-true:
    help: remove `default`, and set the value to `true` in `values.yaml`
  braces-missing:
    help: put the path between `{{` and `}}`
  file-missing:
    help: correct the path, or add the file to the chart
  go-text:
    help: print one of its fields, or use `toYaml` or `toJson`
  exponent:
    help: quote the number in the values, or print it with `int64`

examples:
  bad:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          a: {{ .Values.a | default true | quote }}
        #                   ^^^^^^^^^^^^ switch cannot be turned off, because `default` turns it on again
          b: {{ default "true" .Values.b | quote }}
        #       ^^^^^^^^^^^^^^^^^^^^^^^^ switch cannot be turned off, because `default` turns it on again
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          b: true
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          {{- if .Values.secret }}
          secret: .Values.secret
        #         ^^^^^^^^^^^^^^ `{{` and `}}` are missing, so the path is printed as text
          script: {{ .Files.Get "run.sh" | quote }}
        #            ^^^^^^^^^^^^^^^^^^^ the chart has no file `run.sh`, so the result is empty
          {{- end }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          region: "{{ .Values.settings.region }}"
        #             ^^^^^^^^^^^^^^^^^^^^^^^ a mapping is printed as Go text, such as `map[key:value]`
          bytes: {{ .Values.bytes | quote }}
        #           ^^^^^^^^^^^^^^^^^^^^^ a large number is printed with an exponent, such as `1e+06`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          bytes: 10485760
          #      -------- value set here
          settings:
            region: {name: north}
          # ------ value set here
  good:
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          a: {{ .Values.a | quote | default "true" }}
          b: {{ .Values.b | default "true" | quote }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          {a: false, b: "false"}
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          # from: .Values.name
          help: Set .Values.name first
          nested: '{{ "{{" }} .Values.name }}'
          script: {{ .Files.Get "run.sh" | quote }}
          extra: {{ .Files.Get "extra.sh" | default "true" | quote }}
          {{- if .Files.Glob "own.sh" }}
          own: {{ .Files.Get "own.sh" | quote }}
          {{- end }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        run.sh: |
          date
    - path: templates/web.yaml
      text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: web}
        data:
          bytes: {{ .Values.bytes | int64 | quote }}
          sum: {{ .Values.region | toString | sha256sum }}
          written: "{{ .Values.text }} {{ .Values.float }}"
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          activeDeadlineSeconds: {{ .Values.bytes }} # {{ .Values.region }}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        values.yaml: |
          {region: {name: north}, bytes: 10485760, text: "1e+06", float: 1e6}
