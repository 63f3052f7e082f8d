summary: Pod overrides DNS with `hostAliases`
severity: info
default: opt-in
since: 0.1.0
docs: |
  `hostAliases` adds fixed entries to `/etc/hosts`, which take precedence over DNS. If the server moves, the pod keeps
  using the old address. Anyone who can edit the pod can also redirect a trusted name.

  Use a DNS record, an `ExternalName` Service or a Service without a selector.
links:
  - https://kubernetes.io/docs/tasks/network/customize-hosts-file-for-pods/
peers:
  kubesec: [HostAliases]
  trivy: [KSV-0007]

target: pod
message: "{kind} `{name}` overrides DNS with fixed addresses in `hostAliases`"
help: use a DNS record or a Service without a selector
assert:
  properties:
    hostAliases: { maxItems: 0 }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostAliases:
      # ^^^^^^^^^^^ Pod `web` overrides DNS with fixed addresses in `hostAliases`
          - ip: 10.0.0.5
            hostnames: [db.example]
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      # Pod templates are also checked.
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: report }
      spec:
        schedule: '0 3 * * *'
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                hostNetwork: true
                hostAliases: [{ ip: 127.0.0.1, hostnames: [metrics.example] }]
              # ^^^^^^^^^^^ CronJob `report` overrides DNS with fixed addresses in `hostAliases`
                containers:
                  - { name: report, image: registry.example/report:1.4.2 }
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        hostAliases: []
        containers:
          - name: app
            image: registry.example/web:1.4.2
    - |
      # The same name and address, defined as a Service.
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec: { ports: [{ port: 5432 }] }
      ---
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: { name: db-1, labels: { kubernetes.io/service-name: db } }
      addressType: IPv4
      ports: [{ port: 5432 }]
      endpoints: [{ addresses: [10.0.0.5] }]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            hostname: web
            hostAliases:
            containers:
              - { name: web, image: registry.example/web:1.4.2, env: [{ name: DB, value: db }] }
