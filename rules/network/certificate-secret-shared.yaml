summary: Two objects write the same Secret
severity: error
default: on
since: 0.1.0
concern: function
class: conflict
docs: |
  Two Certificates with the same `secretName` keep replacing each other's certificate until they hit the issuer's rate
  limit. Two ExternalSecrets with the same target overwrite each other at every refresh.

  ExternalSecrets with `creationPolicy: Merge` are not reported.
links:
  - https://cert-manager.io/docs/usage/certificate/
  - https://external-secrets.io/latest/api/externalsecret/
help: use separate Secrets, or list all names in one Certificate
examples:
  bad:
    - |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: shop, namespace: shop}
      spec: {secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: {name: letsencrypt, kind: ClusterIssuer}}
      #                  -------- also written here
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: www, namespace: shop}
      spec: {secretName: shop-tls, dnsNames: [www.example.com], issuerRef: {name: letsencrypt, kind: ClusterIssuer}}
      #                  ^^^^^^^^ Secret `shop-tls` is also written by Certificate `shop`
    - |
      # One sets the target name, and the other defaults to it.
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: login}
      #                ----- also written here
      spec: {secretStoreRef: {name: vault}, data: [{secretKey: user, remoteRef: {key: user}}]}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: login-password}
      spec: {secretStoreRef: {name: vault}, target: {name: login, creationPolicy: Owner}}
      #                                                    ^^^^^ Secret `login` is also written by ExternalSecret `login`
  good:
    - |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: shop, namespace: shop}
      spec: {secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: {name: ca}}
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: shop-test, namespace: test}
      spec: {secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: {name: ca}}
    - |
      # One creates the Secret and one merges into it. Another name is a placeholder.
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: login}
      spec: {secretStoreRef: {name: vault}}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: extra}
      spec: {secretStoreRef: {name: vault}, target: {name: login, creationPolicy: Merge}}
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: one}
      spec: {secretName: "${SECRET}", dnsNames: [one.example.com], issuerRef: {name: ca}}
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: two}
      spec: {secretName: "${SECRET}", dnsNames: [two.example.com], issuerRef: {name: ca}}
