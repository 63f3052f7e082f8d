summary: Entry of `images` matches no image
severity: warning
default: on
since: 0.1.0
concern: function
class: selector
docs: |
  Kustomize compares `name` with the whole name of each image, including its registry. If nothing matches, it builds
  without a message, and the old image is deployed.

  Use the name that the image has after the bases and earlier entries. Kustomize changes only `containers`,
  `initContainers` and image volumes; other fields need `configurations`.

  Components and builds with a remote base are not reported.
links:
  - https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/images/

help: correct the `name`, or remove the entry

examples:
  bad:
    - text: |
        resources: [web.yaml]
        images:
          - { name: docker.io/web, newTag: "2.0" }
          #         ^^^^^^^^^^^^^ `images` entry `docker.io/web` matches no image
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
        images:
          - { name: web, newName: registry.example/web }
          - { name: web, newTag: "2.0" }
          #         ^^^ `images` entry `web` matches no image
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
        images:
          - { name: web, newTag: "2.0" }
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
        resources: ["https://git.example/api.git"]
        images:
          - { name: api, newTag: "2.0" }
      path: kustomization.yaml
