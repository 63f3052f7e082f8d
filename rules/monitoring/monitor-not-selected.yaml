summary: Monitor or rule is not selected by any Prometheus
severity: warning
default: on
since: 0.1.0
docs: |
  Prometheus silently ignores a ServiceMonitor, PodMonitor, Probe, ScrapeConfig or PrometheusRule that does not match
  its selectors. The targets are never scraped, and the alerts never fire.

  An empty selector (`{}`) matches everything, and a missing selector matches nothing. A missing namespace selector
  matches only the Prometheus namespace. kube-prometheus-stack requires its release label unless you set
  `serviceMonitorSelectorNilUsesHelmValues: false`.

  The rule applies if the file set has a Prometheus, PrometheusAgent or ThanosRuler, and no other agent that reads
  monitors.
links:
  - https://prometheus-operator.dev/docs/platform/troubleshooting/#troubleshooting-servicemonitor-changes
  - https://prometheus-operator.dev/docs/api-reference/api/#monitoring.coreos.com/v1.PrometheusSpec
help: add the label that Prometheus selects, or set its selector to `{}`
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec:
        serviceMonitorNamespaceSelector: {}
        serviceMonitorSelector: {matchLabels: {release: kube-prometheus-stack}}
        #--------------------- selector does not match
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: shop, namespace: shop, labels: {app: shop}}
      #                ^^^^ ServiceMonitor `shop` is not selected by any Prometheus
      spec: {selector: {matchLabels: {app: shop}}, endpoints: [{port: metrics}]}
    - |
      # A missing selector matches no rules. Other namespaces are not selected.
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      #                --- `podMonitorSelector` is not set
      spec:
        ruleSelector: {}
        #----------- selector does not match
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata: {name: api, namespace: monitoring}
      #                ^^^ PodMonitor `api` is not selected by any Prometheus
      spec: {selector: {}, podMetricsEndpoints: [{port: metrics}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: {name: shop, namespace: shop}
      #                ^^^^ PrometheusRule `shop` is not selected by any Prometheus
      spec: {groups: []}
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec:
        serviceMonitorNamespaceSelector: {}
        serviceMonitorSelector: {matchLabels: {release: kube-prometheus-stack}}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: shop, namespace: shop, labels: {app: shop, release: kube-prometheus-stack}}
      spec: {selector: {matchLabels: {app: shop}}, endpoints: [{port: metrics}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: shop, labels: {app: shop}}
      spec: {selector: {app: shop}, ports: [{name: metrics, port: 9090}]}
    - |
      # One of the two might select it, because the namespace's labels are unknown.
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: platform, namespace: monitoring}
      spec: {serviceMonitorSelector: {matchLabels: {team: platform}}}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: teams, namespace: monitoring}
      spec: {serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: {matchLabels: {monitored: "yes"}}}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: shop, namespace: shop}
      spec: {selector: {matchLabels: {app: shop}}, endpoints: [{port: metrics}]}
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: {name: shop, namespace: shop}
      spec: {groups: []}
