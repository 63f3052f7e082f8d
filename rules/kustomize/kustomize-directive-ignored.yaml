summary: Kustomize does not apply the patch directive
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Kustomize supports only `$patch: delete`, `$patch: merge`, and `$patch: replace` below the top level. It copies
  `$retainKeys`, `$setElementOrder` and `$deleteFromPrimitiveList` into the object as unknown fields. With `$patch:
  replace` at the top level, it ignores the whole patch.

  Set unwanted fields to `null`, put `$patch: replace` into the field to replace, or use a JSON patch.
links:
  - https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/patches/

silences: [field-unknown]
help: set unwanted fields to `null`, or use a JSON patch

examples:
  bad:
    - text: |
        resources: [web.yaml]
        patches:
          - patch: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec: { strategy: { $retainKeys: [type], type: Recreate } }
              #                   ^^^^^^^^^^^ kustomize does not support `$retainKeys` and copies it into the object
      path: kustomization.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers: [{ name: web, image: "web:1.4" }]
    - text: |
        resources: [web.yaml]
        patches:
          - patch: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              $patch: replace
              #       ^^^^^^^ `$patch: replace` at the top makes kustomize ignore the patch
              spec: { replicas: 2 }
      path: kustomization.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers: [{ name: web, image: "web:1.4" }]
  good:
    - text: |
        resources: [web.yaml]
        patches:
          - patch: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec: { strategy: { rollingUpdate: null, type: Recreate } }
      path: kustomization.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers: [{ name: web, image: "web:1.4" }]
    - text: |
        resources: [web.yaml]
        patches:
          - patch: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec: { strategy: { $patch: replace, type: Recreate } }
      path: kustomization.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers: [{ name: web, image: "web:1.4" }]
