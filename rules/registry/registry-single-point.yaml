summary: Registry depends on a single node
severity: warning
default: on
since: 0.1.0
docs: |
  If a registry is tied to one node or one `ReadWriteOnce` volume, a node failure stops all its image pulls. Reattaching
  the volume elsewhere takes minutes and sometimes needs manual work.

  If no image in the file set comes from the registry, the severity is `info`. One pod can be enough for temporary CI
  images.
links:
  - https://goharbor.io/docs/latest/install-config/harbor-ha-helm/
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
help: run two replicas on an external object store or a `ReadWriteMany` volume
cases:
  node-bound: {}
  one-pod: {}
  volume-not-shared:
    help: use a `ReadWriteMany` volume or an object store
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry}
      spec:
        replicas: 1
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                volumeMounts: [{name: data, mountPath: /var/lib/registry}]
            volumes:
              - name: data
                hostPath: {path: /srv/registry, type: Directory}
      #         ^^^^^^^^ info: registry `registry` stores its images on a single node
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: images, namespace: infra}
      spec:
        accessModes: [ReadWriteOnce]
      # ----------- access mode set here
        resources: {requests: {storage: 100Gi}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        replicas: 1
        #         ^ registry `registry` has a single replica on a single-node volume
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                volumeMounts: [{name: data, mountPath: /var/lib/registry}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: images}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec: {type: NodePort, selector: {app: registry}, ports: [{port: 5000, nodePort: 30500}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec:
        containers:
          - name: shop
            image: localhost:30500/shop:1
            #      --------- image pulled from `localhost:30500`
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: images}
      spec:
        accessModes: [ReadWriteOnce]
      # ----------- access mode set here
        resources: {requests: {storage: 100Gi}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry}
      spec:
        replicas: 3
        #         ^ info: 3 replicas of registry `registry` share a single-node volume
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                volumeMounts: [{name: data, mountPath: /var/lib/registry}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: images}}]
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: zot}
      spec:
        replicas: 1
        selector: {matchLabels: {app: zot}}
        template:
          metadata: {labels: {app: zot}}
          spec:
            containers:
              - name: zot
                image: ghcr.io/project-zot/zot:v2.1.18
                volumeMounts: [{name: data, mountPath: /var/lib/registry}]
        volumeClaimTemplates:
          - metadata: {name: data}
            spec:
              storageClassName: local-path
              #                 ^^^^^^^^^^ info: registry `zot` stores its images in the node-local class `local-path`
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 100Gi}}
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry}
      spec:
        replicas: 2
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
                env: [{name: REGISTRY_STORAGE, value: s3}, {name: REGISTRY_STORAGE_S3_BUCKET, value: images}]
    - |
      # A shared volume; an autoscaler that keeps two pods.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: shared}
      spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 100Gi}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - {name: registry, image: "registry:3", volumeMounts: [{name: data, mountPath: /var/lib/registry}]}
            volumes: [{name: data, persistentVolumeClaim: {claimName: shared}}]
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: once}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: scaled}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: scaled}, minReplicas: 2, maxReplicas: 4}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: scaled}
      spec:
        selector: {matchLabels: {app: scaled}}
        template:
          metadata: {labels: {app: scaled}}
          spec:
            containers:
              - {name: registry, image: "registry:3", volumeMounts: [{name: data, mountPath: /var/lib/registry}]}
            volumes: [{name: data, persistentVolumeClaim: {claimName: once}}]
