summary: Change stops all pods of a workload
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  With `replicas: 0`, a workload stops. With the strategy `Recreate`, each rollout stops all pods before it starts new
  ones. Both are easy to miss if they come from a patch or from the values of a chart.

  If the downtime is intended, merge the change: the finding is reported only once. `Recreate` for a single pod with a
  volume claim has the severity `info`. `hpa-replicas-conflict` reports replicas that an autoscaler also sets.

  This rule needs `--since` or `--diff-base`.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#recreate-deployment

help: keep at least one replica, unless the downtime is intended
cases:
  scaled-to-zero: {}
  recreate: { help: "keep `RollingUpdate`, unless two versions must never run together" }

examples:
  bad:
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 0
          #         ^ Deployment `web` is scaled to 0 and stops
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
      was: { "replicas: 0": "replicas: 3" }
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          strategy: { type: Recreate }
          #                 ^^^^^^^^ each rollout of Deployment `web` now stops all its pods first
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
      was: { "Recreate": "RollingUpdate" }
  good:
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 2
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
      was: { "replicas: 2": "replicas: 3" }
    - text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 0
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: web, image: "web:1.4" }]
      was: { "1.4": "1.3" }
