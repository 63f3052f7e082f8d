summary: Running pods do not get the changed configuration
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  The change edits a ConfigMap or Secret that a container reads through environment variables or a `subPath` mount.
  Neither is updated while the pod runs, and the change does not restart the pod. The new value takes effect at some
  later restart, one pod at a time.

  Run `kubectl rollout restart` after the deployment. For a lasting fix, use a `configMapGenerator`, a checksum
  annotation or a reloader.

  Other mounts are updated in place and are not reported.

  This rule needs `--since` or `--diff-base`.
links:
  - https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically

help: run `kubectl rollout restart`, or add a checksum annotation to the pod template

examples:
  bad:
    - text: |
        # The level was `info` before.
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: env }
        data: { LEVEL: debug }
        #       ^^^^^ Deployment `web` keeps the old value from ConfigMap `env` until it restarts
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4", envFrom: [{ configMapRef: { name: env } }] }]
              #                                                                             --- read only at startup
      was: { "debug": "info" }
    - text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: env }
        data: { LEVEL: debug }
        #       ^^^^^ Deployment `web` keeps the old value from ConfigMap `env` until it restarts
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4", volumeMounts: [{ name: env, mountPath: /level, subPath: LEVEL }] }]
              volumes: [{ name: env, configMap: { name: env } }]
              #                                         --- read only at startup
      was: { "debug": "info" }
  good:
    - text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: env }
        data: { LEVEL: debug }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web, annotations: { reloader.stakater.com/auto: "true" } }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4", envFrom: [{ configMapRef: { name: env } }] }]
      was: { "debug": "info" }
    - text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: env }
        data: { LEVEL: debug }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4", envFrom: [{ configMapRef: { name: env } }] }]
      was: { "debug": "info", "1.4": "1.3" }
    - text: |
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: env }
        data: { LEVEL: debug }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4", volumeMounts: [{ name: env, mountPath: /level }] }]
              volumes: [{ name: env, configMap: { name: env } }]
      was: { "debug": "info" }
