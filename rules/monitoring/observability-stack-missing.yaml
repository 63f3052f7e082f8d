summary: Cluster does not collect metrics or logs
severity: warning
default: on
since: 0.1.0
docs: |
  Without log collection, logs are lost with their pod. Without metrics, a failed node can go unnoticed for days.

  The rule applies only to clusters that `seaworthy.yaml` declares complete. It reports metrics and logs separately, and
  a missing metrics server if anything scales on CPU or memory. It recognizes collectors by their images, charts and
  custom resources. With `managed:`, it assumes that the provider collects metrics and logs.
links:
  - https://kubernetes.io/docs/concepts/cluster-administration/logging/
  - https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-usage-monitoring/
help: deploy metrics and log collectors, or set `managed:` in `seaworthy.yaml`
cases:
  metrics: {}
  logs: {}
  metrics-server: {help: "deploy metrics-server, or scale on other metrics"}
examples:
  bad:
    - text: |
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: collector, namespace: logs}
        #                ^^^^^^^^^ cluster `prod` has no metrics collector
        spec:
          selector: {matchLabels: {app: collector}}
          template: {metadata: {labels: {app: collector}}, spec: {containers: [{name: collector, image: "fluent/fluent-bit:4.0.3"}]}}
      config: |
        clusters: [{name: prod, paths: ["**"], complete: true}]
    - text: |
        apiVersion: monitoring.coreos.com/v1
        kind: Prometheus
        metadata: {name: k8s, namespace: monitoring}
        spec: {replicas: 2}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api, namespace: shop}
        #                ^^^ cluster `prod` has no log collector
        spec:
          selector: {matchLabels: {app: api}}
          template: {metadata: {labels: {app: api}}, spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0"}]}}
        ---
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: scaler, namespace: shop}
        #                ^^^^^^ HorizontalPodAutoscaler `scaler` needs a metrics server in cluster `prod`
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}
          maxReplicas: 5
          metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}]
      config: |
        clusters: [{name: prod, paths: ["**"], complete: true}]
  good:
    - text: |
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: alloy, namespace: monitoring}
        spec:
          selector: {matchLabels: {app: alloy}}
          template: {metadata: {labels: {app: alloy}}, spec: {containers: [{name: alloy, image: "grafana/alloy:v1.10.0"}]}}
      config: |
        clusters: [{name: prod, paths: ["**"], complete: true}]
    - text: |
        # The provider does it.
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api, namespace: shop}
        spec:
          selector: {matchLabels: {app: api}}
          template: {metadata: {labels: {app: api}}, spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0"}]}}
      config: |
        clusters: [{name: prod, paths: ["**"], complete: true, managed: gke}]
    - |
      # The cluster is not declared complete.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: shop}
      spec:
        selector: {matchLabels: {app: api}}
        template: {metadata: {labels: {app: api}}, spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0"}]}}
