summary: Container has no image
severity: error
default: on
since: 0.1.0
class: value
docs: |
  The API server rejects a pod that has a container without an image. The usual cause is an empty template value.

  The rule skips images that are set by an OpenShift image trigger or by a custom resource's operator. Argo Rollouts, Knative and
  OpenKruise do not set any.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-names
peers:
  checkov: [CKV_K8S_14]
  kics: [583053b7-e632-46f0-b989-f81ff8045385]
  kube-score: [container-resources]
silences: [object-invalid]

target: container
server: refuses
help: |
  set a complete image reference:
  image: registry.example/app:1.4.2

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers:
              - name: api
                image: registry.example/api:1.4.2
              - name: cache
              # ^^^^ container `cache` has no image
                env: [{ name: A, value: b }]
              - name: nothing
                image: ""
                #      ^^ container `nothing` has no image
    - |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                initContainers:
                  - name: empty
                  # ^^^^ container `empty` has no image
                    image:
                containers: [{ name: report, image: registry.example/report:1.4.2 }]
    - path: kustomization.yaml
      text: |
        resources: [rollout.yaml]
        patches:
          - patch: |
              apiVersion: argoproj.io/v1alpha1
              kind: Rollout
              metadata: { name: api }
              spec: { template: { spec: { containers: [{ name: api, args: [--live] }] } } }
              #                                          ^^^^ container `api` has no image
      files:
        rollout.yaml: |
          apiVersion: argoproj.io/v1alpha1
          kind: Rollout
          metadata: { name: api }
          spec:
            selector: { matchLabels: { app: api } }
            template:
              metadata: { labels: { app: api } }
              spec: { containers: [{ name: api, image: "registry.example/api:1.4.2" }] }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - { name: api, image: nginx }
          - { name: later, image: '{{ .Values.image }}' }
          # That is `image-reference-invalid`.
          - { name: untagged, image: 'registry.example/api:' }
    - |
      # OpenShift fills the image in; an operator's resource has its own default.
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
        annotations: { image.openshift.io/triggers: '[]' }
      spec:
        selector: { matchLabels: { app: shop } }
        template:
          metadata: { labels: { app: shop } }
          spec:
            containers:
              - name: shop
                image: " "
      ---
      apiVersion: example.com/v1
      kind: Database
      metadata: { name: db }
      spec:
        podTemplate:
          spec:
            containers:
              - { name: db, image: 'registry.example/db:16.4' }
              - { name: exporter }
