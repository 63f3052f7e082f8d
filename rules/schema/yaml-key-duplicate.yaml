summary: Mapping has a duplicate key
severity: error
default: on
since: 0.1.0
concern: syntax
docs: |
  YAML keys must be unique. `kubectl` and Helm silently use the last value, so a second `env` replaces the first.
  kustomize and Flux reject the file.

  Merge the two values, or remove one. If they are equal, nothing is lost and the document gets one warning (case
  `same-value`).

  Overriding a key from a merge (`<<: *defaults`) is valid and is not reported.

  If `kind` and `metadata` both repeat, the `---` between two objects is missing (`separator`).
links:
  - https://yaml.org/spec/1.2.2/#3213-node-comparison
peers:
  monokle: [YML010]

target: document
help: merge the two values under one key
cases:
  separator: { help: "add a line with `---` above it" }
  other-value: {}
  same-value: { severity: warning }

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
            env:
          # --- this value is ignored
              - { name: LEVEL, value: debug }
            ports: [{ containerPort: 8080 }]
            env:
          # ^^^ duplicate key `env` overrides its first value
              - { name: COLOR, value: blue }
    - |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        labels:
          app: web
        # --- first defined here
          tier: front
          "app": "web"
        # ^^^^^ warning: duplicate key `app` and 1 other repeat the same values
          tier: front
        # ---- also duplicated
      spec:
        ports: [{ port: 80 }]
    - |
      # Documents that are not Kubernetes objects are also checked.
      image: { tag: 1.4.2, pullPolicy: Always,
      #        --- this value is ignored
        tag: 1.4.3 }
      # ^^^ duplicate key `tag` overrides its first value
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        a.conf: one
        A.conf: two
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web2 }
      data: { a.conf: one }
    - |
      # Overriding a merged key is valid.
      defaults: &defaults
        cpu: 100m
        memory: 128Mi
      web:
        <<: *defaults
        memory: 256Mi
