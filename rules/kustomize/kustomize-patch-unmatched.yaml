summary: Patch matches no object
severity: warning
default: on
since: 0.1.0
concern: function
class: selector
docs: |
  If the `target` of a patch selects nothing, kustomize builds without the patch and without a message. This often
  happens after an object is renamed or gets a new API version.

  Correct the target, or remove the patch.

  Not reported: patches of a component, builds with a remote base, and targets without an exact name, which can be a
  policy for future objects.
links:
  - https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/patches/

help: correct the `target`, or remove the patch

examples:
  bad:
    - text: |
        resources: [web.yaml]
        patches:
          - target: { kind: Deployment, name: webb }
          #                                   ^^^^ patch for Deployment `webb` matches no object
            patch: |
              - { op: add, path: /spec/replicas, value: 3 }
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
          - target: { version: v1beta2, kind: Deployment }
          #                                   ^^^^^^^^^^ patch for Deployment matches no object
            patch: |
              - { op: add, path: /spec/replicas, value: 3 }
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
          - target: { kind: Deployment, name: web }
            patch: |
              - { op: add, path: /spec/replicas, value: 3 }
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
          - target: { kind: StatefulSet }
            patch: |
              - { op: add, path: /spec/replicas, value: 3 }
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
