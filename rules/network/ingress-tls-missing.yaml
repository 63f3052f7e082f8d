summary: Ingress host is served without TLS
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Without a `tls` entry, all traffic to a host is plain text, including passwords and session cookies. It is easy to
  list some hosts and miss others. `*.example.com` covers one label, and not `example.com` itself.

  Not reported:

  - TLS that is terminated elsewhere: AWS, Google or Azure certificate annotations, passthrough, or Traefik's
    `router.tls`.
  - Classes of cloud load balancers and tunnels: `alb`, `gce`, `cloudflare-tunnel`, `tailscale`.
  - Rules without a host, and internal hosts (parameter `ignored-hosts`).
  - Ingresses that only answer ACME challenges.

  A host is not reported if another route, a tunnel or the load balancer of the controller serves it with TLS.
links:
  - https://kubernetes.io/docs/concepts/services-networking/ingress/#tls
peers:
  polaris: [tlsSettingsMissing]
  kubescape: [C-0263]

target: object
kinds: [networking.k8s.io/Ingress, extensions/Ingress]
help: |
  add a certificate for the host:
  spec:
    tls:
      - hosts: [shop.example.com]
        secretName: shop-tls
params:
  ignored-hosts: ['*.cluster.local', '*.home', '*.home.arpa', '*.localtest.me', '*.nip.io', '*.sslip.io',
    '*.internal', '*.lan', '*.local', '*.localdomain', '*.localhost', '*.svc', '*.test', localhost]

examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: shop }
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example.com
            #     ^^^^^^^^^^^^^^^^ Ingress `shop` serves host `shop.example.com` without TLS
            http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { name: http } } } }] }
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: shop }
      spec:
        tls:
      # --- host not listed here
          - hosts: [shop.example.com, '*.shop.example.com']
            secretName: shop-tls
        rules:
          - host: SHOP.example.com
          - host: api.shop.example.com
          - host: v2.api.shop.example.com
            #     ^^^^^^^^^^^^^^^^^^^^^^^ Ingress `shop` serves host `v2.api.shop.example.com` without TLS
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: shop }
      spec:
        tls: [{ hosts: ['*.example.com'], secretName: wildcard }]
        rules: [{ host: shop.example.com }, { host: '*.example.com' }]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: default-certificate }
      spec:
        tls: [{}]
        rules: [{ host: shop.example.com }]
    - |
      # TLS is terminated before the Ingress.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: aws
        annotations: { alb.ingress.kubernetes.io/certificate-arn: 'arn:aws:acm:eu-central-1:123456789012:certificate/a' }
      spec: { rules: [{ host: shop.example.com }] }
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: tunnel, annotations: { kubernetes.io/ingress.class: gce } }
      spec: { rules: [{ host: shop.example.com }] }
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: traefik, annotations: { traefik.ingress.kubernetes.io/router.entrypoints: websecure } }
      spec: { rules: [{ host: shop.example.com }] }
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: through, annotations: { nginx.ingress.kubernetes.io/ssl-passthrough: "true" } }
      spec: { rules: [{ host: shop.example.com }] }
    - |
      # No host, an internal host, a placeholder, and an ACME challenge.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: any }
      spec:
        rules:
          - http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }] }
          - host: grafana.local
          - host: '${DOMAIN}'
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: solver }
      spec:
        rules:
          - host: shop.example.com
            http: { paths: [{ path: /.well-known/acme-challenge/token, pathType: Exact, backend: { service: { name: solver, port: { number: 8089 } } } }] }
