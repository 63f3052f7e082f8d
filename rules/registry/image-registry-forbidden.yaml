summary: Image comes from a forbidden registry
severity: error
default: on
since: 0.1.0
docs: |
  The rule reports nothing until you set the `forbidden` parameter. Each entry is a registry (`registry.example.com`), a
  path in one (`docker.io/bitnami`) or a domain wildcard (`*.example.com`).

  The entry `public` covers Docker Hub, Quay, GitHub, Google, Amazon's public gallery and `registry.k8s.io`.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-names
peers:
  trivy: [KSV-0034]
  kubescape: [C-0001]
target: container
params:
  forbidden: []
help: pull the image from another registry
examples:
  bad:
    - params: {forbidden: [public, registry.example.com/old]}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
            - name: web
              image: nginx:1.29
              #      ^^^^^^^^^^ image `docker.io/library/nginx` comes from the forbidden `docker.io`
            - name: app
              image: quay.io/team/app:1
              #      ^^^^^^^ image `quay.io/team/app` comes from the forbidden `quay.io`
            - name: old
              image: registry.example.com/old/app:1
              #      ^^^^^^^^^^^^^^^^^^^^ image `registry.example.com/old/app` comes from the forbidden `registry.example.com/old`
            - name: new
              image: registry.example.com/older/app:1
    - params: {forbidden: ["*.example.com", docker.io/bitnami/]}
      text: |
        # A domain wildcard matches any port. Docker Hub is the implicit registry.
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: report}
        spec:
          schedule: '0 3 * * *'
          jobTemplate:
            spec:
              template:
                spec:
                  restartPolicy: Never
                  initContainers:
                    - name: wait
                      image: bitnami/kubectl:1.33
                      #      ^^^^^^^^^^^^^^^^^^^^ image `docker.io/bitnami/kubectl` comes from the forbidden `docker.io/bitnami/`
                  containers:
                    - name: report
                      image: eu.example.com:5000/report:1.4.2
                      #      ^^^^^^^^^^^^^^^^^^^ image `eu.example.com:5000/report` comes from the forbidden `*.example.com`
                    - name: mail
                      image: example.com/mail:1.4.2
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
          - {name: web, image: nginx}
    - params: {forbidden: [docker.io/bitnami]}
      text: |
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
            - {name: web, image: docker.io/bitnamilegacy/nginx}
            - {name: unknown, image: "{{ .Values.image }}"}
