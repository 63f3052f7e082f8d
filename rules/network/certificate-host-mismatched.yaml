summary: Certificate does not cover the host
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  An Ingress or Gateway serves the certificate in its Secret without checking the names. If cert-manager issues it for
  other names, browsers show a warning and clients refuse to connect.

  A wildcard matches exactly one label: `*.example.com` covers neither `example.com` nor `a.b.example.com`.
links:
  - https://cert-manager.io/docs/usage/certificate/
needs: [cert-manager.io/Certificate]
help: add the host to the Certificate's `dnsNames`
examples:
  bad:
    - |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: shop, namespace: shop}
      spec:
        secretName: shop-tls
        dnsNames: [shop.example.com]
      # -------- covered names
        issuerRef: {name: letsencrypt, kind: ClusterIssuer}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec:
        tls: [{hosts: [shop.example.com, www.shop.example.com], secretName: shop-tls}]
        #                                ^^^^^^^^^^^^^^^^^^^^ Certificate `shop` does not cover the host `www.shop.example.com`
        rules: [{host: shop.example.com}, {host: www.shop.example.com}]
    - |
      # One label too many, and hosts from the Ingress rules.
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: wildcard, namespace: infra}
      spec:
        secretName: wildcard-tls
        dnsNames: ["*.example.com"]
      # -------- covered names
        issuerRef: {name: letsencrypt, kind: ClusterIssuer}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: infra}
      spec:
        gatewayClassName: example
        listeners:
          - name: https
            port: 443
            protocol: HTTPS
            hostname: api.shop.example.com
            #         ^^^^^^^^^^^^^^^^^^^^ Certificate `wildcard` does not cover the host `api.shop.example.com`
            tls: {certificateRefs: [{name: wildcard-tls}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: apex, namespace: infra}
      spec:
        tls: [{secretName: wildcard-tls}]
        rules: [{host: example.com}]
        #              ^^^^^^^^^^^ Certificate `wildcard` does not cover the host `example.com`
  good:
    - |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: wildcard, namespace: infra}
      spec: {secretName: wildcard-tls, commonName: example.com, dnsNames: ["*.Example.com", "*.shop.example.com"], issuerRef: {name: ca}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: infra}
      spec: {tls: [{hosts: [example.com, api.shop.example.com, www.example.com, "*.example.com"], secretName: wildcard-tls}]}
      ---
      # A Secret of that name in another namespace.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: other, namespace: other}
      spec: {tls: [{hosts: [other.example.org], secretName: wildcard-tls}]}
    - |
      # Names that are filled in later; a listener with a certificate for each of its names.
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: later}
      spec: {secretName: later-tls, dnsNames: ["${DOMAIN}"], issuerRef: {name: ca}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: later}
      spec: {tls: [{hosts: [shop.example.com], secretName: later-tls}]}
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: one}
      spec: {secretName: one-tls, dnsNames: [one.example.com], issuerRef: {name: ca}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec:
        gatewayClassName: example
        listeners: [{name: https, port: 443, protocol: HTTPS, hostname: "*.example.com", tls: {certificateRefs: [{name: one-tls}, {name: two-tls}]}}]
