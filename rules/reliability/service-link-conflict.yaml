summary: Service link variable conflicts with an application setting
severity: warning
default: on
since: 0.1.0
docs: |
  Kubernetes injects variables for every Service in the namespace. A Service named `n8n` sets
  `N8N_PORT=tcp://10.0.0.1:80`. Some applications expect a port number in that variable and fail to start. If the pod
  was created before the Service, this happens only at its next restart.

  Set `enableServiceLinks: false`, because DNS makes these variables unnecessary. You can also set the variable
  explicitly or rename the Service.

  The rule recognizes applications by their image. Headless Services create no variables.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#environment-variables
  - https://kubernetes.io/docs/tutorials/services/connect-applications-service/#accessing-the-service

target: pod
help: |
  disable service links:
  enableServiceLinks: false

examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: n8n }
      #                 --- variable named after this
      spec: { selector: { app: n8n }, ports: [{ port: 80, targetPort: 5678 }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: n8n }
      spec:
        selector: { matchLabels: { app: n8n } }
        template:
          metadata: { labels: { app: n8n } }
          spec:
            containers:
              - name: n8n
                image: docker.n8n.io/n8nio/n8n:1.100.1
                #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Service `n8n` sets `N8N_PORT`, but container `n8n` expects a port number there
    - |
      # Another application's Service in the namespace, and the cluster's registry.
      apiVersion: v1
      kind: Service
      metadata: { name: registry-auth, namespace: images }
      #                 ------------- variable named after this
      spec: { selector: { app: auth }, ports: [{ port: 80 }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: registry, namespace: images }
      spec:
        selector: { matchLabels: { app: registry } }
        template:
          metadata: { labels: { app: registry } }
          spec:
            enableServiceLinks: true
            containers:
              - { name: registry, image: "registry:3.0.0" }
              #                          ^^^^^^^^^^^^^^^^ Service `registry-auth` sets `REGISTRY_AUTH_PORT`, but container `registry` misreads it
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: n8n }
      spec: { selector: { app: n8n }, ports: [{ port: 80, targetPort: 5678 }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: n8n }
      spec:
        selector: { matchLabels: { app: n8n } }
        template:
          metadata: { labels: { app: n8n } }
          spec:
            enableServiceLinks: false
            containers: [{ name: n8n, image: "docker.n8n.io/n8nio/n8n:1.100.1" }]
    - |
      # An explicit variable, a headless Service, and Services with another namespace or name.
      apiVersion: v1
      kind: Service
      metadata: { name: paperless, namespace: docs }
      spec: { selector: { app: paperless }, ports: [{ port: 80 }] }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: paperless, namespace: docs }
      spec:
        selector: { matchLabels: { app: paperless } }
        template:
          metadata: { labels: { app: paperless } }
          spec:
            containers:
              - name: paperless
                image: ghcr.io/paperless-ngx/paperless-ngx:2.17.1
                env: [{ name: PAPERLESS_PORT, value: "8000" }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: kafka, namespace: events }
      spec: { clusterIP: None, selector: { app: kafka }, ports: [{ port: 9092 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: kafka, namespace: other }
      spec: { selector: { app: kafka }, ports: [{ port: 9092 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: kafka-bootstrap, namespace: events }
      spec: { selector: { app: kafka }, ports: [{ port: 9092 }] }
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: kafka, namespace: events }
      spec:
        serviceName: kafka
        selector: { matchLabels: { app: kafka } }
        template:
          metadata: { labels: { app: kafka } }
          spec: { containers: [{ name: kafka, image: "confluentinc/cp-kafka:7.9.1" }] }
