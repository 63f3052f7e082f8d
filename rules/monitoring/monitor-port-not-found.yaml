summary: Monitor refers to a port that does not exist
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  A ServiceMonitor refers to a Service port by name. A PodMonitor, and any `targetPort`, refers to a container port.
  With a wrong name, the target is silently missing from Prometheus. Common mistakes are the port number, an old name,
  or the container's port name instead of the Service's.

  The rule applies only if the monitor selects an object in the file set.
links:
  - https://prometheus-operator.dev/docs/developer/getting-started/
  - https://prometheus-operator.dev/docs/platform/troubleshooting/
needs: [monitoring.coreos.com/*]
help: use the Service's port name, or the container's for a PodMonitor
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: shop, namespace: shop}
      spec:
        selector: {matchLabels: {app: shop}}
        endpoints:
          - port: http-metrics
      #           ^^^^^^^^^^^^ Service `shop` has no port named `http-metrics`, so it is not scraped
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: shop, labels: {app: shop}}
      #                ---- selected by the monitor
      spec: {selector: {app: shop}, ports: [{name: metrics, port: 9090, targetPort: http-metrics}]}
    - |
      # A container's port, and a Service whose one port has no name.
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata: {name: api}
      spec:
        selector: {matchExpressions: [{key: app, operator: In, values: [api]}]}
        podMetricsEndpoints:
          - port: prom
      #           ^^^^ Deployment `api` has no port named `prom`, so it is not scraped
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      #                --- selected by the monitor
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0", ports: [{name: http, containerPort: 80}]}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        endpoints:
          - port: http
      #           ^^^^ Service `web` has no port named `http`, so it is not scraped
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, labels: {app: web}}
      #                --- selected by the monitor
      spec: {selector: {app: web}, ports: [{port: 80}]}
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: shop, namespace: shop}
      spec:
        selector: {matchLabels: {app: shop}}
        endpoints: [{port: metrics}, {targetPort: admin}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: shop, labels: {app: shop}}
      spec: {selector: {app: shop}, ports: [{name: metrics, port: 9090}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: shop}
      spec:
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec: {containers: [{name: shop, image: "ghcr.io/example/shop:1.0.0", ports: [{name: admin, containerPort: 81}]}]}
    - |
      # The targets are unknown: another namespace, an operator's Service, and a placeholder.
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: shop, namespace: monitoring}
      spec:
        namespaceSelector: {matchNames: [elsewhere]}
        selector: {matchLabels: {app: shop}}
        endpoints: [{port: other}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: shop, labels: {app: shop}}
      spec: {selector: {app: shop}, ports: [{name: metrics, port: 9090}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: later, namespace: shop}
      spec:
        selector: {matchLabels: {app: shop}}
        endpoints: [{port: "${PORT}"}]
