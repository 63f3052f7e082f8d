summary: ConfigMap contains a password, token or key
severity: warning
default: on
since: 0.1.0
docs: |
  Most roles can read ConfigMaps, dashboards display them, and they are usually not encrypted at rest. Move the value or
  the whole file to a Secret.

  The rule checks keys, and `name = value` and `name: value` lines in embedded files, by the last words of the name. It
  skips paths, addresses, options, numbers, references, types (`password: string`), computed values and placeholders.
  List harmless names in `allowed-names`.

  Two opt-in cases have low confidence:

  - `to-come`: a key or PEM private key has a dummy value (`xxxxx`) that is meant to be replaced.
  - `any-value`: the name suggests a secret, regardless of the value.
links:
  - https://kubernetes.io/docs/concepts/configuration/secret/
  - https://kubernetes.io/docs/concepts/configuration/configmap/
peers:
  polaris: [sensitiveConfigmapContent]
  trivy: [KSV-0109]
  kubescape: [C-0012]

topic: plain-text-secret
target: object
kinds: [core/ConfigMap]
help: |
  move the value to a Secret:
  kind: Secret
  stringData:
    password: <the value>
params:
  allowed-names: []
cases:
  to-come: { severity: info, default: opt-in }
  any-value: { severity: info, default: opt-in }

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: shop }
      data:
        adminPassword: hunter2
        #              ^^^^^^^ `adminPassword` of ConfigMap `shop` contains a plain-text secret
        shop.properties: "db.user=shop\ndb.password=hunter2"
        #                                           ^^^^^^^ `db.password` of ConfigMap `shop` contains a plain-text secret
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: shop }
      data:
        config.yaml: |
          server: { port: 8080 }
          auth:
            jwt_secret: "a-long-word-2"
          #              ^^^^^^^^^^^^^ `jwt_secret` of ConfigMap `shop` contains a plain-text secret
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: shop }
      data:
        AWS_SECRET_ACCESS_KEY: xxxxx
        #                      ^^^^^ info: possible: `AWS_SECRET_ACCESS_KEY` of ConfigMap `shop` is a placeholder for a secret
        ssh: "-----BEGIN PRIVATE KEY-----\nxxxxxxxx\n-----END PRIVATE KEY-----"
        #    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: possible: `ssh` of ConfigMap `shop` is a placeholder for a secret
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: operator }
      data:
        adminPassword: password
        #              ^^^^^^^^ `adminPassword` of ConfigMap `operator` contains a plain-text secret
        infrastructure_roles_secret: postgresql-infrastructure-roles
        #                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info: possible: `infrastructure_roles_secret` of ConfigMap `operator` is named like a secret
  good:
    - |
      # The field whose lines Fluent Bit joins.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: fluent-bit }
      data:
        fluent-bit.yaml: |
          pipeline:
            filters:
              - name: multiline
                multiline.key_content: log
    - |
      # Where a system looks up its users.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: nsswitch }
      data:
        nsswitch.conf: |
          passwd: files
          group: compat
    - |
      # Code that passes on a value that it has read.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: rotation }
      data:
        rotate.py: |
          peer = {
              "private_key": wg_key,
          }
    - |
      # Names that refer to a secret's location, and values that are not secrets.
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: operator }
      data:
        secret_name_template: '{username}.{cluster}.credentials'
        pdb_master_label_selector: "true"
        password_rotation_interval: "90"
        enable_password_rotation: "false"
        caSecretNamespace: cert-manager
        tokenAnnotation: example.com/token
        token: ${TOKEN}
        config.yaml: |
          # password: hunter2
          password: ${DB_PASSWORD}
          tls_secret: web-tls
          token_file: /var/run/token
          password: string
          api_key: {{ .key }}
          usernameSecretKey: username
          displayNameSecretKey: displayName
          auth: { token: abc }
        app.py: |
          password = os.environ["PASSWORD"]
          token = response.token
          secret = secret
        query.sql: |
          password: VARCHAR(64)
