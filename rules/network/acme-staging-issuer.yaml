summary: Host uses a certificate from an ACME staging server
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Browsers do not trust certificates from an ACME staging server. Every visitor sees a warning, while cert-manager
  reports the certificate as ready.

  The rule skips hosts, namespaces and objects with test names (`dev`, `staging`, `qa`). It also skips clusters that
  have a non-production role in `seaworthy.yaml`.
links:
  - https://letsencrypt.org/docs/staging-environment/
help: use an issuer with the server `https://acme-v02.api.letsencrypt.org/directory`
examples:
  bad:
    - |
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: letsencrypt-staging}
      spec: {acme: {server: "https://acme-staging-v02.api.letsencrypt.org/directory", privateKeySecretRef: {name: key}}}
      #                     -------------------------------------------------------- staging server set here
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, annotations: {cert-manager.io/cluster-issuer: letsencrypt-staging}}
      #                                                                    ^^^^^^^^^^^^^^^^^^^ Ingress `shop` uses the untrusted staging issuer `letsencrypt-staging`
      spec: {tls: [{hosts: [shop.example.com], secretName: shop-tls}], rules: [{host: shop.example.com}]}
    - |
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: {name: acme, namespace: shop}
      spec: {acme: {server: "https://acme-staging-v02.api.letsencrypt.org/directory", privateKeySecretRef: {name: key}}}
      #                     -------------------------------------------------------- staging server set here
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: shop, namespace: shop}
      spec: {secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: {name: acme}}
      #                                                                            ^^^^ Certificate `shop` uses the untrusted staging issuer `acme`
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: shop}
      spec:
        gatewayClassName: example
        listeners: [{name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: shop-tls}]}}]
        #                                                                                    -------- certificate served here
  good:
    - |
      # Only test objects use the staging issuer.
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: letsencrypt-staging}
      spec: {acme: {server: "https://acme-staging-v02.api.letsencrypt.org/directory", privateKeySecretRef: {name: key}}}
      ---
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: letsencrypt}
      spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory", privateKeySecretRef: {name: key}}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, annotations: {cert-manager.io/cluster-issuer: letsencrypt}}
      spec: {tls: [{hosts: [shop.example.com], secretName: shop-tls}], rules: [{host: shop.example.com}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: preview, annotations: {cert-manager.io/cluster-issuer: letsencrypt-staging}}
      spec: {tls: [{hosts: [shop.dev.example.com], secretName: preview-tls}], rules: [{host: shop.dev.example.com}]}
    - |
      # A certificate that is not served.
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: {name: acme}
      spec: {acme: {server: "https://acme-staging-v02.api.letsencrypt.org/directory", privateKeySecretRef: {name: key}}}
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: probe}
      spec: {secretName: probe-tls, dnsNames: [probe.example.com], issuerRef: {name: acme}}
