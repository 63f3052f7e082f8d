summary: List item without its merge key is lost in a patch
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  A strategic merge patch finds the items of a list by a key, such as `name` for containers. If an item in the patch
  or in the base lacks that key, kustomize silently drops items. A Deployment can lose all its containers this way.

  Ports have two keys: the number and `protocol`. If only one side sets `protocol`, kustomize ignores the patch for
  that port.

  Set the same keys in the patch and in the base.
links:
  - https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/patches/

help: set the merge key in both the patch and the base

examples:
  bad:
    - text: |
        resources: [web.yaml]
        patches:
          - patch: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec: { template: { spec: { containers: [{ image: "web:2" }] } } }
              #                                          ^^^^^ list item has no `name`, so kustomize drops items of this list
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
              spec: { template: { spec: { containers: [{ name: web, ports: [{ containerPort: 80, name: http }] }] } } }
              #                                                               ^^^^^^^^^^^^^ list item has no `protocol`, so kustomize drops the patch for it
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
                containers: [{ name: web, image: "web:1.4", ports: [{ containerPort: 80, protocol: TCP }] }]
  good:
    - text: |
        resources: [web.yaml]
        patches:
          - patch: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec: { template: { spec: { containers: [{ name: web, image: "web:2" }] } } }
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
              spec: { template: { spec: { containers: [{ name: web, ports: [{ containerPort: 81, name: admin }] }] } } }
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
                containers: [{ name: web, image: "web:1.4", ports: [{ containerPort: 80, protocol: TCP }] }]
