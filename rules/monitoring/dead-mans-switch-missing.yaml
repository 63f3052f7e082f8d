summary: Monitoring has no external heartbeat
severity: warning
default: on
since: 0.1.0
docs: |
  Monitoring inside a cluster cannot report its own failure. The `Watchdog` alert solves this: it always fires, and an
  external service pages you when it stops arriving.

  - `dropped`: the alert is discarded.
  - `unrouted`: it has no dedicated route.
  - `in-cluster`: its receiver runs in the same cluster.
  - `rare`: it repeats too rarely.

  Remote write to an external system, or a job that calls a heartbeat service, also satisfies the rule. A URL in a
  Secret is assumed to be external. Chart defaults have severity `info`.
links:
  - https://runbooks.prometheus-operator.dev/runbooks/general/watchdog/
  - https://prometheus.io/docs/alerting/latest/configuration/#route
help: |
  send the alert to an external heartbeat service every few minutes:
  routes:
    - receiver: heartbeat
      matchers: ["alertname = Watchdog"]
      group_interval: 1m
      repeat_interval: 2m
cases:
  dropped: {}
  unrouted: {}
  in-cluster: {}
  rare: {}
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: main, namespace: monitoring}
      spec:
        route:
          receiver: slack
          routes:
            - receiver: "null"
              #         ^^^^^^ the heartbeat alert goes to receiver `null`, which has no integration
              matchers: [{name: alertname, value: Watchdog, matchType: "="}]
        receivers:
          - name: "null"
          - name: slack
            slackConfigs: [{channel: "#ops", apiURL: {name: slack, key: url}}]
    - |
      # The alert has no route. In chart defaults, the severity is `info`.
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      stringData:
        alertmanager.yaml: |
          route:
            receiver: oncall
            #         ^^^^^^ Secret `alertmanager-main` has no route for the heartbeat alert
          receivers:
            - name: oncall
              pagerduty_configs: [{routing_key_file: /etc/pagerduty/key}]
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: alertmanager, namespace: monitoring}
      data:
        alertmanager.yml: |
          route:
            receiver: oncall
            repeat_interval: 12h
            #                ^^^ the heartbeat alert reaches receiver `heartbeat` only every `12h`
            routes: [{receiver: heartbeat, match_re: {alertname: "Watchdog|InfoInhibitor"}}]
          receivers:
            - {name: oncall, opsgenie_configs: [{}]}
            - {name: heartbeat, webhook_configs: [{url: "https://hc.example.net/ping/1"}]}
    - |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: alertmanager, namespace: monitoring}
      data:
        alertmanager.yml: |
          route: {receiver: oncall, routes: [{receiver: heartbeat, match: {alertname: Watchdog}, repeat_interval: 1m}]}
          receivers:
            - {name: oncall, opsgenie_configs: [{}]}
            - name: heartbeat
              webhook_configs:
                - url: http://heart.monitoring.svc:8080/ping
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ the heartbeat alert goes to receiver `heartbeat` in the same cluster
  good:
    - |
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: main, namespace: monitoring}
      spec:
        route:
          receiver: slack
          routes:
            - {receiver: heartbeat, repeatInterval: 2m, groupInterval: 1m, matchers: [{name: alertname, value: Watchdog, matchType: "="}]}
        receivers:
          - name: heartbeat
            webhookConfigs: [{urlSecret: {name: heartbeat, key: url}}]
          - name: slack
            slackConfigs: [{channel: "#ops", apiURL: {name: slack, key: url}}]
    - |
      # An external system notices when the metrics stop.
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      stringData:
        alertmanager.yaml: |
          route: {receiver: oncall}
          receivers: [{name: oncall, pagerduty_configs: [{routing_key_file: /etc/pagerduty/key}]}]
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: monitoring}
      spec: {remoteWrite: [{url: "https://metrics.example.net/api/v1/push"}]}
    - |
      # A team's routes match only alerts from its namespace.
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: team, namespace: shop}
      spec:
        route: {receiver: chat}
        receivers: [{name: chat, slackConfigs: [{channel: "#shop", apiURL: {name: slack, key: url}}]}]
