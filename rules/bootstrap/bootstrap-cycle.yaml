summary: Platform components form a dependency cycle
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  Components that depend on each other work as long as they are already running. After a full outage or on a new
  cluster, none of them can start first. For example, a storage driver is pulled from a registry that needs a volume
  from that driver.

  The finding shows one cycle per group of components, starting with the dependency that is easiest to remove. These
  count as dependencies:

  - An image from a registry in the file set, unless `imagePullPolicy` is `Never`.
  - A required Secret or certificate from External Secrets, cert-manager, Sealed Secrets, Vault or another operator,
    including its store and server.
  - A volume whose driver, or a custom resource whose operator, is in the file set.
  - A Flux or Argo CD release whose source is served from the file set.
  - An admission webhook that must respond before pods are created.
  - At most one host in a pod's arguments, variables or ConfigMaps. Such a cycle is a warning, because the pod might
    start without that host.

  A cycle of only Secrets and stores is also a warning: you must create the first Secret manually.
links:
  - https://external-secrets.io/latest/provider/hashicorp-vault/
  - https://developer.hashicorp.com/vault/docs/concepts/seal
  - https://fluxcd.io/flux/components/kustomize/kustomizations/#dependencies
help: supply one Secret, certificate or image in the cycle from outside
examples:
  bad:
    - |
      apiVersion: external-secrets.io/v1
      kind: ClusterSecretStore
      metadata: {name: vault}
      spec:
        provider:
          vault:
            server: http://vault.vault.svc:8200
            #       --------------------------- ClusterSecretStore `vault` reads from StatefulSet `vault/vault`
            path: kv
            auth: {kubernetes: {mountPath: kubernetes, role: eso}}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: vault-unseal, namespace: vault}
      spec:
        secretStoreRef:
          kind: ClusterSecretStore
          name: vault
          #     ----- ExternalSecret `vault/vault-unseal` syncs from ClusterSecretStore `vault`
        target: {name: vault-unseal}
        dataFrom: [{extract: {key: vault/unseal}}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: vault, namespace: vault}
      spec:
        serviceName: vault
        selector: {matchLabels: {app: vault}}
        template:
          metadata: {labels: {app: vault}}
          spec:
            containers:
              - name: vault
                image: hashicorp/vault:1.20
                envFrom:
                  - secretRef:
                      name: vault-unseal
                      #     ^^^^^^^^^^^^ StatefulSet `vault/vault` is in a dependency cycle of 3 objects
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: vault, namespace: vault}
      spec:
        selector: {app: vault}
      # -------- Service `vault/vault` selects these pods
        ports: [{port: 8200}]
    - |
      # The driver of the registry's volume is pulled from the registry.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: csi-controller, namespace: storage}
      spec:
        selector: {matchLabels: {app: csi}}
        template:
          metadata: {labels: {app: csi}}
          spec:
            containers:
              - name: driver
                image: registry.example.com/driver:1.4.2
                #      ^^^^^^^^^^^^^^^^^^^^ Deployment `storage/csi-controller` is in a dependency cycle of 2 objects
                args: [--driver-name=block.csi.example.com]
              - name: provisioner
                image: registry.k8s.io/sig-storage/csi-provisioner:v5.3.0
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: block}
      provisioner: block.csi.example.com
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: images, namespace: infra}
      spec:
        storageClassName: block
        #                 ----- class provided by Deployment `storage/csi-controller`
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 100Gi}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
                image: registry:3.0.0
            volumes:
              - name: images
                persistentVolumeClaim:
                  claimName: images
                  #          ------ Deployment `infra/registry` needs a volume from Deployment `storage/csi-controller`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec:
        selector: {app: registry}
      # -------- Service `infra/registry` selects these pods
        ports: [{port: 5000}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: registry, namespace: infra}
      spec:
        rules:
          - host: registry.example.com
            #     -------------------- Ingress `infra/registry` routes this host
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: registry, port: {number: 5000}}}}]}
    - |
      # The chart that installs the registry is stored in that registry.
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: harbor, namespace: flux-system}
      spec:
        type: oci
        url: oci://registry.example.com/charts
        #    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ HelmRepository `flux-system/harbor` is in a dependency cycle of 2 objects
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: harbor, namespace: harbor}
      spec:
        chart:
          spec:
            chart: harbor
            version: 1.18.0
            sourceRef:
              kind: HelmRepository
              namespace: flux-system
              name: harbor
              #     ------ HelmRelease `harbor/harbor` is read from HelmRepository `flux-system/harbor`
        values:
          externalURL: https://registry.example.com
          #            ---------------------------- HelmRelease `harbor/harbor` declares this address
    - |
      # The store supplies its own token. The database needs its operator, which needs a password from the database.
      apiVersion: external-secrets.io/v1
      kind: SecretStore
      metadata: {name: connect, namespace: tools}
      spec:
        provider:
          onepassword:
            connectHost: http://connect.tools.svc:8080
            vaults: {ops: 1}
            auth:
              secretRef:
                connectTokenSecretRef:
                  name: connect-token
                  #     ^^^^^^^^^^^^^ warning: SecretStore `tools/connect` is in a dependency cycle of 2 objects
                  key: token
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: connect-token, namespace: tools}
      spec:
        secretStoreRef:
          name: connect
          #     ------- ExternalSecret `tools/connect-token` syncs from SecretStore `tools/connect`
        data: [{secretKey: token, remoteRef: {key: connect, property: token}}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cnpg, namespace: databases}
      spec:
        selector: {matchLabels: {app: cnpg}}
        template:
          metadata: {labels: {app: cnpg}}
          spec:
            containers:
              - name: manager
                image: ghcr.io/cloudnative-pg/cloudnative-pg:1.27.0
                env:
                  - name: AUDIT_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: audit-app
                        #     ^^^^^^^^^ Deployment `databases/cnpg` is in a dependency cycle of 2 objects
                        key: password
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata:
        name: audit
        #     ----- Cluster `databases/audit` is managed by Deployment `databases/cnpg`
        namespace: databases
      spec: {instances: 3, storage: {size: 10Gi}}
    - |
      # One soft dependency: the secret operator's proxy connects to a server that needs a Secret from the operator.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: external-secrets, namespace: external-secrets}
      spec:
        selector: {matchLabels: {app: eso}}
        template:
          metadata: {labels: {app: eso}}
          spec:
            containers:
              - name: external-secrets
                image: ghcr.io/external-secrets/external-secrets:v0.20.0
                env:
                  - name: HTTPS_PROXY
                    value: http://proxy.egress:3128
                    #      ^^^^^^^^^^^^^^^^^^^^^^^^ warning: Deployment `external-secrets/external-secrets` is in a dependency cycle of 3 objects
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: proxy, namespace: egress}
      spec:
        selector: {matchLabels: {app: proxy}}
        template:
          metadata: {labels: {app: proxy}}
          spec:
            containers: [{name: squid, image: "ubuntu/squid:6.6"}]
            volumes:
              - name: users
                secret:
                  secretName: proxy-users
                  #           ----------- Deployment `egress/proxy` needs a Secret from ExternalSecret `egress/proxy-users`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: proxy, namespace: egress}
      spec:
        selector: {app: proxy}
      # -------- Service `egress/proxy` selects these pods
        ports: [{port: 3128}]
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata:
        name: proxy-users
        #     ----------- ExternalSecret `egress/proxy-users` is managed by Deployment `external-secrets/external-secrets`
        namespace: egress
      spec:
        secretStoreRef: {kind: ClusterSecretStore, name: cloud}
        dataFrom: [{extract: {key: proxy/users}}]
    - |
      # A policy server waits for a certificate, and the issuer's pods are refused until the policy server answers.
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
        - name: pods.policy.example.com
          #     ----------------------- Deployment `cert-manager/cert-manager` needs admission by Deployment `policy/policy`
          clientConfig: {service: {name: policy, namespace: policy}}
          namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [policy, kube-system]}]}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
          admissionReviewVersions: [v1]
          sideEffects: None
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: policy, namespace: policy}
      spec: {selector: {app: policy}, ports: [{port: 443}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: policy}
      spec:
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec:
            containers: [{name: policy, image: "ghcr.io/example/policy:1.4.2"}]
            volumes:
              - name: cert
                secret:
                  secretName: policy-cert
                  #           ^^^^^^^^^^^ warning: Deployment `policy/policy` is in a dependency cycle of 3 objects
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: policy
        #     ------ Certificate `policy/policy` is managed by Deployment `cert-manager/cert-manager`
        namespace: policy
      spec: {secretName: policy-cert, dnsNames: [policy.policy.svc], issuerRef: {kind: ClusterIssuer, name: cloud}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cert-manager, namespace: cert-manager}
      spec:
        selector: {matchLabels: {app: cert-manager}}
        template:
          metadata: {labels: {app: cert-manager}}
          spec:
            containers: [{name: controller, image: "quay.io/jetstack/cert-manager-controller:v1.18.2"}]
  good:
    - |
      # The Secret comes from outside.
      apiVersion: external-secrets.io/v1
      kind: ClusterSecretStore
      metadata: {name: kms}
      spec: {provider: {aws: {service: SecretsManager, region: eu-central-1}}}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: vault-unseal, namespace: vault}
      spec:
        secretStoreRef: {kind: ClusterSecretStore, name: kms}
        target: {name: vault-unseal}
        dataFrom: [{extract: {key: vault/unseal}}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: vault, namespace: vault}
      spec:
        serviceName: vault
        selector: {matchLabels: {app: vault}}
        template:
          metadata: {labels: {app: vault}}
          spec:
            containers:
              - name: vault
                image: hashicorp/vault:1.20
                envFrom: [{secretRef: {name: vault-unseal}}]
    - |
      # Monitoring has only soft dependencies. Optional Secrets and Secrets in the file set block nothing.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: grafana, namespace: monitoring}
      spec:
        selector: {matchLabels: {app: grafana}}
        template:
          metadata: {labels: {app: grafana}}
          spec:
            containers:
              - name: grafana
                image: grafana/grafana:12.1.0
                args: [--datasource=http://prometheus.monitoring:9090]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: grafana, namespace: monitoring}
      spec: {selector: {app: grafana}, ports: [{port: 3000}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: prometheus, namespace: monitoring}
      spec:
        serviceName: prometheus
        selector: {matchLabels: {app: prometheus}}
        template:
          metadata: {labels: {app: prometheus}}
          spec:
            containers:
              - name: prometheus
                image: prom/prometheus:v3.5.0
                args: [--web.external-url=http://grafana.monitoring:3000]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: prometheus, namespace: monitoring}
      spec: {selector: {app: prometheus}, ports: [{port: 9090}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: external-secrets, namespace: tools}
      spec:
        selector: {matchLabels: {app: eso}}
        template:
          metadata: {labels: {app: eso}}
          spec:
            containers:
              - name: external-secrets
                image: ghcr.io/external-secrets/external-secrets:v0.20.0
                envFrom:
                  - secretRef: {name: extra, optional: true}
                  - secretRef: {name: token}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: extra, namespace: tools}
      spec: {secretStoreRef: {kind: ClusterSecretStore, name: cloud}, dataFrom: [{extract: {key: extra}}]}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: token, namespace: tools}
      spec: {secretStoreRef: {kind: ClusterSecretStore, name: cloud}, dataFrom: [{extract: {key: token}}]}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: token, namespace: tools}
      stringData: {token: "${TOKEN}"}
    - |
      # The image is on every node, the volume uses another class, and the webhook excludes the namespace.
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: csi-controller, namespace: storage}
      spec:
        selector: {matchLabels: {app: csi}}
        template:
          metadata: {labels: {app: csi}}
          spec:
            containers:
              - {name: driver, image: "registry.infra.svc:5000/driver:1.4.2", imagePullPolicy: Never, args: [--driver-name=block.csi.example.com]}
              - {name: provisioner, image: "registry.k8s.io/sig-storage/csi-provisioner:v5.3.0"}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: registry, namespace: infra}
      spec:
        serviceName: registry
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers: [{name: registry, image: "registry:3.0.0"}]
        volumeClaimTemplates:
          - metadata: {name: images}
            spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: registry, namespace: infra}
      spec: {selector: {app: registry}, ports: [{port: 5000}]}
