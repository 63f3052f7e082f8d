summary: Volume mount is undefined or duplicated
severity: error
default: on
since: 0.1.0
class: value
docs: |
  Each mount must refer to a pod volume or a StatefulSet claim template. Schema validation does not catch these
  mistakes, but the API server rejects them:

  - `undefined`: the volume does not exist.
  - `duplicate-path`: two mounts have the same path.
  - `duplicate-volume`: two volumes have the same name.

  The opt-in case `unused` reports volumes that no container mounts. Custom resources are skipped, because their
  operators add volumes.
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/
silences: [object-invalid]

target: pod
needs: [volumes, volumeMounts, volumeDevices]
server: refuses
help: |
  declare the volume in the pod:
  volumes:
    - name: data
      persistentVolumeClaim: { claimName: data }
cases:
  undefined: {}
  duplicate-path:
    help: |
      give each mount a unique path:
      volumeMounts:
        - { name: data, mountPath: /data }
        - { name: cache, mountPath: /cache }
  duplicate-volume:
    help: |
      give each volume a unique name:
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: data }
        - name: cache
          emptyDir: { sizeLimit: 1Gi }
  unused: { severity: info, default: opt-in, help: "mount the volume, or remove it" }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: wiki }
      spec:
        selector: { matchLabels: { app: wiki } }
        template:
          metadata: { labels: { app: wiki } }
          spec:
            containers:
              - name: wiki
                image: registry.example/wiki:2.5.0
                volumeMounts:
                  - { name: date, mountPath: /data }
                  #         ^^^^ container `wiki` mounts the undefined volume `date`; did you mean `data`?
                  - { name: conf, mountPath: /etc/wiki }
                  #                          --------- path first used here
                  - { name: extra, mountPath: /etc/wiki }
                  #                           ^^^^^^^^^ container `wiki` mounts two volumes at `/etc/wiki`
            volumes:
              - name: data
              # ^^^^ info: volume `data` is not mounted by any container
                persistentVolumeClaim: { claimName: wiki }
              - name: conf
                configMap: { name: wiki }
              - name: extra
                configMap: { name: wiki-extra }
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers:
              - name: db
                image: registry.example/db:16.4
                volumeMounts: [{ name: data, mountPath: /data }, { name: run, mountPath: /run }, { name: certificates, mountPath: /tls }]
                #                                                                                        ^^^^^^^^^^^^ container `db` mounts the undefined volume `certificates`
                volumeDevices: [{ name: raw, devicePath: /dev/raw }]
                #                       ^^^ container `db` mounts the undefined volume `raw`
            volumes:
              - { name: run, emptyDir: { sizeLimit: 1Mi } }
              #         --- name first used here
              - { name: run, configMap: { name: run } }
              #         ^^^ StatefulSet `db` has two volumes named `run`
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Gi } } }
  good:
    - |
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
                image: registry.example/db:16.4
                volumeMounts: [{ name: data, mountPath: /data }]
            containers:
              - name: db
                image: registry.example/db:16.4
                volumeMounts:
                  - { name: data, mountPath: /data }
                  - { name: run, mountPath: /run, subPath: a }
                  - { name: run, mountPath: /srv, subPath: b }
            volumes:
              - { name: run, emptyDir: { sizeLimit: 1Mi } }
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Gi } } }
    - |
      # Placeholder names, and a custom resource.
      apiVersion: v1
      kind: Pod
      metadata: { name: later }
      spec:
        containers:
          - name: later
            image: registry.example/later:1.4.2
            volumeMounts: [{ name: '${VOLUME}', mountPath: /data }, { name: other, mountPath: /other }]
        volumes:
          - { name: '${NAME}', emptyDir: { sizeLimit: 1Mi } }
      ---
      apiVersion: example.com/v1
      kind: Database
      metadata: { name: db }
      spec:
        podTemplate:
          spec:
            containers:
              - name: db
                image: registry.example/db:16.4
                volumeMounts: [{ name: data, mountPath: /data }]
