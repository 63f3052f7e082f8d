summary: Registry stores images on ephemeral storage
severity: error
default: on
since: 0.1.0
docs: |
  A registry on an `emptyDir` or the container's file system loses all images when its pod is replaced. Running pods are
  unaffected, so you notice only when a pull fails with "not found".

  A `hostPath` is a warning, because the directory on the next node is empty or outdated. It is accepted if
  `nodeSelector` or affinity pins the pod.

  The rule reads the storage directory from variables and ConfigMaps, or uses the registry's default. It skips object
  stores, pull-through caches and registries with unknown configuration. Case `release` checks Flux and Argo CD values
  for the `harbor` and `docker-registry` charts. The latter uses an `emptyDir` by default.
links:
  - https://distribution.github.io/distribution/about/configuration/#storage
  - https://zotregistry.dev/latest/articles/storage/
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
help: |
  store images in an external object store or a claim:
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: registry
cases:
  none: {}
  empty-dir: {}
  host-path: {severity: warning}
  release:
    help: |
      store images in an external object store or a claim:
      persistence:
        enabled: true
silences: [stateful-set-claim-missing, registry-single-point]
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: docker-registry}
      spec:
        selector: {matchLabels: {app: docker-registry}}
        template:
          metadata: {labels: {app: docker-registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                volumeMounts:
                  - name: data
                    mountPath: /var/lib/registry
                    #          ----------------- images stored here
            volumes:
              - name: data
                emptyDir: {}
      #         ^^^^^^^^ registry `registry` stores images (`/var/lib/registry`) in an `emptyDir` volume
    - |
      # The docker-registry chart with default values and the default directory.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data:
        config.yml: |
          version: 0.1
          storage: {cache: {blobdescriptor: inmemory}}
          http: {addr: ":5000"}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: docker-registry}
      spec:
        selector: {matchLabels: {app: docker-registry}}
        template:
          metadata: {labels: {app: docker-registry}}
          spec:
            containers:
              - name: docker-registry
            #   ^^^^ registry `docker-registry` stores images (`/srv/images`) in the container's file system
                image: registry:2.8.1
                env: [{name: REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY, value: /srv/images}]
                volumeMounts:
                  - {name: settings, mountPath: /etc/docker/registry}
            volumes:
              - {name: settings, configMap: {name: settings}}
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: zot}
      spec:
        selector: {matchLabels: {app: zot}}
        template:
          metadata: {labels: {app: zot}}
          spec:
            containers:
              - name: zot
                image: ghcr.io/project-zot/zot-linux-amd64:v2.1.18
                volumeMounts:
                  - name: images
                    mountPath: /var/lib
                    #          -------- images stored here
            volumes:
              - name: images
                hostPath: {path: /srv/zot}
      #         ^^^^^^^^ warning: registry `zot` stores images (`/var/lib/registry`) in a `hostPath` on any node
    - |
      # Storage from chart values.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: registry, namespace: infra}
      spec:
        chart: {spec: {chart: docker-registry, version: 3.0.0, sourceRef: {kind: HelmRepository, name: twuni}}}
        values:
      # ^^^^^^ HelmRelease `registry` stores the images of `docker-registry` in an `emptyDir`
          ingress: {enabled: true, hosts: [registry.example.com]}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: harbor, namespace: argocd}
      spec:
        source:
          chart: harbor
          repoURL: https://helm.goharbor.io
          targetRevision: 1.18.0
          helm:
            valuesObject:
              persistence: {enabled: false}
              #                      ^^^^^ Application `harbor` stores the images of `harbor` in an `emptyDir`
  good:
    - |
      # Charts with claims, with a store, and with values that are elsewhere.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: registry, namespace: infra}
      spec:
        chart: {spec: {chart: docker-registry, version: 3.0.0, sourceRef: {kind: HelmRepository, name: twuni}}}
        values: {persistence: {enabled: true, size: 100Gi}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: store, namespace: infra}
      spec:
        chart: {spec: {chart: docker-registry, version: 3.0.0, sourceRef: {kind: HelmRepository, name: twuni}}}
        values: {storage: s3}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: elsewhere, namespace: infra}
      spec:
        chart: {spec: {chart: docker-registry, version: 3.0.0, sourceRef: {kind: HelmRepository, name: twuni}}}
        valuesFrom: [{kind: ConfigMap, name: registry}]
        values: {replicaCount: 2}
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: docker-registry}
      spec:
        selector: {matchLabels: {app: docker-registry}}
        template:
          metadata: {labels: {app: docker-registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                env:
                  - {name: REGISTRY_STORAGE, value: s3}
                  - {name: REGISTRY_STORAGE_S3_BUCKET, value: images}
                  - {name: REGISTRY_STORAGE_S3_REGION, value: eu-central-1}
    - |
      # The configuration is not in the file set.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: docker-registry}
      spec:
        selector: {matchLabels: {app: docker-registry}}
        template:
          metadata: {labels: {app: docker-registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                volumeMounts:
                  - {name: settings, mountPath: /etc/distribution}
            volumes:
              - {name: settings, secret: {secretName: registry}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: variables}
      spec:
        selector: {matchLabels: {app: variables}}
        template:
          metadata: {labels: {app: variables}}
          spec:
            containers:
              - {name: registry, image: "registry:3.0.0", envFrom: [{secretRef: {name: elsewhere}}]}
    - |
      # An object store in a file, a claim, a template of claims, a cache, a pod that stays on its node.
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: zot}
      data:
        config.json: |
          {"storage": {"rootDirectory": "/tmp/zot", "storageDriver": {"name": "s3", "bucket": "images"}}, "http": {"port": "5000"}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: zot}
      spec:
        selector: {matchLabels: {app: zot}}
        template:
          metadata: {labels: {app: zot}}
          spec:
            containers:
              - {name: zot, image: "ghcr.io/project-zot/zot:v2.1.18", volumeMounts: [{name: settings, mountPath: /etc/zot}]}
            volumes: [{name: settings, configMap: {name: zot}}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: claim}
      spec:
        selector: {matchLabels: {app: claim}}
        template:
          metadata: {labels: {app: claim}}
          spec:
            containers:
              - {name: registry, image: "registry:3", volumeMounts: [{name: data, mountPath: /var/lib/registry/}]}
            volumes: [{name: data, persistentVolumeClaim: {claimName: images}}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: template}
      spec:
        selector: {matchLabels: {app: template}}
        template:
          metadata: {labels: {app: template}}
          spec:
            containers:
              - {name: registry, image: "registry:3", volumeMounts: [{name: data, mountPath: /var/lib/registry}]}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - {name: registry, image: "registry:3", env: [{name: REGISTRY_PROXY_REMOTEURL, value: "https://registry-1.docker.io"}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: placed}
      spec:
        selector: {matchLabels: {app: placed}}
        template:
          metadata: {labels: {app: placed}}
          spec:
            nodeSelector: {kubernetes.io/hostname: storage-1}
            containers:
              - {name: registry, image: "registry:3", volumeMounts: [{name: data, mountPath: /var/lib/registry}]}
            volumes: [{name: data, hostPath: {path: /srv/registry}}]
