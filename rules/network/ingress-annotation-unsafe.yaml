summary: Ingress annotation injects NGINX configuration
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  Snippet annotations insert text into the NGINX configuration that all tenants share. Anyone who can write an Ingress
  can then steal the controller's token and read every Secret (CVE-2021-25742). ingress-nginx rejects snippets by
  default since 1.9.

  Use the dedicated annotations for headers, redirects, limits and authentication.

  - `snippet`: the Ingress has a snippet annotation.
  - `dangerous`: the snippet loads Lua, serves files (`alias`, `root`) or reads the ServiceAccount token.
  - `injection`: a URL or name contains quotes, braces, semicolons or a line break (CVE-2025-1097, CVE-2025-1098,
    CVE-2025-24514).
  - `refused`: ingress-nginx rejects the authentication URL and denies all requests, or servers reject the `Host` of
    mirrored requests.
links:
  - https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/
  - https://github.com/kubernetes/kubernetes/issues/126811
peers:
  trivy: [KCV-0093]
  checkov: [CKV_K8S_152, CKV_K8S_153, CKV_K8S_154]
  datree: [INGRESS_CVE2021_25742_INCORRECT_SERVER_SNIPPET_KEY]

target: object
kinds: [networking.k8s.io/Ingress, extensions/Ingress]
help: |
  replace the snippet with a dedicated annotation:
  metadata:
    annotations:
      nginx.ingress.kubernetes.io/limit-rps: "20"
cases:
  snippet: {}
  dangerous: {}
  injection: {}
  refused: { help: "use only letters, digits and `-._~/:,?&=$` in the address" }

examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
        annotations:
          nginx.ingress.kubernetes.io/configuration-snippet: 'more_set_headers "X-Frame-Options: DENY";'
        # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `configuration-snippet` of Ingress `shop` changes the shared NGINX configuration
          nginx.org/server-snippets: "location /a { alias /var/run/secrets/kubernetes.io/serviceaccount/; }"
        # ^^^^^^^^^^^^^^^^^^^^^^^^^ `server-snippets` of Ingress `shop` reads files or runs code in the proxy
          nginx.ingress.kubernetes.io/auth-url: "http://auth/#;}}}\nssl_engine foobar;"
          #                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `auth-url` of Ingress `shop` injects NGINX configuration
      spec: { tls: [{ hosts: [shop.example.com] }], rules: [{ host: shop.example.com }] }
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: desk
        annotations:
          nginx.ingress.kubernetes.io/auth-url: https://login.example/check|all
          #                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ ingress-nginx rejects `auth-url` of Ingress `desk` because it contains `|`
          nginx.ingress.kubernetes.io/mirror-host: https://shadow.example
          #                                        ^^^^^^^^^^^^^^^^^^^^^^ Ingress `desk` mirrors requests with the invalid host `https://shadow.example`
      spec: { defaultBackend: { service: { name: desk, port: { number: 80 } } } }
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
        annotations:
          nginx.ingress.kubernetes.io/limit-rps: "20"
          nginx.ingress.kubernetes.io/auth-url: https://auth.example.com/verify?rd=$escaped_request_uri
          nginx.ingress.kubernetes.io/auth-tls-match-cn: CN=(client|shop)
          nginx.ingress.kubernetes.io/mirror-host: $http_host
          nginx.ingress.kubernetes.io/server-snippet: ""
          example.com/my-snippet: alias
      spec: { tls: [{ hosts: [shop.example.com] }], rules: [{ host: shop.example.com }] }
    - |
      # External authentication, and JSON for other controllers.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: desk
        annotations:
          nginx.ingress.kubernetes.io/auth-url: http://oauth2-proxy.auth.svc.cluster.local:4180/oauth2/auth
          nginx.ingress.kubernetes.io/auth-signin: https://$host/oauth2/start?rd=$escaped_request_uri
          nginx.ingress.kubernetes.io/rewrite-target: /$2
          nginx.ingress.kubernetes.io/mirror-target: https://${SHADOW}/$request_uri
          alb.ingress.kubernetes.io/actions.home: '{"Type": "redirect", "RedirectConfig": {"Host": "example.com", "StatusCode": "HTTP_301"}}'
      spec: { defaultBackend: { service: { name: desk, port: { number: 80 } } } }
