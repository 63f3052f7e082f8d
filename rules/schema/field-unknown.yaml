summary: Field does not exist
severity: error
default: on
since: 0.1.0
docs: |
  The field is misspelled or at the wrong level. `kubectl` rejects it, while Helm and controllers silently apply the
  object without it.

  The rule uses the Kubernetes API of the newest target version, or of the latest supported version. In a custom resource
  without a known schema, it finds only fields of `metadata` beside `spec` (case `metadata`, a warning).

  Case `built-in-schema` is a warning, because it uses the built-in schema of an operator and your cluster might run
  another release. It appears only with `--show possible`, unless the field is similar to a known one, or valid one level up or down.
  A CRD in the repository or in `--schema-location` takes precedence.
links:
  - https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation
peers:
  kube-linter: [schema-validation]
  monokle: [K8S001]

target: object
server: refuses
cases:
  built-in-schema: { severity: warning, server: refuses }
  metadata: { severity: warning }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replica: 2
      # ^^^^^^^ `Deployment` has no field `spec.replica`
        serviceAccountName: web
      # ^^^^^^^^^^^^^^^^^^ `Deployment` has no field `spec.serviceAccountName`
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers: [{ name: web, image: registry.example/web:1.4.2 }]
    - |
      # Inside a pod: a typo, a wrong name, and a wrong level.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            restartPolicy: Never
          # ^^^^^^^^^^^^^ `CronJob` has no field `spec.jobTemplate.spec.restartPolicy`
            template:
              spec:
                containers:
                  - name: report
                    image: registry.example/report:1.4.2
                    env: [{ name: MODE, valuefrom: { configMapKeyRef: { name: report, key: mode } } }]
                    #                   ^^^^^^^^^ `CronJob` has no field `spec.jobTemplate.spec.template.spec.containers[0].env[0].valuefrom`
                    resources: { limit: { memory: 1Gi } }
                    #            ^^^^^ `CronJob` has no field `spec.jobTemplate.spec.template.spec.containers[0].resources.limit`
    - |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: { name: web }
      spec:
        secretName: web-tls
        issuerRef: { name: ca }
        dnsName: [web.example]
      # ^^^^^^^ warning: `Certificate` has no field `spec.dnsName`
    - |
      {
        apiVersion: example.org/v1, kind: Widget, metadata: { name: web }, spec: { size: 2 },
        labels: { team: shop },
      # ^^^^^^ warning: `labels` of Widget `web` is outside of `metadata`
      }
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, annotations: { any.thing/goes: "" } }
      spec:
        replicas: 2
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            serviceAccountName: web
            containers: [{ name: web, image: registry.example/web:1.4.2 }]
    - |
      apiVersion: example.org/v1
      kind: Widget
      metadata: { name: web }
      spec: { anything: goes }
    - |
      # A SOPS file is decrypted before it is applied.
      apiVersion: v1
      kind: Secret
      metadata: { name: door, namespace: web }
      stringData: { key: "ENC[AES256_GCM,data:Zm9v,iv:YmFy,tag:YmF6,type:str]" }
      sops:
        encrypted_regex: ^(data|stringData)$
        mac: ENC[AES256_GCM,data:bWFj,iv:YmFy,tag:YmF6,type:str]
        version: 3.10.2
