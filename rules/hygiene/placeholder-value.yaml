summary: Value is an unfilled placeholder
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  The API server accepts placeholders such as `CHANGEME`, `REPLACE_ME` and `TODO` as real values.

  - `word`: the value is in the `words` parameter, ignoring case. Lowercase `todo` is accepted as an application name.
  - `template`: it contains Go template output for a missing value, such as `<no value>` or `%!s(<nil>)`.
  - `braces`: an image, name, namespace, host or path contains an unrendered `{{ … }}`.

  The rule skips fields that often hold templates on purpose: ConfigMap and Secret data, annotations, commands,
  arguments, custom resources and CRDs. It assumes that `${VAR}` and `<name>` are substituted later.
links:
  - https://helm.sh/docs/chart_template_guide/values_files/

target: object
help: set the real value, or render the template before applying it
params:
  words: [changeme, change-me, change_me, fixme, replaceme, replace-me, replace_me, todo, tbd, your_value, your-value, xxx]
cases:
  word: {}
  template: {}
  braces: {}
  chart-default: { severity: info }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        namespace: '{{ .Release.Namespace }}'
        #          ^^^^^^^^^^^^^^^^^^^^^^^^^^ `namespace` of Pod `web` is an unrendered template: `{{ .Release.Namespace }}`
      spec:
        serviceAccountName: <no value>
        #                   ^^^^^^^^^^ `serviceAccountName` of Pod `web` is an empty template value: `<no value>`
        containers:
          - name: web
            image: registry.example/web:%!s(<nil>)
            #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `image` of Pod `web` is an empty template value: `registry.example/web:%!s(<nil>)`
            env:
              - name: API_KEY
                value: ChangeMe
                #      ^^^^^^^^ `value` of Pod `web` is a placeholder: `ChangeMe`
    - |
      # Source: shop/templates/ingress.yaml
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: shop, labels: { team: CHANGEME } }
      #                                       ^^^^^^^^ `team` of Ingress `shop` is a placeholder: `CHANGEME`
      spec:
        ingressClassName: <no value>
        #                 ^^^^^^^^^^ `ingressClassName` of Ingress `shop` is an empty template value: `<no value>`
        tls:
          - hosts:
              - '{{ .Values.host }}'
              # ^^^^^^^^^^^^^^^^^^^^ `hosts` of Ingress `shop` is an unrendered template: `{{ .Values.host }}`
              - <no value>.example.com
              # ^^^^^^^^^^^^^^^^^^^^^^ `hosts` of Ingress `shop` is an empty template value: `<no value>.example.com`
            secretName: shop-tls
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        annotations: { example.com/note: TODO, vault.example.com/template: '{{ with secret "a" }}x{{ end }}' }
      spec:
        containers:
          - name: web
            image: registry.example/web:${TAG}
            args: ['--template={{ .Name }}', todo]
            env: [{ name: FORMAT, value: '{{ .Level }} <no-value>' }, { name: LIST, value: todo-list }]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: todo }
      data: { secret: changeme, template: '{{ .x }}' }
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: { name: rules }
      spec: { groups: [{ name: '{{ $labels.x }}', rules: [{ alert: A, expr: x, annotations: { summary: '<no value>' } }] }] }
    - |
      # Other documents in this file are templates, so this one counts as a template.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { containers: [{ name: web, image: '{{ .Image }}' }] }
      ---
      apiVersion: v1
      kind: ConfigMap
      {{ if .Settings }}
      metadata: { name: web }
      {{ end }}
    - |
      # A to-do list application.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: backend, namespace: todo, labels: { app.kubernetes.io/part-of: todo } }
      spec:
        selector: { matchLabels: { app: todo } }
        template:
          metadata: { labels: { app: todo } }
          spec:
            serviceAccountName: todo
            containers:
              - name: todo
                image: registry.example/todo:1.4.2
                env: [{ name: POSTGRES_DB, value: todo }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: backend, namespace: todo }
      spec: { selector: { app: todo }, ports: [{ port: 80 }] }
