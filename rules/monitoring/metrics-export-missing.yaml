summary: Metrics are stored only in the monitored cluster
severity: info
default: opt-in
since: 0.1.0
docs: |
  When a cluster is down, you need the metrics from its last minutes. If Prometheus stores them only locally, they are
  unavailable and cannot trigger alerts.

  Send cluster health metrics to an external system with `remoteWrite`, or upload blocks with Thanos. The rule cannot
  detect federation by an external Prometheus. It skips clusters with the role `tools` or `monitoring`.
links:
  - https://prometheus-operator.dev/docs/api-reference/api/#monitoring.coreos.com/v1.RemoteWriteSpec
  - https://thanos.io/tip/components/sidecar.md/
help: |
  send metrics to an external system:
  remoteWrite:
    - url: https://metrics.example.net/api/v1/push
cases:
  resource: {}
  release: {}
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec:
      #^^^ Prometheus `k8s` stores metrics only in the cluster that it monitors
        replicas: 2
        storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}}
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: monitoring, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack, version: 77.0.0, sourceRef: {kind: HelmRepository, name: prometheus}}}
        values:
          prometheus:
            prometheusSpec:
      #     ^^^^^^^^^^^^^^ HelmRelease `monitoring` stores metrics only in the cluster that it monitors
              retention: 10d
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {replicas: 2, remoteWrite: [{url: "https://metrics.example.net/api/v1/push"}]}
    - config: |
        clusters:
          - {name: watch, paths: [.], role: monitoring}
      text: |
        # A monitoring cluster, and a release with incomplete values.
        apiVersion: monitoring.coreos.com/v1
        kind: Prometheus
        metadata: {name: k8s, namespace: monitoring}
        spec: {replicas: 2}
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: monitoring, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack, version: 77.0.0, sourceRef: {kind: HelmRepository, name: prometheus}}}
        valuesFrom: [{kind: ConfigMap, name: values}]
        values: {grafana: {enabled: true}}
