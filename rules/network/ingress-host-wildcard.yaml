summary: Ingress accepts requests for any host
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  A rule without a host receives every request that no other rule matches. This includes typos, IP scanners and
  third-party domains that point at your cluster.

  An Ingress with only a default backend is skipped. The `pattern` parameter defines wildcard hosts: set it to `'^\*'`
  to also report `*.example.com`.
links:
  - https://kubernetes.io/docs/concepts/services-networking/ingress/#ingress-rules
peers:
  datree: [INGRESS_INCORRECT_HOST_VALUE_PERMISSIVE]
target: object
kinds: [networking.k8s.io/Ingress, extensions/Ingress]
message: Ingress `{name}` has a rule that matches any host
help: |
  set the host:
  spec:
    rules:
      - host: shop.example.com
params:
  pattern: '^\*?$'
assert:
  properties:
    spec:
      properties:
        rules:
          items:
            required: [host]
            properties: { host: { not: { pattern: { param: pattern } } } }
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: web }
      spec:
        rules:
          - http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }] }
          # ^^^^ Ingress `web` has a rule that matches any host
          - host: "*"
          #       ^^^ Ingress `web` has a rule that matches any host
    - params: { pattern: '^\*' }
      text: |
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: web }
        spec: { rules: [{ host: "*.example.com" }] }
        #                       ^^^^^^^^^^^^^^^ Ingress `web` has a rule that matches any host
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: web }
      spec: { rules: [{ host: shop.example.com }, { host: "*.example.com" }, { host: "${HOST}" }] }
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: default }
      spec: { defaultBackend: { service: { name: web, port: { number: 80 } } } }
