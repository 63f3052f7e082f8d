summary: Image reference is invalid
severity: error
default: on
since: 0.1.0
docs: |
  An image reference has the form `[registry/]name[:tag][@digest]`, with a lowercase name. The API server accepts almost
  any text, but the pod then fails with `InvalidImageName`. The usual cause is an empty template value, as in `app:`,
  `:1.4.2` or `<no value>`.

  Placeholders that are substituted before deployment are skipped.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-names
  - https://github.com/distribution/reference/blob/main/reference.go
peers:
  kics: [583053b7-e632-46f0-b989-f81ff8045385]

target: container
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
                image: "registry.example/api:"
                #      ^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/api:` is no image reference: the tag is empty
              - name: shop
                image: registry.example/Team/shop:1.4.2
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/Team/shop:1.4.2` is no image reference: the name is not all in lower case
              - name: pinned
                image: registry.example/pinned@sha256:abc
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/pinned@sha256:abc` is no image reference: the digest does not have the hexadecimal digits of its algorithm, 64 for `sha256`
              - name: cut-off
                image: registry.example/cut@sha512:0123456789abcdef0123456789abcdef
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/cut@sha512:0123456789abcdef0123456789abcdef` is no image reference: the digest does not have the hexadecimal digits of its algorithm, 64 for `sha256`
              - name: spaced
                image: registry.example/spaced :1.4.2
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/spaced :1.4.2` is no image reference: there is a space in it
              - name: nameless
                image: ":1.4.2"
                #      ^^^^^^^^ `:1.4.2` is no image reference: the name is empty
              - name: twice
                image: registry.example/app:1.4.2:arm64
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/app:1.4.2:arm64` is no image reference: there is more than one tag
              - name: unrendered
                image: registry.example/app:<no value>
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/app:<no value>` is no image reference: a template put `<no value>` in it
    - |
      # Characters that are valid in a version or URL, but not in a tag.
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
                  - name: fetch
                    image: registry.example/fetch:1.4.2+build.7
                    #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `registry.example/fetch:1.4.2+build.7` is no image reference: the tag has letters that no tag has
                containers:
                  - name: report
                    image: https://registry.example/report:1.4.2
                    #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `https://registry.example/report:1.4.2` is no image reference: it begins as an address does
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example:5000/team/api__x/v-1:1.4.2@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
          - name: hub
            image: nginx
          - name: upper-tag
            image: LOCALHOST:5000/app:V1.4.2-RC_1
          - name: injected
            image: auto
          - name: later
            image: ${REGISTRY}/App:{{ .Values.tag }}
          - name: named
            image: <your-registry>/app:1.4.2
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
              - { name: exporter, image: '' }
