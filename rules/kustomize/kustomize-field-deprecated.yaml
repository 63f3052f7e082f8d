summary: Kustomization uses a deprecated field
severity: info
default: on
since: 0.1.0
concern: function
docs: |
  Kustomize 5 prints a warning for `bases`, `commonLabels`, `imageTags`, `patchesJson6902`, `patchesStrategicMerge`
  and `vars`. They still work in `v1beta1`, but a later API version will not have them.

  Run `seaworthy check --fix --show info` or `kustomize edit fix`. If you replace `commonLabels` by hand, set
  `includeSelectors: true`: selectors cannot change.
links:
  - https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/

help: run `kustomize edit fix`

examples:
  bad:
    - text: |
        { resources: [], commonLabels: { team: shop } }
        #                ^^^^^^^^^^^^ kustomization field `commonLabels` is deprecated
      path: kustomization.yaml
    - text: |
        { bases: [web.yaml] }
        # ^^^^^ kustomization field `bases` is deprecated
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
        labels:
          - { pairs: { team: shop }, includeSelectors: true }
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
