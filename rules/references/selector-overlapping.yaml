summary: Two workloads select each other's pods
severity: warning
default: on
since: 0.1.0
concern: function
class: conflict
docs: |
  If two selectors overlap, everything that uses labels mixes up the pods: Services, autoscalers, disruption budgets and
  `kubectl logs deploy/…`. Kubernetes documents the behavior as undefined. The usual cause is a copied Deployment with
  only its name changed.

  DaemonSets for different nodes are skipped. Workloads in different files of one directory might be alternatives, so
  they appear only with `--show possible`.

  Case `service` (info) reports a Service that selects two workloads, although only one has its numeric target port. A
  named port avoids this.
links:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#selector
target: object
help: add a unique label to the selector and the pod template
cases:
  workload: {}
  service: {severity: info}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: worker-a, namespace: shop}
      #                -------- Deployment `worker-a` defined here
      spec:
        selector: {matchLabels: {app: worker}}
        template:
          metadata: {labels: {app: worker}}
          spec: {containers: [{name: worker, image: "ghcr.io/example/worker:1.0.0"}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: worker-b, namespace: shop}
      spec:
        serviceName: worker
        selector: {matchLabels: {app: worker}}
      # ^^^^^^^^ StatefulSet `worker-b` and Deployment `worker-a` select each other's pods
        template:
          metadata: {labels: {app: worker}}
          spec: {containers: [{name: worker, image: "ghcr.io/example/worker:1.0.0"}]}
    - text: |
        apiVersion: v1
        kind: Service
        metadata: {name: shop}
        spec:
          selector: {app: shop}
        # ^^^^^^^^ info: Service `shop` selects both `cache` and `web`, which have different ports
          ports: [{port: 80, targetPort: 8080}]
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cache}
        spec:
          selector: {matchLabels: {app: shop, tier: cache}}
          template:
            metadata: {labels: {app: shop, tier: cache}}
            #          ------ the pods of Deployment `cache`
            spec: {containers: [{name: cache, image: "ghcr.io/example/cache:1.0.0", ports: [{containerPort: 6379}]}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        #                --- Deployment `web` defined here
        spec:
          selector: {matchLabels: {app: shop, tier: web}}
          template:
            metadata: {labels: {app: shop, tier: web}}
            #          ------ the pods of Deployment `web`
            spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0", ports: [{containerPort: 8080}]}]}
      files:
        other.yaml: |
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: web-with-disk}
          spec:
            serviceName: web
            selector: {matchLabels: {app: shop, tier: web}}
          # ^^^^^^^^ info: possible: StatefulSet `web-with-disk` and Deployment `web` select each other's pods
            template:
              metadata: {labels: {app: shop, tier: web}}
              spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0", ports: [{containerPort: 8080}]}]}
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: worker-a, namespace: shop}
      spec:
        selector: {matchLabels: {app: worker, queue: a}}
        template:
          metadata: {labels: {app: worker, queue: a}}
          spec: {containers: [{name: worker, image: "ghcr.io/example/worker:1.0.0"}]}
      ---
      # The overlap is in one direction only.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: worker-b, namespace: shop}
      spec:
        selector: {matchLabels: {app: worker}}
        template:
          metadata: {labels: {app: worker, queue: b}}
          spec: {containers: [{name: worker, image: "ghcr.io/example/worker:1.0.0"}]}
      ---
      # Another namespace.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: worker-a, namespace: test}
      spec:
        selector: {matchLabels: {app: worker, queue: a}}
        template:
          metadata: {labels: {app: worker, queue: a}}
          spec: {containers: [{name: worker, image: "ghcr.io/example/worker:1.0.0"}]}
    - |
      # One DaemonSet per operating system, and a canary next to its stable version.
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent-linux}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec: {nodeSelector: {kubernetes.io/os: linux}, containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0"}]}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent-windows}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec: {nodeSelector: {kubernetes.io/os: windows}, containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web, track: stable}}
        template:
          metadata: {labels: {app: web, track: stable}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0", ports: [{name: http, containerPort: 80}]}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-canary}
      spec:
        selector: {matchLabels: {app: web, track: canary}}
        template:
          metadata: {labels: {app: web, track: canary}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.1.0", ports: [{name: http, containerPort: 8080}]}]}
