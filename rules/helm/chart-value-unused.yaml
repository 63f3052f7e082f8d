summary: Chart value has no effect
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Helm accepts any key in a values file. If no template reads the key, the setting silently does nothing and the default stays in
  effect. This happens after a typo, after wrong indentation, and when a new version of the chart renames a key.

  Rename or remove the key. If it is your chart, the mistake can also be in the template. It might read the
  same name at another level, where the values do not define it.

  The rule follows every branch of every template, including those that the current values disable. It does not report keys below
  a value that is passed on whole, as with `toYaml`.
  It also skips keys that hold a YAML anchor, and the values of a missing dependency.

  `unsupported` is a key in the release of a downloaded chart, or below a dependency from a repository.
  `dropped` needs `--since` or `--diff-base`. It reports a key that a downloaded chart no longer reads after an upgrade.
links:
  - https://github.com/helm/helm/issues/6422
cases:
  misspelled:
    help: use the same key in the values and in the template
  dotted:
    help: nest the keys, with one level for each part
  unread:
    severity: info
    help: remove the key, or read it in a template
  unsupported:
    help: remove the key, or find the right one in the chart's `values.yaml`
  dropped:
    help: look for its replacement in the chart's release notes

examples:
  bad:
    - path: values.yaml
      text: |
        image:
          tga: v2
        # ^^^ `image.tga` has no effect; did you mean `image.tag`?
          mirror: registry.example
        # ^^^^^^ info: no template of chart `web` reads `image.mirror`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        templates/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            tag: {{ .Values.image.tag | default "v1" }}
    - path: ci/debug-values.yaml
      text: |
        server:
          level: debug
        # ^^^^^ `server.level` has no effect; did you mean `server.log.level`?
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        templates/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            level: {{ .Values.server.log.level }}
        values.yaml: |
          server: {log: {level: info}}
    - path: values.yaml
      text: |
        server:
          name: web
          zone: north
        # ^^^^ `server.zone` has no effect; did you mean `zone`?
        cache:
          size: 1
          region: north
        # ^^^^^^ info: no template of chart `web` reads `cache.region`
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        templates/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: "{{ .Values.server.name }}"}
          data:
            zone: "{{ .Values.zone }}"
          #           ------------ read here, but not defined
            cache: "{{ .Values.cache.size }} {{ .Values.server.region }}"
    - path: ci/debug-values.yaml
      text: |
        image:
          pull.policy: Always
        # ^^^^^^^^^^^ `image.pull.policy` has no effect, because a key with dots is not a path
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        templates/web.yaml: |
          # {{ .Values.image.pull.policy }}
        values.yaml: |
          image: {pull: {policy: Never}}
    - path: values.yaml
      text: |
        cache:
          size: 2
          backups: true
        # ^^^^^^^ no template of chart `cache` reads `cache.backups`
      files:
        Chart.yaml: |
          apiVersion: v2
          name: web
          version: 1.0.0
          dependencies: [{name: cache, version: 1.0.0, repository: "https://charts.example"}]
        charts/cache/Chart.yaml: |
          {apiVersion: v2, name: cache, version: 1.0.0}
        charts/cache/templates/cache.yaml: |
          # {{ .Values.size }}
  good:
    - path: values.yaml
      text: |
        debug: false
        settings: {level: trace}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        templates/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            {{- if .Values.debug }}
            {{- toYaml .Values.settings | nindent 2 }}
            {{- end }}
    - path: values.yaml
      text: |
        version: &version v2
        image: {tag: *version}
      files:
        Chart.yaml: |
          {apiVersion: v2, name: web, version: 1.0.0}
        templates/web.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: web}
          data:
            tag: {{ .Values.image.tag | default "v1" }}
