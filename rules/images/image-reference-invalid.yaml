summary: Image reference is invalid
severity: error
default: on
since: 0.1.0
concern: function
class: value
docs: |
  An image reference has the form `[registry/]name[:tag][@digest]`, with a lowercase name. The API server accepts almost
  any text, but the pod then fails with `InvalidImageName`. The usual cause is an empty template value, as in `app:`,
  `:1.4.2` or `<no value>`.

  Case `field` (warning) checks OpenShift image streams, and `image` in other custom resources and in the values of a release. There,
  an image is recognized by its registry.

  Placeholders that are substituted before deployment are skipped.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-names
  - https://github.com/distribution/reference/blob/main/reference.go
peers:
  kics: [583053b7-e632-46f0-b989-f81ff8045385]

target: object
cases:
  field: { severity: warning, help: correct the image reference }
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
                #      ^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/api:`: the tag is empty
              - name: shop
                image: registry.example/Team/shop:1.4.2
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/Team/shop:1.4.2`: the name must be lowercase
              - name: pinned
                image: registry.example/pinned@sha256:abc
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/pinned@sha256:abc`: bad digest
              - name: cut-off
                image: registry.example/cut@sha512:0123456789abcdef0123456789abcdef
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/cut@sha512:0123456789abcdef0123456789abcdef`: bad digest
              - name: spaced
                image: registry.example/spaced :1.4.2
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/spaced :1.4.2`: it contains whitespace
              - name: nameless
                image: ":1.4.2"
                #      ^^^^^^^^ invalid image `:1.4.2`: the name is empty
              - name: twice
                image: registry.example/app:1.4.2:arm64
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/app:1.4.2:arm64`: it has more than one tag
              - name: unrendered
                image: registry.example/app:<no value>
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/app:<no value>`: a template value is missing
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
                    #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `registry.example/fetch:1.4.2+build.7`: the tag has invalid characters
                containers:
                  - name: report
                    image: https://registry.example/report:1.4.2
                    #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ invalid image `https://registry.example/report:1.4.2`: it has a URL scheme
    - |
      apiVersion: image.openshift.io/v1
      kind: ImageStream
      metadata: { name: shop }
      spec:
        tags:
          - from: { kind: DockerImage, name: "http://registry.example/shop" }
          #                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning: invalid image `http://registry.example/shop`: it has a URL scheme
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: db }
      spec:
        imageName: registry.example/db::16
        #          ^^^^^^^^^^^^^^^^^^^^^^^ warning: invalid image `registry.example/db::16`: it has more than one tag
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          image:
            repository: registry.example/shop:1.4.1
            tag: 1.4.2
            #    ^^^^^ warning: invalid image `registry.example/shop:1.4.1:1.4.2`: it has more than one tag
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
    - |
      apiVersion: example.com/v1
      kind: Machine
      metadata: { name: worker }
      spec:
        image: https://images.example/Debian.qcow2
        allowed: { image: "registry.example/*" }
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          image: { repository: registry.example/shop@sha256, tag: "0123456789abcdef" }
          cache:
            image: { repository: registry.example/cache, tag: "sha256:0123456789abcdef" }
