summary: Prometheus retention exceeds its volume size
severity: warning
default: on
since: 0.1.0
docs: |
  Prometheus deletes metrics by age or when they reach `retentionSize`. If that size is close to the volume size, the
  volume fills up first and Prometheus crash-loops. This typically happens weeks after installation.

  Prometheus needs extra space while it writes, so 95% of the volume is already too much. Its `GB` is the same as `Gi`
  in a claim.

  Retention of more than 15 days without a size limit has severity `info` (case `time-alone`).
links:
  - https://prometheus.io/docs/prometheus/latest/storage/#right-sizing-retention-size
  - https://prometheus-operator.dev/docs/api-reference/api/#monitoring.coreos.com/v1.PrometheusSpec
help: set `retentionSize` to 80–85% of the volume size
cases:
  size: {}
  time-alone: {severity: info}
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s}
      spec:
        retention: 90d
        retentionSize: 60GB
        #              ^^^^ Prometheus `k8s` retains up to `60GB`, which fills its `50Gi` volume
        storage:
          volumeClaimTemplate:
            spec:
              resources: {requests: {storage: 50Gi}}
              #                               ---- volume size set here
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: prometheus}
      spec:
        selector: {matchLabels: {app: prometheus}}
        template:
          metadata: {labels: {app: prometheus}}
          spec:
            containers:
              - name: server
                image: prom/prometheus:v3.4.1
                args:
                  - --storage.tsdb.retention.size=8GB
                  # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ StatefulSet `prometheus` retains up to `8GB`, which fills its `8Gi` volume
                volumeMounts: [{name: data, mountPath: /prometheus}]
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
      #                                                                          --- volume size set here
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s}
      spec:
        retention: 90d
        #          ^^^ info: Prometheus `k8s` retains metrics for `90d` without a size limit
        storage:
          volumeClaimTemplate:
            spec:
              resources: {requests: {storage: 50Gi}}
              #                               ---- volume size set here
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s}
      spec:
        retention: 90d
        retentionSize: 42GB
        storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: short}
      spec:
        retention: 7d
        storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 10Gi}}}}}
    - |
      # The volume size is unknown.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: prometheus}
      spec:
        selector: {matchLabels: {app: prometheus}}
        template:
          metadata: {labels: {app: prometheus}}
          spec:
            containers:
              - {name: server, image: "prom/prometheus:v3.4.1", args: [--storage.tsdb.retention.size=8GB], volumeMounts: [{name: data, mountPath: /prometheus}]}
            volumes: [{name: data, persistentVolumeClaim: {claimName: metrics}}]
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: later}
      spec:
        retentionSize: "${SIZE}"
        storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 10Gi}}}}}
