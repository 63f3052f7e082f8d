summary: Value does not match the schema
severity: error
default: on
since: 0.1.0
class: value
docs: |
  Every field has a type: a port is an integer, an environment variable is a string, and memory is a quantity. If one
  value cannot be decoded, the API server rejects the whole object.

  The rule uses the Kubernetes API of the newest target version, or of the latest supported version. It checks custom
  resources against their CRD, including required fields and CEL rules. It skips CEL rules that need the previous object
  or cannot be evaluated.

  `object-invalid` covers the validation that follows decoding.

  Case `built-in-schema` is a warning, because it uses the built-in schema of an operator and your cluster might run
  another release. A CRD in the repository or in `--schema-location` takes precedence.
links:
  - https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation
peers:
  kube-linter: [schema-validation]
  datree: [HPA_MISSING_MAXREPLICAS_KEY]
  popeye: ['1404']
  monokle: [K8S001]

target: object
server: refuses
cases:
  built-in-schema: { severity: warning, server: refuses }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            imagePullPolicy: always
            #                ^^^^^^ `spec.containers[0].imagePullPolicy` must be one of `Always`, `IfNotPresent`, `Never`
            env: [{ name: DEBUG, value: true }]
            #                           ^^^^ `spec.containers[0].env[0].value` must be a string, not a boolean
            ports: [{ containerPort: "8080" }]
            #                        ^^^^^^ `spec.containers[0].ports[0].containerPort` must be an integer, not a string
            resources: { limits: { memory: 128MB } }
            #                              ^^^^^ `spec.containers[0].resources.limits.memory` must be a quantity such as `500m` or `1Gi`
    - |
      # A CRD applies to every checked object of its kind.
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
                  spec: { type: object, required: [sails], properties: { sails: { type: integer } } }
      ---
      apiVersion: shop.example/v1
      kind: Boat
      metadata: { name: gull }
      spec: {}
      #^^^ `spec` needs the field `sails`
    - |
      # Validation rules of the CRD, with their own messages.
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: ferries.shop.example }
      spec:
        group: shop.example
        scope: Namespaced
        names: { kind: Ferry, plural: ferries }
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    x-kubernetes-validations:
                      - { rule: self.cars <= self.places, messageExpression: "'room for ' + string(self.places) + ' cars'" }
                      - { rule: "self.days.all(day, day in ['mon', 'tue'])", fieldPath: .days, message: it sails on two days }
                      - { rule: self == oldSelf, message: it may not change }
                    properties:
                      cars: { type: integer }
                      places: { type: integer, default: 12 }
                      days: { type: array, items: { type: string } }
      ---
      apiVersion: shop.example/v1
      kind: Ferry
      metadata: { name: tern }
      spec: { cars: 30, days: [mon, sun] }
      #^^^ `spec` violates a CRD rule: room for 12 cars
      #                 ^^^^ `spec.days` violates a CRD rule: it sails on two days
    - |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: { name: web }
      spec: { secretName: web-tls }
      #^^^ warning: `spec` needs the field `issuerRef`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web, creationTimestamp: null, labels: { empty: } }
      spec:
        nodeName: ${NODE}
        containers:
          - name: web
            image: registry.example/web:1.4.2
            ports: [{ containerPort: 0x1F }]
            livenessProbe: { httpGet: { port: http } }
            resources: { limits: { cpu: 1, memory: 1e9 } }
    - |
      apiVersion: example.org/v1
      kind: Widget
      metadata: { name: web }
      spec: { replicas: many }
    - |
      # The operator's webhook sets defaults before validation.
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
                  spec: { type: object, required: [sails], properties: { sails: { type: integer } } }
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: { name: boats }
      webhooks:
        - name: defaults.shop.example
          rules: [{ apiGroups: [shop.example], apiVersions: [v1], operations: [CREATE], resources: [boats] }]
      ---
      apiVersion: shop.example/v1
      kind: Boat
      metadata: { name: gull }
      spec: {}
    - |
      # The server sets the default `kind: IPAddress` before validation.
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: buoys.shop.example }
      spec:
        group: shop.example
        scope: Namespaced
        names: { kind: Buoy, plural: buoys }
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    properties: { at: { type: string, default: sea }, depth: { type: integer } }
                    oneOf:
                      - { properties: { at: { enum: [sea] } } }
                      - { properties: { at: { not: { enum: [sea] } } } }
      ---
      apiVersion: shop.example/v1
      kind: Buoy
      metadata: { name: red }
      spec: { depth: 3 }
    - |
      # The server applies an empty default, then the defaults of its required fields.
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
                required: [spec]
                properties:
                  spec:
                    type: object
                    default: {}
                    required: [crew]
                    x-kubernetes-validations: [{ rule: self.crew.captain == 'nobody' }]
                    properties:
                      crew:
                        type: object
                        default: {}
                        required: [captain]
                        properties: { captain: { type: string, default: nobody } }
      ---
      apiVersion: shop.example/v1
      kind: Boat
      metadata: { name: gull }
      ---
      apiVersion: shop.example/v1
      kind: Boat
      metadata: { name: tern }
      spec: { crew: {} }
