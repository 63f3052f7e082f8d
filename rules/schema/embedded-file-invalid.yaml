summary: YAML or JSON inside a string is invalid
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  The API server accepts any text in a string. The program that reads it fails later, often at its next restart.

  - `values`: Helm cannot read the values of a release. The rule checks `helm.values` of Argo CD, `valuesContent` of k3s, and the keys
    that `valuesFrom` of Flux refers to.
  - `file` (warning): a key ends in `.yaml`, `.yml` or `.json`, but its text is invalid. The rule checks ConfigMaps, `stringData`
    and the values of releases. It also knows the YAML keys of `argocd-cm` and `aws-auth`.
  - `duplicate-key` (warning): a YAML text has a key twice. Some programs refuse it, and others ignore the first value. In values, a
    key that repeats the same value is not reported.

  Templates, JSON with comments, and errors beside a placeholder such as `${HOST}` are skipped.
links:
  - https://argo-cd.readthedocs.io/en/stable/user-guide/helm/#values
  - https://fluxcd.io/flux/components/helm/helmreleases/#values-references

needs: [core/ConfigMap, core/Secret, argoproj.io/*, helm.cattle.io/*, helm.toolkit.fluxcd.io/*]
help: correct the syntax inside the string
cases:
  values: {}
  file: { severity: warning }
  duplicate-key: { severity: warning, help: remove one of the two keys }

examples:
  bad:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: { name: shop }
      spec:
        sources:
          - chart: shop
            helm:
              values: |-
                image:
                  tag: 1.4.2
                - name: web
              # ^^^^^^^^^^^ `values` is not valid YAML: did not find expected key
          - chart: queue
            helm:
              values: |
                server:
                  replicas: 2
                # ----------- first defined here
                  replicas: 3
                # ^^^^^^^^^^^ warning: `values` has the key `replicas` twice
          - chart: cache
            helm:
              values: |
                replicas=2
              # ^^^^^^^^^^ `values` must contain a YAML mapping
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        valuesFrom: [{ kind: ConfigMap, name: shop, valuesKey: live }]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: shop }
      data:
        live: |
          tag: *version
          #    ^^^^^^^^ `live` is not valid YAML: unknown anchor 'version' referenced
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: shop }
      data:
        menu.json: |
          {
            "title": "{{pod}}",
            "rows": 2,
            "wide": true
            "dark": false
          # ^^^^^^^^^^^^^ warning: `menu.json` is not valid JSON: invalid character '"' after object key:value pair
          }
        shop.yml: |
          server:
            port: 80
          # -------- first defined here
            port: 8080
          # ^^^^^^^^^^ warning: `shop.yml` has the key `port` twice
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          files:
            shop.yaml: |
              port: 80
              tag: *version
              #    ^^^^^^^^ warning: `shop.yaml` is not valid YAML: unknown anchor 'version' referenced
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: shop }
      data:
        notes.txt: "a: b: c"
        empty.json: ""
        several.yaml: |
          on: 1
          true: 2
          ---
          password: !secret shop
        go.yaml: |
          hosts:
          {{- range .Hosts }}
            - {{ . }}
          {{- end }}
        shell.yaml: |
          hosts: [${HOST}]
        shell.json: '{"port": $PORT}'
        go.json: '{{ .credentials }}'
        comments.json: |
          {
            // The default is 80.
            "port": 8080,
          }
    - |
      # A single value is not parsed.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        valuesFrom: [{ kind: ConfigMap, name: shop, valuesKey: motto, targetPath: motto }]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: shop }
      data: { motto: "fresh: every: day" }
      ---
      apiVersion: helm.cattle.io/v1
      kind: HelmChartConfig
      metadata: { name: shop }
      spec:
        valuesContent: |
          replicas: 2
          replicas: 2
