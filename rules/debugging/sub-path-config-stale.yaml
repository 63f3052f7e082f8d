summary: ConfigMap or Secret mounted with `subPath` is never updated
severity: info
default: on
since: 0.1.0
docs: |
  The kubelet updates a mounted ConfigMap or Secret within about a minute. A file mounted with `subPath` is never
  updated, so the container keeps using an old certificate or setting.

  Mount the whole volume in a separate directory, or restart the pods on each change. The rule accepts a checksum
  annotation, a hashed name from kustomize, a reloader, or an `immutable` object.
links:
  - https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
  - https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath
peers:
  datree: [CONTAINER_CVE2021_25741_INCORRECT_SUBPATH_KEY]

target: pod
needs: [subPath, subPathExpr]
help: mount the volume without `subPath`, or restart the pods on each change

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: proxy }
      spec:
        selector: { matchLabels: { app: proxy } }
        template:
          metadata: { labels: { app: proxy } }
          spec:
            containers:
              - name: proxy
                image: registry.example/proxy:1.4.2
                volumeMounts:
                  - { name: conf, mountPath: /etc/proxy/proxy.conf, subPath: proxy.conf }
                  #                                                          ^^^^^^^^^^ container `proxy` never gets updates of ConfigMap `proxy-conf` because of `subPath`
                  - { name: conf, mountPath: /etc/proxy/types.conf, subPath: types.conf }
            volumes: [{ name: conf, configMap: { name: proxy-conf } }]
            #                                          ---------- volume source
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: proxy }
      spec:
        containers:
          - name: proxy
            image: registry.example/proxy:1.4.2
            volumeMounts: [{ name: tls, mountPath: /tls.crt, subPath: tls.crt }]
            #                                                         ^^^^^^^ container `proxy` never gets updates of Secret `proxy-tls` because of `subPath`
        volumes:
          - name: tls
            projected: { sources: [{ secret: { name: proxy-tls } }] }
            #                                        --------- volume source
  good:
    - |
      # A whole directory, part of a disk, and a Job with new pods for each run.
      apiVersion: v1
      kind: Pod
      metadata: { name: proxy }
      spec:
        containers:
          - name: proxy
            image: registry.example/proxy:1.4.2
            volumeMounts:
              - { name: conf, mountPath: /etc/proxy }
              - { name: data, mountPath: /data, subPath: proxy }
        volumes:
          - { name: conf, configMap: { name: proxy-conf } }
          - { name: data, persistentVolumeClaim: { claimName: data } }
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: { name: report }
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: report, image: "registry.example/report:1.4.2", volumeMounts: [{ name: conf, mountPath: /report.conf, subPath: report.conf }] }]
            volumes: [{ name: conf, configMap: { name: report-conf } }]
    - |
      # A checksum; a reloader; a name with a hash; an object that never changes.
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: proxy }
      spec:
        selector: { matchLabels: { app: proxy } }
        template:
          metadata: { labels: { app: proxy }, annotations: { checksum/config: 01ba4719c80b6fe911b091a7c05124b6 } }
          spec:
            containers: [{ name: proxy, image: "registry.example/proxy:1.4.2", volumeMounts: [{ name: conf, mountPath: /proxy.conf, subPath: proxy.conf }] }]
            volumes: [{ name: conf, configMap: { name: proxy-conf } }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api, annotations: { reloader.stakater.com/auto: "true" } }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            containers: [{ name: api, image: "registry.example/api:1.4.2", volumeMounts: [{ name: conf, mountPath: /api.conf, subPath: api.conf }] }]
            volumes: [{ name: conf, configMap: { name: api-conf } }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: registry.example/web:1.4.2
            volumeMounts:
              - { name: conf, mountPath: /web.conf, subPath: web.conf }
              - { name: fixed, mountPath: /fixed.conf, subPath: fixed.conf }
        volumes:
          - { name: conf, configMap: { name: web-conf-6ct58987ht } }
          - { name: fixed, configMap: { name: fixed } }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: fixed }
      immutable: true
      data: { fixed.conf: "on" }
