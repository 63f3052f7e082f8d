summary: Image pull policy is `Never`
severity: warning
default: on
since: 0.1.0
docs: |
  With `imagePullPolicy: Never`, the kubelet uses only images that are already on the node. On a new node, or after
  image garbage collection, the pod stays in `ErrImageNeverPull`. The setting is usually left over from `kind load` or
  `minikube image load`.

  It is not reported if the file set preloads images on the nodes, for example with a Talos image cache.
links:
  - https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy
peers:
  kubescape: [C-0075]

target: container
needs: [imagePullPolicy]
unless: [helm-test]
help: |
  pull the image if it is missing:
  imagePullPolicy: IfNotPresent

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
                imagePullPolicy: Never
                #                ^^^^^ container `api` starts only on nodes that already have its image
    - text: |
        # The nodes' image cache is disabled.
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
                      image: registry.example/fetch:1.4.2
                      imagePullPolicy: Never
                      #                ^^^^^ container `fetch` starts only on nodes that already have its image
                  containers:
                    - { name: report, image: registry.example/report:1.4.2, imagePullPolicy: Always }
      files:
        machine.yaml: |
          version: v1alpha1
          machine:
            type: worker
            features:
              imageCache: { localEnabled: false }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: api }
      spec:
        containers:
          - name: api
            image: registry.example/api:1.4.2
            imagePullPolicy: IfNotPresent
    - text: |
        # The image is preloaded on the nodes.
        apiVersion: v1
        kind: Pod
        metadata: { name: api }
        spec:
          containers:
            - name: api
              image: registry.example/api:1.4.2
              imagePullPolicy: Never
      files:
        machine.yaml: |
          version: v1alpha1
          machine:
            type: worker
            features:
              imageCache: { localEnabled: true }
