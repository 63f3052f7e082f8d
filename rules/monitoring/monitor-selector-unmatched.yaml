summary: Monitor selector matches nothing
severity: warning
default: on
since: 0.1.0
concern: function
class: selector
docs: |
  A ServiceMonitor matches the labels in a Service's `metadata`, not its pod selector. A PodMonitor matches pod labels.
  Both search their own namespace by default. If nothing matches, nothing is scraped.

  The rule reports a monitor if a label is one letter off, or if `seaworthy.yaml` declares the cluster complete. It also
  does so if the file set has other candidates in the namespace and no operator that could create more. It skips
  control-plane monitors and those listed under `external:`.

  - `possible`: there are no candidates, or an operator might create them. Use `--show possible` to see these.
  - `everything` (opt-in): an empty selector matches the whole namespace, which is rarely intended.
links:
  - https://prometheus-operator.dev/docs/platform/troubleshooting/#troubleshooting-servicemonitor-changes
  - https://prometheus-operator.dev/docs/api-reference/api/#monitoring.coreos.com/v1.ServiceMonitorSpec
needs: [monitoring.coreos.com/*]
peers:
  kube-linter: [dangling-servicemonitor]
  monokle: [LNK001]
help: match the target's `metadata.labels`, and list its namespace in `namespaceSelector`
params: {external: []}
cases:
  near-miss: {}
  unmatched: {}
  possible: {severity: info}
  everything:
    severity: info
    default: opt-in
    help: |
      match the target's `metadata.labels`:
      selector:
        matchLabels: {app: web}
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: shop, namespace: shop}
      spec:
        selector:
        #^^^^^^^ ServiceMonitor `shop` selects no Service, so nothing is scraped
          matchLabels: {app: checkuot}
        endpoints: [{port: metrics}]
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: checkout
        namespace: shop
        labels:
          app: checkout
          #    -------- did you mean `checkout`?
      spec: {selector: {app: checkout}, ports: [{name: metrics, port: 9090}]}
    - |
      # The monitor repeats the pod selector of an unlabeled Service. Another Service is in a different namespace.
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: api, namespace: shop}
      spec:
        selector: {matchLabels: {app: api}}
        #^^^^^^^ ServiceMonitor `api` selects no Service, so nothing is scraped
        endpoints: [{port: metrics}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: shop}
      #                --- this Service does not match
      spec: {selector: {app: api}, ports: [{name: metrics, port: 9090}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: other, labels: {app: api}}
      spec: {selector: {app: api}, ports: [{name: metrics, port: 9090}]}
    - text: |
        apiVersion: monitoring.coreos.com/v1
        kind: PodMonitor
        metadata: {name: api, namespace: shop}
        spec:
          selector: {matchLabels: {app: api}}
          #^^^^^^^ PodMonitor `api` selects no pod, so nothing is scraped
          podMetricsEndpoints: [{port: metrics}]
      config: |
        clusters: [{name: shop, paths: ["**"], complete: true}]
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: all, namespace: shop}
      spec:
        selector: {}
        #^^^^^^^ info: ServiceMonitor `all` selects every Service in its namespace
        endpoints: [{port: metrics}]
    - |
      # Its Services are elsewhere.
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: api, namespace: monitoring}
      spec:
        namespaceSelector: {matchNames: [shop]}
        selector: {matchLabels: {app: api}}
        #^^^^^^^ info: possible: ServiceMonitor `api` selects no Service, so nothing is scraped
        endpoints: [{port: metrics}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: other, namespace: monitoring, labels: {app: other}}
      spec: {selector: {app: other}, ports: [{name: metrics, port: 9090}]}
    - |
      # An operator creates the Services.
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: logs, namespace: logs}
      spec:
        selector: {matchLabels: {app: collector-monitoring}}
        #^^^^^^^ info: possible: ServiceMonitor `logs` selects no Service, so nothing is scraped
        endpoints: [{port: metrics}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: ui, namespace: logs, labels: {app: ui}}
      spec: {selector: {app: ui}, ports: [{name: http, port: 80}]}
      ---
      apiVersion: opentelemetry.io/v1beta1
      kind: OpenTelemetryCollector
      metadata: {name: collector, namespace: logs}
      spec: {mode: daemonset}
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: api, namespace: monitoring}
      spec:
        namespaceSelector: {any: true}
        selector: {matchLabels: {app: api}}
        endpoints: [{port: metrics}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: shop, labels: {app: api}}
      spec: {selector: {app: api}, ports: [{name: metrics, port: 9090}]}
    - |
      # A control-plane monitor.
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: kube-controller-manager, namespace: monitoring}
      spec:
        selector: {matchLabels: {k8s-app: kube-controller-manager}}
        endpoints: [{port: metrics}]
