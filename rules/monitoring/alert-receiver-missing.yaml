summary: Alerts are not sent to anyone
severity: error
default: on
since: 0.1.0
docs: |
  Alertmanager discards notifications for receivers without an integration. This is the default in kube-prometheus
  (`Default`, `Watchdog`, `Critical`) and kube-prometheus-stack (`null`). The cluster looks monitored but never pages
  anyone.

  The rule reads the configuration from Secrets, ConfigMaps, AlertmanagerConfig, VMAlertmanager and
  kube-prometheus-stack values. It skips encrypted and external configuration.

  - `chart-default` (warning): the chart uses its defaults, which you might override at installation.
  - `critical` (warning): other alerts are delivered, but critical alerts are not.
  - If Prometheus also uses another Alertmanager, the severity is `info`.
links:
  - https://prometheus.io/docs/alerting/latest/configuration/
  - https://prometheus-operator.dev/docs/developer/alerting/
  - https://github.com/prometheus-operator/kube-prometheus/blob/main/manifests/alertmanager-secret.yaml
help: |
  add an integration to a receiver and route critical alerts to it:
  receivers:
    - name: oncall
      pagerduty_configs:
        - routing_key_file: /etc/alertmanager/secrets/pagerduty/key
silences: [dead-mans-switch-missing, alert-receiver-in-cluster]
cases:
  nobody: {}
  chart-default: {severity: warning}
  critical: {severity: warning}
examples:
  bad:
    - |
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      stringData:
        alertmanager.yaml: |
          route:
            receiver: Default
            #         ^^^^^^^ alerts are discarded: `Default` and all other receivers have no integration
            routes: [{receiver: Critical, matchers: ["severity = critical"]}]
          receivers: [{name: Default}, {name: Critical}, {name: "null"}]
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main, namespace: monitoring}
      spec: {replicas: 3}
    - |
      # The same in base64.
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      data:
        alertmanager.yaml: cm91dGU6IHtyZWNlaXZlcjogIm51bGwifQpyZWNlaXZlcnM6IFt7bmFtZTogIm51bGwifV0K
        #                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ alerts are discarded: `null` and all other receivers have no integration
    - |
      # A rendered chart, and a release with default values.
      # Source: prometheus/charts/alertmanager/templates/configmap.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: prometheus-alertmanager}
      data:
        alertmanager.yml: |
          receivers:
          - name: default-receiver
          route:
            receiver: default-receiver
            #         ^^^^^^^^^^^^^^^^ warning: alerts are discarded: `default-receiver` and all other receivers have no integration
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kube-prometheus-stack, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack, version: 75.0.0}}
        values:
        #^^^^^ warning: HelmRelease `kube-prometheus-stack` sends all alerts to the default `null` receiver
          grafana: {enabled: false}
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: alertmanager}
      data:
        alertmanager.yml: |
          route:
            receiver: chat
            routes:
              - match: {severity: critical}
                receiver: pager
                #         ^^^^^ warning: critical alerts go to receiver `pager`, which has no integration
          receivers:
            - name: chat
              slack_configs: [{channel: "#ops"}]
            - name: pager
  good:
    - |
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      stringData:
        alertmanager.yaml: |
          route: {receiver: oncall, routes: [{receiver: heartbeat, matchers: ["alertname = Watchdog"], repeat_interval: 1m}]}
          receivers:
            - name: oncall
              pagerduty_configs: [{routing_key_file: /etc/alertmanager/secrets/pd/key}]
            - name: heartbeat
              webhook_configs: [{url_file: /etc/alertmanager/secrets/hc/url}]
    - |
      # A team's configuration receives its own alerts. Another configuration is encrypted.
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      stringData:
        alertmanager.yaml: |
          route: {receiver: "null"}
          receivers: [{name: "null"}]
      ---
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: team, namespace: shop}
      spec:
        route: {receiver: chat}
        receivers: [{name: chat, slackConfigs: [{channel: "#shop", apiURL: {name: slack, key: url}}]}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-other, namespace: monitoring}
      stringData:
        alertmanager.yaml: ENC[AES256_GCM,data:c29tZXRoaW5n,type:str]
    - |
      # The values define receivers, disable Alertmanager, or refer to external configuration.
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: told, namespace: monitoring}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values: {alertmanager: {alertmanagerSpec: {alertmanagerConfiguration: {name: main}}}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: "off"}
      spec:
        source: {chart: kube-prometheus-stack, helm: {valuesObject: {alertmanager: {enabled: false}}}}
