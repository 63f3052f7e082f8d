summary: Object refers to a missing object
severity: warning
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  Kubernetes resolves references only at run time, so a broken one often surfaces when you rebuild a cluster. For
  example, a Certificate without its issuer is never issued, and a claim without its class stays `Pending`.

  The rule checks references to:

  - Services of webhooks, APIServices and CRD conversions, and policies of admission bindings.
  - Priority, runtime, ingress, storage and snapshot classes.
  - Certificate issuers, ExternalSecret stores and KEDA trigger authentication.
  - Volumes, claims and the ServiceAccounts of tokens.
  - Flux sources, the releases in `healthChecks`, and Argo CD projects.
  - Services in addresses such as `orders.shop.svc`, and generated ConfigMaps and Secrets in the values of a release.
  - Secrets, ConfigMaps, Services and other objects in the custom resources of known operators.

  Case `kind` reports a mix-up between a namespaced kind and its cluster-scoped variant. Case `values` reports a mistyped claim,
  Secret or ConfigMap in the values of a release, such as `existingClaim`.

  The object might be defined outside the checked files, so a finding needs evidence. Examples are a similar name, the
  same name in another namespace, or a cluster that Flux or Argo CD manages from this repository. Without evidence, it
  appears only with `--show possible`.
links:
  - https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
  - https://cert-manager.io/docs/reference/api-docs/#meta.cert-manager.io/v1.ObjectReference
peers:
  popeye: ["407"]
  monokle: [LNK001]
target: object
cases:
  custom-resource: {}
  near-miss: {}
  kind: {}
  values: {}
  webhook-service: {}
  api-service: {}
  crd-conversion: {}
  admission-policy-binding: {}
  claim-volume: {}
  volume-claim: {}
  token-secret-account: {}
  scale-trigger: {}
  class: {}
  issuer: {}
  secret-store: {}
  source: {}
  project: {}
  health-check: {}
  address: {}
examples:
  bad:
    - |
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: letsencrypt}
      #                ----------- ClusterIssuer `letsencrypt` defined here
      spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory", privateKeySecretRef: {name: key}}}
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: shop, namespace: shop}
      spec: {secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: {name: letsencrypt}}
      #                                                                            ^^^^^^^^^^^ `letsencrypt` has the kind ClusterIssuer, not Issuer
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: api, namespace: shop}
      spec: {secretName: api-tls, dnsNames: [api.example.com], issuerRef: {name: letsencript, kind: ClusterIssuer}}
      #                                                                          ^^^^^^^^^^^ ClusterIssuer `letsencript` does not exist; did you mean `letsencrypt`?
    - |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          clientConfig: {service: {name: guard-webhook, namespace: guard}}
          #                              ^^^^^^^^^^^^^ Service `guard-webhook` is not defined in any checked file
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: guard, namespace: guard}
      #                ----- another Service in this namespace
      spec: {selector: {app: guard}, ports: [{port: 443}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: guard, namespace: guard}
      spec:
        priorityClassName: important
        #                  ^^^^^^^^^ possible: PriorityClass `important` is not defined in any checked file
        containers: [{name: guard, image: "ghcr.io/example/guard:1.0.0"}]
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: worker, namespace: guard}
      spec:
        scaleTargetRef: {name: worker}
        triggers: [{type: rabbitmq, authenticationRef: {name: queue}}]
        #                                                     ^^^^^ possible: TriggerAuthentication `queue` is not defined in any checked file
    - |
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: { name: shop }
      spec:
        secretRef: { name: deploy-key }
        #                  ^^^^^^^^^^ info: possible: Secret `deploy-key` is not defined in any checked file
    - path: kustomization.yaml
      text: |
        namespace: wiki
        resources: [release.yaml]
        configMapGenerator:
          - {name: pages, literals: [TITLE=Wiki]}
          #        ----- becomes `pages-<hash>`
          - {name: theme, literals: [COLOR=blue], options: {disableNameSuffixHash: true}}
      files:
        release.yaml: |
          apiVersion: helm.toolkit.fluxcd.io/v2
          kind: HelmRelease
          metadata: {name: docs}
          spec:
            chart: {spec: {chart: docs}}
            values:
              title: pages
              existingConfigMap: theme
              persistence:
                content: {type: configMap, name: pages}
                #                                ^^^^^ the build renames ConfigMap `pages` to `pages-<hash>`, but not this reference
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: orders, namespace: shop}
      #                ------ Service `orders` defined here
      #                ------ defined in namespace `shop`
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: peers, namespace: web}
      data:
        RIGHT: http://orders.shop.svc.cluster.local
        UNKNOWN: http://mail.office.svc
        TYPO: http://ordres.shop.svc:8080/v1
        #            ^^^^^^^^^^^^^^^ Service `ordres` does not exist; did you mean `orders`?
        MOVED: orders.web.svc.cluster.local
        #      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Service `orders` is in namespace `shop`, not in `web`
    - |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: shop, namespace: shop }
      spec:
        chartRef: { kind: OCIRepository, name: shop }
        values:
          persistence: { existingClaim: shop-pohtos }
          #                             ^^^^^^^^^^^ PersistentVolumeClaim `shop-pohtos` does not exist; did you mean `shop-photos`?
          archive: { existingClaim: made-by-hand }
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: { name: shop, namespace: shop }
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: shop-photos, namespace: shop }
      #                 ----------- PersistentVolumeClaim `shop-photos` defined here
  good:
    - |
      # Built-in objects and defined objects.
      apiVersion: v1
      kind: Pod
      metadata: {name: agent, namespace: kube-system}
      spec:
        priorityClassName: system-node-critical
        containers: [{name: agent, image: "ghcr.io/example/agent:1.0.0"}]
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: static}
      spec: {storageClassName: "", volumeName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk}
      spec: {claimRef: {name: static, namespace: shop}, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], nfs: {server: nfs.example, path: /}}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: login}
      spec: {secretStoreRef: {name: vault}, target: {name: login}}
      ---
      apiVersion: external-secrets.io/v1
      kind: SecretStore
      metadata: {name: vault}
      spec: {provider: {}}
    - |
      # External issuers, a webhook with a URL, Argo CD's default project, and a placeholder.
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: shop}
      spec: {secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: {name: pca, kind: AWSPCAIssuer, group: awspca.cert-manager.io}}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: {name: guard}
      webhooks: [{name: guard.example.com, clientConfig: {url: "https://guard.example.com/"}}]
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop}
      spec: {project: default}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {ingressClassName: "${CLASS}"}
