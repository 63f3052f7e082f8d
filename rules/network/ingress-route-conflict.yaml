summary: Same host and path are routed to two Services
severity: warning
default: on
since: 0.1.0
concern: function
class: conflict
docs: |
  If two Ingresses of one class, or two HTTPRoutes of one Gateway, claim the same host and path, only one gets traffic.
  The controller picks the oldest, or the first that it reads.

  Canaries and mergeable Ingresses are not reported. Objects in different files of one directory might be alternatives,
  so they appear only with `--show possible`.
links:
  - https://kubernetes.github.io/ingress-nginx/user-guide/basic-usage/
  - https://gateway-api.sigs.k8s.io/api-types/httproute/
help: change one host or path, or mark one route as a canary
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example.com
            http:
              paths:
                - {path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}
                #        ---- conflicting route
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop-next}
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example.com
            http:
              paths:
                - {path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}
                #        ^^^^ `shop.example.com/api` is also routed to another Service by Ingress `shop`
    - |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: one, namespace: shop}
      spec:
        parentRefs: [{name: gateway}]
        hostnames: [shop.example.com]
        rules:
          - matches: [{path: {value: /pay}}]
          #                          ---- conflicting route
            backendRefs: [{name: pay, port: 80}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: other, namespace: shop}
      spec:
        parentRefs: [{name: gateway}]
        hostnames: [shop.example.com]
        rules:
          - matches: [{path: {type: PathPrefix, value: /pay}}]
          #                                            ^^^^ `shop.example.com/pay` is also routed to another Service by HTTPRoute `one`
            backendRefs: [{name: payments, port: 80}]
  good:
    - |
      # Another class, another host, another path, the same Service, a canary.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: outside}
      spec:
        ingressClassName: public
        rules:
          - {host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}
          - {host: api.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}]}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: inside}
      spec:
        ingressClassName: private
        rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: admin, port: {number: 80}}}}]}}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: again}
      spec:
        ingressClassName: public
        rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: canary, annotations: {nginx.ingress.kubernetes.io/canary: "true"}}
      spec:
        ingressClassName: public
        rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: next, port: {number: 80}}}}]}}]
    - |
      # Routes that differ by header, and a placeholder host.
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: one}
      spec:
        parentRefs: [{name: gateway}]
        hostnames: [shop.example.com, "${HOST}"]
        rules: [{matches: [{path: {value: /pay}}], backendRefs: [{name: pay, port: 80}]}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: other}
      spec:
        parentRefs: [{name: gateway}]
        hostnames: [shop.example.com, "${HOST}"]
        rules: [{matches: [{path: {value: /pay}, headers: [{name: x-beta, value: "1"}]}], backendRefs: [{name: beta, port: 80}]}]
