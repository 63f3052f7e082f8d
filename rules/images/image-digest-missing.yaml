summary: Image is not pinned to a digest
severity: info
default: opt-in
since: 0.1.0
docs: |
  A tag can be moved, but a digest identifies the exact content. With `app:1.4.2@sha256:…`, every node runs the image
  that you tested, even if the tag is overwritten or the registry is compromised. Keep the tag so that readers can see
  the version.

  Renovate and Dependabot can add and update digests. List repositories that need none in the `exempt` parameter.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-names
peers:
  checkov: [CKV_K8S_43]
  kics: [7c81d34c-8e5a-402b-9798-9f442630e678]
  kubescape: [C-0306]
  datree: [CONTAINERS_MISSING_IMAGE_VALUE_DIGEST]

target: container
message: image `{value}` is not pinned to a digest
help: |
  add the digest after the tag:
  image: registry.example/app:1.4.2@sha256:<digest>
params:
  exempt: []
assert:
  properties:
    image:
      anyOf:
        # `image-reference-invalid` reports invalid digests.
        - pattern: '@'
        - maxLength: 0
        - { enum: { param: exempt } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        initContainers:
          - name: wait
            image: registry.example/wait:1.0.0
            #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ image `registry.example/wait:1.0.0` is not pinned to a digest
        containers:
          - name: api
            image: registry.example/api
            #      ^^^^^^^^^^^^^^^^^^^^ image `registry.example/api` is not pinned to a digest
    - params: { exempt: [registry.example/base:1.4.2] }
      text: |
        # An exemption must match the whole name.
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
                  containers:
                    - { name: base, image: registry.example/base:1.4.2 }
                    - { name: next, image: registry.example/base:1.5.0 }
                    #                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ image `registry.example/base:1.5.0` is not pinned to a digest
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
          - name: later
            image: registry.example/api:${TAG}
          - name: cut-off
            image: registry.example/api@sha256:0123456789
    - |
      # A digest without a tag, and with another algorithm.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            initContainers:
              - name: exporter
                restartPolicy: Always
                image: registry.example:5000/exporter@sha512:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
            containers:
              - name: db
                image: registry.example/db@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
