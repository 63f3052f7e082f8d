summary: Template of an ExternalSecret cannot run
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  The External Secrets Operator runs each value of `template` as a Go template. If one fails, the operator does not write the Secret,
  and the pods that need it do not start.

  - `syntax`: the template cannot be parsed. The usual cause is a key with a hyphen, which needs `index . "api-key"`.
  - `function` (warning): neither Sprig nor the operator has the function. A later release of the operator might add it.
  - `key` (warning): the template prints a key that `data` does not fetch. With `dataFrom`, the keys are unknown.
links:
  - https://external-secrets.io/latest/guides/templating/

target: object
kinds: [external-secrets.io/ExternalSecret, external-secrets.io/ClusterExternalSecret, external-secrets.io/PushSecret]
cases:
  syntax: { help: correct the syntax of the Go template }
  function: { severity: warning }
  key: { severity: warning, help: add an item with this `secretKey` to `data` }

examples:
  bad:
    - |
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: { name: shop }
      spec:
        dataFrom: [{ extract: { key: shop } }]
        target:
          template:
            data:
              key: "{{ .api-key }}"
              #        ^^^^^^^^ template `key` is invalid: bad character U+002D '-'
              mode: "{{ if .debug }}verbose"
              #         ^^ template `mode` is invalid: unexpected EOF
              user: "{{ username }}"
              #         ^^^^^^^^ warning: template `user` calls the unknown function `username`
    - |
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: { name: shop }
      spec:
        data: [{ secretKey: password, remoteRef: { key: shop } }]
        target:
          template:
            data:
              address: |
                postgres://shop:{{ .pasword | urlquery }}@db
                #                   ^^^^^^^ warning: template `address` reads `pasword`, which `data` does not fetch
  good:
    - |
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: { name: shop }
      spec:
        dataFrom: [{ extract: { key: shop } }]
        target:
          template:
            data:
              key: '{{ index . "api-key" }}'
              tls.key: "{{ .bundle | b64dec | pkcs12key }}"
              token: "{{ .${APP}_TOKEN }}"
    - |
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: { name: shop }
      spec:
        data: [{ secretKey: login, remoteRef: { key: shop } }]
        target:
          template:
            data:
              user: "{{ with fromJson .login }}{{ .user }}{{ end }}"
              all: "{{ . | toJson }}"
