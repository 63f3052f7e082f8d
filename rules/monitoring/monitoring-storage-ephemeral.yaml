summary: Metrics are stored on an ephemeral volume
severity: warning
default: on
since: 0.1.0
docs: |
  Without a persistent volume, Prometheus loses all metrics when its pod is rescheduled, including those of the incident
  that caused it. The operator and kube-prometheus-stack use an `emptyDir` by default.

  With `remoteWrite` or Thanos, the severity is `info`. Agents are skipped. The opt-in case `alertmanager` covers
  Alertmanager, which loses its silences and resends every alert.
links:
  - https://prometheus-operator.dev/docs/platform/storage/
  - https://prometheus.io/docs/prometheus/latest/storage/
help: |
  use a PersistentVolumeClaim:
  storage:
    volumeClaimTemplate:
      spec:
        resources:
          requests:
            storage: 50Gi
cases:
  resource: {}
  alertmanager: {default: opt-in, severity: info}
  workload: {help: "mount a PersistentVolumeClaim at the data directory"}
  release: {help: "set `prometheus.prometheusSpec.storageSpec.volumeClaimTemplate`"}
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec:
      #^^^ Prometheus `k8s` stores its metrics in an `emptyDir`
        replicas: 2
        serviceAccountName: prometheus-k8s
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main, namespace: monitoring}
      spec:
      #^^^ info: Alertmanager `main` stores its silences in an `emptyDir`
        replicas: 3
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: prometheus}
      spec:
        selector: {matchLabels: {app: prometheus}}
        template:
          metadata: {labels: {app: prometheus}}
          spec:
            containers:
              - name: server
                image: quay.io/prometheus/prometheus:v3.4.1
                args: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/data]
                volumeMounts: [{name: data, mountPath: /data}]
            volumes:
              - name: data
                emptyDir: {}
      #         ^^^^^^^^ container `server` stores metrics (`/data`) on ephemeral storage
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kube-prometheus-stack, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values:
          prometheus:
            prometheusSpec:
            #^^^^^^^^^^^^^ Prometheus of HelmRelease `kube-prometheus-stack` stores its metrics in an `emptyDir`
              retention: 30d
    - |
      # The metrics are also sent elsewhere.
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec:
        remoteWrite: [{url: "https://metrics.example.net/api/v1/push"}]
        storage:
          emptyDir: {sizeLimit: 5Gi}
      #   ^^^^^^^^ info: Prometheus `k8s` stores its metrics in an `emptyDir`
    - path: apps/prometheus.yaml
      text: |
        # Argo CD takes the values from a file of the repository.
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: kube-prometheus-stack, namespace: argocd}
        spec:
          project: default
          destination: {server: "https://kubernetes.default.svc", namespace: monitoring}
          sources:
            - repoURL: https://prometheus-community.github.io/helm-charts
              chart: kube-prometheus-stack
              targetRevision: 78.2.1
              helm:
                valueFiles: [$values/values/prometheus/all.yaml, $values/values/prometheus/production.yaml]
                parameters: [{name: prometheus.prometheusSpec.replicas, value: "2"}]
            - {repoURL: "https://git.example/operations/cluster.git", targetRevision: main, ref: values}
      files:
        values/prometheus/all.yaml: |
          grafana: {enabled: false}
          prometheus: {prometheusSpec: {retention: 30d}}
        values/prometheus/production.yaml: |
          prometheus:
            prometheusSpec:
          # ^^^^^^^^^^^^^^ Prometheus of Application `kube-prometheus-stack` stores its metrics in an `emptyDir`
              retention: 10d
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kube-prometheus-stack, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        valuesFrom: [{kind: ConfigMap, name: prometheus}, {kind: Secret, name: passwords}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: prometheus, namespace: monitoring}
      data:
        values.yaml: |
          prometheus:
            prometheusSpec:
              storageSpec:
                emptyDir: {sizeLimit: 20Gi}
          #     ^^^^^^^^ Prometheus of HelmRelease `kube-prometheus-stack` stores its metrics in an `emptyDir`
  good:
    - |
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec:
        replicas: 2
        retentionSize: 45GB
        storage: {volumeClaimTemplate: {spec: {storageClassName: fast, resources: {requests: {storage: 50Gi}}}}}
      ---
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: PrometheusAgent
      metadata: {name: agent, namespace: monitoring}
      spec: {replicas: 2}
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
              - {name: server, image: "prom/prometheus:v3.4.1", volumeMounts: [{name: data, mountPath: /prometheus}]}
              - {name: agent, image: "prom/prometheus:v3.4.1", args: [--agent]}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}]
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kube-prometheus-stack, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        valuesFrom: [{kind: ConfigMap, name: storage}]
        values: {grafana: {enabled: false}}
    - |
      # The second ConfigMap overrides the storage.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kube-prometheus-stack, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        valuesFrom: [{kind: ConfigMap, name: all}, {kind: ConfigMap, name: production, valuesKey: storage.yaml}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: all, namespace: monitoring}
      data:
        values.yaml: |
          prometheus: {prometheusSpec: {retention: 10d, storageSpec: {emptyDir: {}}}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: production, namespace: monitoring}
      data:
        storage.yaml: |
          prometheus:
            prometheusSpec:
              storageSpec:
                emptyDir: null
                volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}
