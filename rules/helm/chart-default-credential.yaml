summary: Chart uses a well-known default password
severity: warning
default: on
since: 0.1.0
docs: |
  A default password such as `changeme` is public in the chart's source, and attackers try it first. Storing it in a
  Secret does not protect it.

  Set the value for each installation, or use your own Secret (`existingSecret` in most charts). If you maintain the
  chart, require a value or generate a persistent one.

  The rule checks rendered Secrets, so unused defaults are not reported. The password is never printed.
links:
  - https://helm.sh/docs/howto/charts_tips_and_tricks/
target: object
kinds: [core/Secret]
help: set a unique password, or use your own Secret (often `existingSecret`)
examples:
  bad:
    - |
      # Source: cloud/templates/secret.yaml
      apiVersion: v1
      kind: Secret
      metadata: { name: cloud }
      data:
        cloud-username: YWRtaW4=
        cloud-password: Y2hhbmdlbWU=
        #               ^^^^^^^^^^^^ `cloud-password` of Secret `cloud` is a well-known default password
    - |
      apiVersion: v1
      kind: Secret
      metadata: { name: store, labels: { app.kubernetes.io/managed-by: Helm } }
      stringData:
        MYSQL_ROOT_PASSWORD: Change-Me
        #                    ^^^^^^^^^ `MYSQL_ROOT_PASSWORD` of Secret `store` is a well-known default password
  good:
    - |
      # A unique password, a user name, and a placeholder.
      # Source: cloud/templates/secret.yaml
      apiVersion: v1
      kind: Secret
      metadata: { name: cloud }
      data: { admin-user: YWRtaW4=, admin-password: b2s3Y2hlZW5nb2hTaG8= }
      stringData: { token: '${TOKEN}', namespace: default }
    - |
      # Other rules check Secrets that do not come from a chart.
      apiVersion: v1
      kind: Secret
      metadata: { name: fixture }
      stringData: { password: test }
