summary: All alert receivers run in the monitored cluster
severity: warning
default: on
since: 0.1.0
docs: |
  If every receiver (chat, ntfy, mail server) runs in the monitored cluster, an ingress, DNS or storage outage also
  blocks its own alert.

  One external receiver satisfies the rule. A relay counts as external if it has an external host or a typical relay
  name. So does a URL that is stored in a Secret.
links:
  - https://prometheus.io/docs/alerting/latest/configuration/
help: send critical alerts directly to a receiver outside the cluster
examples:
  bad:
    - |
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: main, namespace: monitoring}
      spec:
        route: {receiver: chat}
        receivers:
          - name: chat
            webhookConfigs:
              - url: http://mattermost.chat.svc.cluster.local:8065/hooks/abc
      #              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ AlertmanagerConfig `main` sends all alerts to receivers in the same cluster
    - |
      # A receiver addressed by its public name, and a mail server in the cluster.
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      stringData:
        alertmanager.yaml: |
          global: {smtp_smarthost: "postfix.infra:587"}
          route: {receiver: ops}
          receivers:
            - name: ops
              webhook_configs:
                - url: https://chat.example.net/hooks/abc
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Secret `alertmanager-main` sends all alerts to receivers in the same cluster
              email_configs: [{to: ops@example.net}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: chat, namespace: chat}
      spec:
        rules:
          - host: chat.example.net
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: chat, port: {number: 80}}}}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: chat, namespace: chat}
      spec: {selector: {app: chat}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: chat, namespace: chat}
      spec:
        selector: {matchLabels: {app: chat}}
        template:
          metadata: {labels: {app: chat}}
          spec: {containers: [{name: chat, image: "ghcr.io/example/chat:1.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: postfix, namespace: infra}
      spec: {selector: {app: postfix}, ports: [{port: 587}]}
  good:
    - |
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: main, namespace: monitoring}
      spec:
        route: {receiver: chat, routes: [{receiver: page, matchers: [{name: severity, value: critical, matchType: "="}]}]}
        receivers:
          - name: chat
            webhookConfigs: [{url: "http://mattermost.chat.svc.cluster.local:8065/hooks/abc"}]
          - name: page
            pagerdutyConfigs: [{routingKey: {name: pagerduty, key: key}}]
    - |
      # A relay that forwards to an external host.
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main, namespace: monitoring}
      stringData:
        alertmanager.yaml: |
          route: {receiver: ops}
          receivers: [{name: ops, webhook_configs: [{url: "http://alerts:9094"}]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: alerts, namespace: monitoring}
      spec: {selector: {app: alerts}, ports: [{port: 9094}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: alerts, namespace: monitoring}
      spec:
        selector: {matchLabels: {app: alerts}}
        template:
          metadata: {labels: {app: alerts}}
          spec: {containers: [{name: forward, image: "ghcr.io/example/forward:1.0.0", env: [{name: TARGET, value: "https://discord.com/api/webhooks/1"}]}]}
