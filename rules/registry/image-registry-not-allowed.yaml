summary: Image does not come from an allowed registry
severity: error
default: on
since: 0.1.0
docs: |
  The rule reports nothing until you set the `allowed` parameter. Each entry is a registry (`registry.example.com`), a
  path in one (`docker.io/library`) or a domain wildcard (`*.dkr.ecr.eu-west-1.amazonaws.com`). Entries match whole
  segments, so `registry.example.com` does not allow `registry.example.com.evil.example`.

  An image without a registry comes from Docker Hub: `nginx` means `docker.io/library/nginx`. To skip such images, set
  `allow-implicit-docker-hub: true`.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-names
  - https://github.com/distribution/reference
peers:
  trivy: [KSV-0125, KSV-0032, KSV-0033, KSV-0035]
  kubescape: [C-0078, C-0304]
  popeye: ["113"]
target: container
params:
  allowed: []
  allow-implicit-docker-hub: false
help: use an allowed registry, or add this one to the `allowed` parameter
examples:
  bad:
    - params: {allowed: [registry.example.com/shop/, docker.io/library]}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          initContainers:
            - name: init
              image: docker.io/team/init:1
              #      ^^^^^^^^^ image `docker.io/team/init` is not from an allowed registry
          containers:
            - name: web
              image: registry.example.com.evil.example/shop/web:1
              #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ image `registry.example.com.evil.example/shop/web` is not from an allowed registry
            - name: nginx
              image: nginx:1.29
            - name: allowed
              image: registry.example.com/shop/web:1
    - params: {allowed: [registry.example.com]}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
            - name: web
              image: nginx
              #      ^^^^^ image `docker.io/library/nginx` is not from an allowed registry
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - {name: web, image: "anywhere.example/web:1"}
    - params: {allowed: ["*.dkr.ecr.eu-west-1.amazonaws.com"], allow-implicit-docker-hub: true}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
            - {name: web, image: "123456789012.dkr.ecr.eu-west-1.amazonaws.com/web:1"}
            - {name: nginx, image: nginx}
            - {name: unknown, image: "${REGISTRY}/web:1"}
