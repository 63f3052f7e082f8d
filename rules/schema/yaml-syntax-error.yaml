summary: Document is not valid YAML
severity: error
default: on
since: 0.1.0
concern: syntax
docs: |
  `kubectl`, Helm and GitOps controllers cannot read this document. The message uses their wording, so you can match it
  with their logs. It points to the first invalid character, or to the unclosed quote or bracket. Other documents in the
  file are still checked.

  Common causes are tabs, wrong indentation and merge conflict markers. Values that contain `: ` or start with `*`, `&`
  or `@` need quotes.

  - `unreadable`: the file is not text.
  - `template` (info): the document is a template (`{{ if … }}`, `{% for … %}`) and could not be checked. Render it
    first.
  - `template-applied` (warning): the template is next to plain manifests, so applying the directory includes it.

  A template that a kustomization or GitOps controller applies unrendered is an error.
links:
  - https://yaml.org/spec/1.2.2/
  - https://helm.sh/docs/chart_template_guide/yaml_techniques/
peers:
  monokle: [YML001, YML002, YML003, YML004, YML005, YML006, YML007, YML008, YML009, YML011, YML012, YML013, YML014, YML015, YML016, YML017, YML018, YML019, YML020, YML021]

server: refuses
cases:
  unreadable: {}
  template:
    severity: info
    help: quote the value, or render the template and check the output
  template-applied:
    severity: warning
    help: quote the value, or move the template out of this directory

examples:
  bad:
    - |
      # This is invalid for any value of the variable.
      hosts: [web.example, "${DOMAIN}]
      #                    ^^^^^^^^^^^ found unexpected end of stream
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        url: http: //web
        #        ^ mapping values are not allowed in this context
        port: "80"
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        ports: [{ port: 80 }
        #      ^ did not find expected ',' or ']'
        selector: { app: web }
    - |
      # The other document is still checked, and is valid.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: one }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: two }
       labels: { app: web }
       #^^^^^^ did not find expected key
    # A playbook or generator renders this template.
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        {% if external %}
      #  ^ info: template is not valid YAML until it is rendered
        type: LoadBalancer
        {% endif %}
    - |
      apiVersion: v1
      kind: Service
      metadata: { labels: {} }
      spec:
        clusterIP: @ADDRESS@
      #            ^^^^^^^^^ info: template is not valid YAML until it is rendered
    - |
      <#if external>
      apiVersion: v1
      #         ^ info: template is not valid YAML until it is rendered
      kind: Service
      </#if>
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      ---
      {{ toYaml .Values.service }}
      #^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: unrendered template is in a directory with plain manifests
    # Truncated JSON is always reported.
    - |
      { "a": [{}
      #      - opened here
        "b": 3 }
      # ^^^^ did not find expected ',' or ']'
  good:
    # Settings of an editor.
    - |
      {
        // as the team agreed
        "editor.tabSize": 2,
      }
    - path: settings.json
      text: |
        {
          "[yaml]": {
            "editor.formatOnSave": false,
          },
        }
    - |
      { "files.associations": { "*.tpl": "helm", }, "editor.rulers": [100] "editor.tabSize": 2 }
    # A template of a proxy's configuration.
    - |
      { "log": {
      {{- if .json }}
        "format": "json"
      {{- end }}
      } }
    # Values of a chart that Flux fills in before Helm reads them.
    - |
      additionalScrapeConfigs:
        - job_name: vault
          static_configs: [{ targets: [vault.${DOMAIN}:8200] }]
    # The configuration of a site's generator.
    - |
      markdown_extensions:
        - emoji: { generator: !!python/name:materialx.emoji.to_svg }
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        url: 'http: //web'
        script: |
          a: b: c
    - |
      # Only a comment.
      ---
      # An empty document is valid.
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      ...
