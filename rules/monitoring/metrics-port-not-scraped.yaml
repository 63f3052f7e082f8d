summary: Metrics port is not scraped
severity: info
default: opt-in
since: 0.1.0
docs: |
  The workload exposes metrics, but no ServiceMonitor or PodMonitor selects it. You will have no history when you
  investigate its first outage. The Prometheus operator ignores the `prometheus.io/scrape` annotation (case
  `annotation`).

  The rule applies if the file set has an operator-managed Prometheus or at least one monitor. It reports nothing if
  there are other scrapers: an agent (Alloy, Datadog, OpenTelemetry), a plain Prometheus or additional scrape
  configurations.
links:
  - https://prometheus-operator.dev/docs/developer/getting-started/
help: |
  add a PodMonitor or ServiceMonitor:
  apiVersion: monitoring.coreos.com/v1
  kind: PodMonitor
  spec:
    selector:
      matchLabels: <labels of the pods>
    podMetricsEndpoints:
      - port: metrics
cases:
  port: {}
  annotation: {}
examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: shop}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}, annotations: {prometheus.io/scrape: "true"}}
          spec:
            containers:
              - name: api
                image: ghcr.io/example/api:1.0.0
                ports: [{name: metrics, containerPort: 9090}]
                #              ^^^^^^^ metrics port `metrics` of Deployment `api` is not scraped
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {podMonitorSelector: {}, podMonitorNamespaceSelector: {}}
    - |
      # The monitor selects another workload, and the annotation is not enough.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: shop}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata:
            labels: {app: api}
            annotations: {prometheus.io/scrape: "true"}
            #             ^^^^^^^^^^^^^^^^^^^^ the Prometheus operator ignores the scrape annotation of Deployment `api`
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0", ports: [{containerPort: 9090}]}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata: {name: web, namespace: shop}
      spec: {selector: {matchLabels: {app: web}}, podMetricsEndpoints: [{port: metrics}]}
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: shop}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0", ports: [{name: metrics, containerPort: 9090}]}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata: {name: api, namespace: shop}
      spec: {selector: {matchLabels: {app: api}}, podMetricsEndpoints: [{port: metrics}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0", ports: [{name: http-metrics, containerPort: 9090}]}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop, labels: {team: shop}}
      spec: {selector: {app: web}, ports: [{name: http-metrics, port: 9090}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: web, namespace: shop}
      spec: {selector: {matchLabels: {team: shop}}, endpoints: [{port: http-metrics}]}
    - |
      # An agent scrapes annotated pods.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: shop}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}, annotations: {prometheus.io/scrape: "true"}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0"}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: alloy, namespace: monitoring}
      spec:
        selector: {matchLabels: {app: alloy}}
        template:
          metadata: {labels: {app: alloy}}
          spec: {containers: [{name: alloy, image: "grafana/alloy:v1.10.0"}]}
