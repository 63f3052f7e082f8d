summary: Image has a mutable tag or no tag
severity: warning
default: on
since: 0.1.0
docs: |
  Tags such as `latest`, `main` and `stable` point to different images over time, and no tag means `latest`. Replicas
  can run different code, you cannot tell what ran before an incident, and a rollback changes nothing. Nodes keep their
  cached image unless the tag is `latest` or the pull policy is `Always`.

  Pin the version, ideally with a digest (`app:1.4.2@sha256:…`). The `floating-tags` parameter lists the mutable tags.

  - Digests, variables (`${TAG}`), `helm test` images and OpenShift's own image streams are not reported.
  - Local images such as `controller:latest`, which kustomize or Skaffold usually replaces, have severity `info`. So do
    run-once Jobs and pods that always pull.
  - `major-only` (opt-in) reports bare major versions such as `redis:8`. `v3` counts only for official Docker Hub
    images, because elsewhere it is usually a build number.
  - `chart-default` (info): the tag is a default of a chart, which its users and its release pipeline replace.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-names
  - https://kubernetes.io/docs/concepts/configuration/overview/
peers:
  kube-linter: [latest-tag]
  kube-score: [container-image-tag]
  polaris: [tagNotSpecified]
  trivy: [KSV-0013]
  checkov: [CKV_K8S_14]
  kics: [583053b7-e632-46f0-b989-f81ff8045385]
  kubescape: [C-0304, C-0075]
  datree: [CONTAINERS_MISSING_IMAGE_VALUE_VERSION]
  popeye: ['100', '101']
  monokle: [KBP001, KBP116, OPA-KSV013]

target: pod
unless: [helm-test]
help: |
  pin the version and digest:
  image: registry.example/app:1.4.2@sha256:<digest>
params:
  floating-tags: [latest, stable, edge, main, master, dev, devel, develop, nightly, snapshot, canary, development, live, preprod, prod,
    production, qa, release, stage, staging, test, uat, alpine]
cases:
  major-only: { severity: info, default: opt-in }
  chart-default: { severity: info }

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
            initContainers:
              - name: wait
                image: busybox
                #      ^^^^^^^ image `busybox` has no tag, so it defaults to `latest`
            containers:
              - name: api
                image: registry.example:5000/team/api:latest
                #                                     ^^^^^^ image `registry.example:5000/team/api` uses the mutable tag `latest`
              - name: ported
                image: "registry:5000/app"
                #      ^^^^^^^^^^^^^^^^^^^ image `registry:5000/app` has no tag, so it defaults to `latest`
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate, annotations: { helm.sh/hook: pre-upgrade } }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: migrate
                image: registry.example/api:main
                #                           ^^^^ image `registry.example/api` uses the mutable tag `main`
                imagePullPolicy: IfNotPresent
                #                ------------ nodes keep their cached copy
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: cache }
      spec:
        containers:
          - name: cache
            image: registry.example/redis:8
            #                             ^ info: image `registry.example/redis` is pinned only to the major version `8`
        volumes:
          - name: model
            image:
              reference: registry.example/model:edge
              #                                 ^^^^ image `registry.example/model` uses the mutable tag `edge`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: proxy }
      spec:
        containers:
          - name: proxy
            image: traefik:v3
            #              ^^ info: image `traefik` is pinned only to the major version `v3`
    - |
      # `make deploy` replaces this image.
      apiVersion: v1
      kind: Pod
      metadata: { name: manager }
      spec:
        containers:
          - name: manager
            image: controller:latest
            #                 ^^^^^^ info: image `controller` uses the mutable tag `latest`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: wipe }
      spec:
        restartPolicy: Never
        containers:
          - name: wipe
            image: busybox
            #      ^^^^^^^ info: image `busybox` has no tag, so it defaults to `latest`
          - name: report
            # A node that has an image of this tag does not pull another one.
            image: registry.example/report:main
            #                              ^^^^ image `registry.example/report` uses the mutable tag `main`
    - path: web/values.yaml
      text: |
        tag: latest
        #    ^^^^^^ info: image `registry.example/web` uses the mutable tag `latest`
      files:
        web/Chart.yaml: |
          apiVersion: v2
          name: web
          version: 1.0.0
        web/templates/pod.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            containers:
              - name: web
                image: registry.example/web:{{ .Values.tag }}
                #                              ----------- rendered here
  good:
    - |
      # The image follows the OpenShift version.
      apiVersion: v1
      kind: Pod
      metadata: { name: setup }
      spec:
        restartPolicy: Never
        containers: [{ name: cli, image: "image-registry.openshift-image-registry.svc:5000/openshift/cli:latest" }]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example:5000/app:1.4.2
          - name: pinned
            image: registry.example/app:latest@sha256:8f1c9b2f0d7f8d2b9d4c6a1e3f5a7b9c1d3e5f7a9b1c3d5e7f9a1b3c5d7e9f10
          - name: digest
            image: registry.example/app@sha256:8f1c9b2f0d7f8d2b9d4c6a1e3f5a7b9c1d3e5f7a9b1c3d5e7f9a1b3c5d7e9f10
          - name: named
            image: registry.example/app:1.4-alpine
          - name: commit
            image: registry.example/app:main-3f2a91c
          - name: build
            image: registry.example/app:412
          - name: third-of-its-kind
            image: registry.example/app:v3
    - |
      # Known at deploy time only.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: app
            image: registry.example/app:${TAG}
          - name: chart
            image: '{{ .Values.image }}'
          - name: none
            image: ''
    - |
      # Runs only during `helm test`.
      apiVersion: v1
      kind: Pod
      metadata: { name: web-test, annotations: { helm.sh/hook: test-success } }
      spec:
        restartPolicy: Never
        containers:
          - name: wget
            image: busybox
    - |
      # OpenShift resolves the tag when the image is pushed.
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        annotations:
          image.openshift.io/triggers: '[{"from":{"kind":"ImageStreamTag","name":"web:latest"},"fieldPath":"spec.template.spec.containers[0].image"}]'
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: web
                image: web:latest
