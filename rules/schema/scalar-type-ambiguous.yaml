summary: Unquoted value has an unintended type
severity: error
default: on
since: 0.1.0
class: value
docs: |
  YAML reads unquoted `true`, `no` and `on` as booleans, and `8080` and `1.10` as numbers. Environment variables,
  arguments, labels, annotations and ConfigMap entries must be strings, so the API server rejects the object. Put such
  values in quotes.

  Case `file-mode` reports decimal file modes. `defaultMode: 400` means 0620, and `ssh` and databases reject keys with
  that mode. Write `0400` in YAML or `256` in JSON. The API server rejects modes above 0777. Other suspicious modes are
  a warning.

  Case `built-in-schema` is a warning, because it uses the built-in schema of an operator and your cluster might run
  another release. A CRD in the repository or in `--schema-location` takes precedence.
links:
  - https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-object
  - https://kubernetes.io/docs/concepts/configuration/secret/#secret-files-permissions

target: object
server: refuses
silences: [schema-violated, object-invalid]
cases:
  built-in-schema: { severity: warning, server: refuses }
  file-mode: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data:
        port: 8080
        #     ^^^^ `data.port` must be a string, but `8080` is an integer
        debug: no
        #      ^^ `data.debug` must be a string, but `no` is a boolean
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web, annotations: { prometheus.io/scrape: true } }
      #                                                           ^^^^ `metadata.annotations.prometheus.io/scrape` must be a string, but `true` is a boolean
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            args: [--verbose, 1.10]
            #                 ^^^^ `spec.containers[0].args[1]` must be a string, but `1.10` is a number with a fraction
        volumes:
          - name: key
            secret: { secretName: key, defaultMode: 400 }
            #                                       ^^^ warning: `spec.volumes[0].secret.defaultMode` is decimal: 400 means 0620
          - name: scripts
            configMap:
              name: scripts
              items: [{ key: run, path: run, mode: 755 }]
              #                                    ^^^ `spec.volumes[1].configMap.items[0].mode` is decimal: 755 means 01363
    - |
      # The type comes from the CRD.
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: boats.shop.example }
      spec:
        group: shop.example
        scope: Namespaced
        names: { kind: Boat, plural: boats }
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec: { type: object, properties: { version: { type: string } } }
      ---
      apiVersion: shop.example/v1
      kind: Boat
      metadata: { name: gull }
      spec: { version: 1.20 }
      #                ^^^^ `spec.version` must be a string, but `1.20` is a number with a fraction
    - |
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: { name: web }
      spec:
        interval: 1h
        url: oci://registry.example/web
        ref: { tag: 1.10 }
        #           ^^^^ warning: `spec.ref.tag` must be a string, but `1.10` is a number with a fraction
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: web }
      data: { port: "8080", debug: "no", time: 12:30, version: 1.4.2, empty: }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            ports: [{ containerPort: 8080 }]
            livenessProbe: { httpGet: { port: 8080 } }
        volumes:
          - { name: a, secret: { secretName: a, defaultMode: 0400 } }
          - { name: b, secret: { secretName: b, defaultMode: 420 } }
          - { name: c, secret: { secretName: c, defaultMode: 256 } }
          - { name: d, secret: { secretName: d, defaultMode: 0o440 } }
          - { name: e, configMap: { name: e, items: [{ key: e, path: e, mode: 511 }] } }
