summary: Per-pod claim requests `ReadWriteMany`
severity: info
default: opt-in
since: 0.1.0
docs: |
  A StatefulSet gives each pod its own claim. `ReadWriteMany` forces it onto shared file storage, which is slower, has
  weaker locking, and allows a second writer.

  Use `ReadWriteOnce`, or the stricter `ReadWriteOncePod`. The API server rejects a claim without access modes.
links:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
peers:
  kubesec: [VolumeClaimAccessModeReadWriteOnce]
  kics: [3878dc92-8e5d-47cf-9cdd-7590f71d21b9]

target: object
kinds: [apps/StatefulSet]
message: "{kind} `{name}` requests a multi-node volume for a single pod"
help: |
  use a single-node access mode:
  accessModes: [ReadWriteOnce]
assert:
  properties:
    spec:
      properties:
        volumeClaimTemplates:
          items:
            properties:
              spec:
                required: [accessModes]
                properties:
                  accessModes: { not: { items: { enum: [ReadWriteMany, ReadOnlyMany] } } }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: web }
      spec:
        serviceName: web
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec:
              accessModes: [ReadWriteMany]
            # ^^^^^^^^^^^ StatefulSet `web` requests a multi-node volume for a single pod
              resources: { requests: { storage: 1Gi } }
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: web }
      spec:
        serviceName: web
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { resources: { requests: { storage: 1Gi } } }
          # ^^^^ StatefulSet `web` requests a multi-node volume for a single pod
          - metadata: { name: empty }
            spec: { accessModes: [], resources: { requests: { storage: 1Gi } } }
            #       ^^^^^^^^^^^ StatefulSet `web` requests a multi-node volume for a single pod
  good:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: web }
      spec:
        serviceName: web
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: 'registry.example/web:1.0.0' }] }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: 1Gi } } }
          - metadata: { name: more }
            spec: { accessModes: [ReadWriteMany, ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          - metadata: { name: later }
            spec: { accessModes: ['${MODE}'], resources: { requests: { storage: 1Gi } } }
    - |
      # A standalone claim can be shared.
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: media }
      spec: { accessModes: [ReadWriteMany], resources: { requests: { storage: 1Gi } } }
