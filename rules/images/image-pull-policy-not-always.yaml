summary: Image pull policy is not `Always`
severity: info
default: opt-in
since: 0.1.0
docs: |
  With `imagePullPolicy: Always`, the kubelet contacts the registry at every start. It notices moved tags and checks
  credentials, so a pod cannot use a private image that another tenant pulled. Cached layers are reused, but pods cannot
  start during a registry outage.

  Use this rule in multi-tenant clusters, or enable the `AlwaysPullImages` admission plugin instead.

  The default policy is `Always` for `latest` and untagged images, otherwise `IfNotPresent`. Images with a digest are
  not reported.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy
  - https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#alwayspullimages
peers:
  checkov: [CKV_K8S_15]
  kics: [caa3479d-885d-4882-9aac-95e5e78ef5c2]
  kube-score: [container-image-pull-policy]
  polaris: [pullPolicyNotAlways]

target: container
message: container `{name}` can start a cached image without checking the registry
help: |
  check the registry at every start:
  imagePullPolicy: Always
assert:
  if:
    required: [image]
    # The default policy is unknown if the tag is a variable.
    properties: { image: { not: { pattern: '@|:[^/]*(\$|\{\{)' } } }
  then:
    if:
      properties: { image: { pattern: '(:latest|(^|/)[^/:]+)$' } }
    then:
      properties: { imagePullPolicy: { not: { enum: [IfNotPresent, Never] } } }
    else:
      required: [imagePullPolicy]
      properties: { imagePullPolicy: { not: { enum: [IfNotPresent, Never] } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            imagePullPolicy: IfNotPresent
            #                ^^^^^^^^^^^^ container `api` can start a cached image without checking the registry
          - name: implicit
          # ^^^^ container `implicit` can start a cached image without checking the registry
            image: registry.example:5000/api:1.4.2
    - |
      # The default of the field would be `Always`.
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
              - name: setup
                image: registry.example/setup:latest
                imagePullPolicy: Never
                #                ^^^^^ container `setup` can start a cached image without checking the registry
            containers:
              - name: db
                image: registry.example:5000/db
                imagePullPolicy: IfNotPresent
                #                ^^^^^^^^^^^^ container `db` can start a cached image without checking the registry
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            imagePullPolicy: Always
          - name: implicit
            image: registry.example:5000/api
          - name: latest
            image: registry.example/api:latest
          - name: pinned
            image: registry.example/api:1.4.2@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
            imagePullPolicy: IfNotPresent
    - |
      # The value is a placeholder.
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate }
      spec:
        template:
          spec:
            restartPolicy: Never
            initContainers:
              - { name: wait, image: 'registry.example/wait:${TAG}' }
            containers:
              - { name: migrate, image: registry.example/migrate:1.4.2, imagePullPolicy: '${PULL_POLICY}' }
