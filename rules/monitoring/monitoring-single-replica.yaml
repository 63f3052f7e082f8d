summary: Monitoring does not survive a node failure
severity: info
default: opt-in
since: 0.1.0
docs: |
  If the node with the only Prometheus or Alertmanager pod fails, you get no alert. Monitoring resumes only after the
  volume is released and the pod is rescheduled.

  Run two Prometheus replicas and two or three Alertmanager replicas on different nodes. The operator does not spread
  them by default (case `spread`). In a small cluster, one replica with an external heartbeat can be enough.
links:
  - https://prometheus-operator.dev/docs/platform/high-availability/
help: |
  run at least two replicas on different nodes:
  replicas: 2
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels:
          app.kubernetes.io/name: prometheus
cases:
  single: {}
  spread: {}
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main, namespace: monitoring}
      spec: {replicas: 1}
      #                ^ Alertmanager `main` has a single replica and stops when its node fails
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {retention: 10d}
      #^^^ Prometheus `k8s` has a single replica and stops when its node fails
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {replicas: 2}
      #^^^ all 2 replicas of Prometheus `k8s` can run on one node
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: prometheus, namespace: monitoring}
      spec:
        replicas: 1
        #         ^ Deployment `prometheus` has a single replica and stops when its node fails
        selector: {matchLabels: {app: prometheus}}
        template:
          metadata: {labels: {app: prometheus}}
          spec: {containers: [{name: prometheus, image: "prom/prometheus:v3.5.0"}]}
    - |
      # Replicas from a chart's values.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: monitoring, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack, version: 77.0.0, sourceRef: {kind: HelmRepository, name: prometheus}}}
        values:
          alertmanager: {enabled: false}
          prometheus:
            prometheusSpec: {replicas: 1}
            #                          ^ Prometheus of HelmRelease `monitoring` has a single replica
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main, namespace: monitoring}
      spec:
        replicas: 3
        topologySpreadConstraints:
          - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {alertmanager: main}}}
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {replicas: 2, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: []}}}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: unknown, namespace: monitoring}
      spec: {replicas: "${REPLICAS}"}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: exporter, namespace: monitoring}
      spec:
        replicas: 1
        selector: {matchLabels: {app: exporter}}
        template:
          metadata: {labels: {app: exporter}}
          spec: {containers: [{name: exporter, image: "prom/blackbox-exporter:v0.27.0"}]}
