summary: Strict YAML parsers reject the document
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  `kubectl`, Helm and the API server use go-yaml, which is more lenient than YAML 1.2. It accepts unindented closing
  brackets, unindented continuation lines in quotes, and comments without a leading space. The manifest applies
  correctly.

  Editors, formatters and policy engines with a strict parser might reject it. Enable this rule if such tools read your
  manifests.

  `yaml-syntax-error` covers documents that go-yaml rejects.
links:
  - https://yaml.org/spec/1.2.2/
  - https://pkg.go.dev/sigs.k8s.io/yaml

help: indent values deeper than their key, and put a space before `#`

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2
            args: [
              --port=8080
            ]
      #     ^ this continuation line is not indented deeper than its key or `-`
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        greeting: "good
        morning"
      # ^^^^^^^^ this continuation line is not indented deeper than its key or `-`
        name: 'it
        is'
      # --- also here
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        color: "blue"# the default
        #            ^ the comment has no space before it
        quote: "it\'s"
        #         ^^ `\'` is not an escape sequence in YAML 1.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:1.4.2 # pinned
            args: [
              --port=8080
              ]
            command:
            - sh
            - -c
            - "echo one;
              echo two"
    - |
      # Indentation does not matter in JSON.
      {
      "apiVersion": "v1",
      "kind": "ConfigMap",
      "metadata": {
      "name": "web"
      }
      }
