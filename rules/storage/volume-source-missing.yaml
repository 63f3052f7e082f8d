summary: Volume has no source
severity: error
default: on
since: 0.1.0
concern: function
class: value
docs: |
  The API server turns a volume without a source into an `emptyDir`. The pod starts, but its data is lost with it. The
  usual cause is wrong indentation or an empty template.

  Add the source next to `name`. If you want an empty directory, set `emptyDir: {}`.

  Case `projected` (a warning) reports a projected source that provides no files, because it is empty or its feature
  gate is off.
links:
  - https://kubernetes.io/docs/concepts/storage/volumes/
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir

target: pod
needs: [volumes]
cases:
  projected: { severity: warning, server: warns }
help: |
  add a volume source:
  volumes:
    - name: data
      persistentVolumeClaim: { claimName: data }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        containers:
          - name: db
            image: registry.example/db:16.4
            volumeMounts: [{ name: data, mountPath: /data }]
            #                                       ----- data written here is ephemeral
        volumes:
          - name: data
          # ^^^^ volume `data` has no source, so it becomes an `emptyDir`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
        volumes:
          - name: conf
            configMap:
          # ^^^^^^^^^ volume `conf` has a null `configMap`, so it becomes an `emptyDir`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: mixed }
      spec:
        containers:
          - name: mixed
            image: registry.example/mixed:1.4.2
        volumes:
          - name: all
            #     ^^^ warning: projected volume `all` has an empty or unsupported source
            projected:
              sources:
                - configMap: { name: settings }
                - {}
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        containers:
          - name: db
            image: registry.example/db:16.4
            volumeMounts: [{ name: data, mountPath: /data }, { name: tmp, mountPath: /tmp }, { name: run, mountPath: /run }]
        volumes:
          - name: data
            persistentVolumeClaim: { claimName: db }
          - name: tmp
            emptyDir:
          - name: run
            emptyDir: {}
    - |
      # Filled in before it is applied.
      apiVersion: v1
      kind: Pod
      metadata: { name: later }
      spec:
        containers:
          - name: later
            image: registry.example/later:1.4.2
        volumes:
          - name: '${VOLUME}'
          - name: conf
            '${SOURCE}':
    - |
      # A claim template replaces the volume with the same name.
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: search }
      spec:
        serviceName: search
        selector: { matchLabels: { app: search } }
        template:
          metadata: { labels: { app: search } }
          spec:
            containers:
              - name: search
                image: registry.example/search:1.4.2
                volumeMounts: [{ name: data, mountPath: /data }]
            volumes:
              - name: data
        volumeClaimTemplates:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Gi } } }
