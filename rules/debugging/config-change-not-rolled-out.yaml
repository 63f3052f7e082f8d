summary: ConfigMap change does not restart the pods that use it
severity: info
default: opt-in
since: 0.1.0
docs: |
  A container reads environment variables from a ConfigMap only at startup. After a change, running pods keep the old
  value. Pods that restart later get the new value, so replicas disagree.

  Make each change update the pod template. Use a checksum annotation (as Helm charts do), a hashed ConfigMap name (as
  kustomize does) or a reloader.

  Mounted ConfigMaps update automatically and are not reported. `sub-path-config-stale` covers `subPath` mounts.
links:
  - https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
  - https://helm.sh/docs/howto/charts_tips_and_tricks/#automatically-roll-deployments
  - https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/configmapgenerator/

target: workload
help: |
  add a checksum of the ConfigMap to the pod template:
  spec:
    template:
      metadata:
        annotations:
          checksum/config: "" # of its content

examples:
  bad:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: api-env }
      #                 ------- ConfigMap defined here
      data: { LEVEL: debug }
      ---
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
                envFrom: [{ configMapRef: { name: api-env } }]
                #                                 ^^^^^^^ Deployment `api` is not restarted when ConfigMap `api-env` changes
    - text: |
        # A single variable from a ConfigMap in another file. Only the first use is reported.
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: db, namespace: shop }
        spec:
          serviceName: db
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              containers:
                - name: db
                  image: registry.example/db:16.4
                  env:
                    - name: LEVEL
                      valueFrom: { configMapKeyRef: { name: db-env, key: LEVEL } }
                      #                                     ^^^^^^ StatefulSet `db` is not restarted when ConfigMap `db-env` changes
                    - name: MODE
                      valueFrom: { configMapKeyRef: { name: db-env, key: MODE } }
      files:
        config.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: db-env, namespace: shop }
          #                 ------ ConfigMap defined here
          data: { LEVEL: debug, MODE: single }
  good:
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: api-env }
      data: { LEVEL: debug }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api }, annotations: { checksum/config: 01ba4719c80b6fe911b091a7c05124b6 } }
          spec:
            containers: [{ name: api, image: "registry.example/api:1.4.2", envFrom: [{ configMapRef: { name: api-env } }] }]
    - |
      # ConfigMaps that are defined elsewhere, mounted, immutable, or read by a Job.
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
                envFrom: [{ configMapRef: { name: elsewhere } }, { configMapRef: { name: fixed } }]
                volumeMounts: [{ name: files, mountPath: /files }]
            volumes: [{ name: files, configMap: { name: files } }]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: files }
      data: { a: b }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: fixed }
      immutable: true
      data: { a: b }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: report }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: report, image: "registry.example/report:1.4.2", envFrom: [{ configMapRef: { name: files } }] }]
