summary: Ingress refers to a missing Service or port
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  If the backend Service or port does not exist in the Ingress's namespace, the host returns 503 or 404. A backend must
  use the Service's `port` or `name`, not the container's.

  The Service might be defined outside the checked files. The finding is certain if `seaworthy.yaml` declares the
  cluster complete or the name is one letter from an existing name. It is likely if the files define others of that kind
  in the namespace. Otherwise it appears only with `--show possible`.

  Services in other directories or listed under `external:` count as defined. Resource backends and backends that are
  defined by annotations are skipped.

  In a chart, a name that contains the release's name is an error if the chart does not create it (case `chart`).
links:
  - https://kubernetes.io/docs/concepts/services-networking/ingress/
peers:
  kube-linter: [dangling-ingress]
  kube-score: [ingress-targets-service]
  kubescape: [C-0298]
  popeye: ["1401", "1402"]
  monokle: [LNK001]
target: object
kinds: [networking.k8s.io/Ingress, extensions/Ingress]
cases:
  chart: {}
  near-miss: {}
  object: {}
  port: {}
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec:
        rules:
          - host: shop.example.com
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: storefront
                      port:
                        number: 8080
                        #       ^^^^ Service `storefront` has no port `8080`
                - path: /api
                  pathType: Prefix
                  backend: {service: {name: storefornt, port: {number: 80}}}
                  #                         ^^^^^^^^^^ Service `storefornt` does not exist; did you mean `storefront`?
                - path: /cart
                  pathType: Prefix
                  backend: {service: {name: cart, port: {number: 80}}}
                  #                         ^^^^ warning: Service `cart` is not defined in any checked file
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: storefront, namespace: shop}
      #                ---------- Service `storefront` defined here
      #                ---------- another Service in this namespace
      spec:
        selector: {app: storefront}
        ports: [{name: http, port: 80, targetPort: 8080}]
        #---- ports defined here
    - |
      apiVersion: extensions/v1beta1
      kind: Ingress
      metadata: {name: old}
      spec:
        backend: {serviceName: old, servicePort: web}
        #                                        ^^^ Service `old` has no port `web`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: old}
      spec: {ports: [{name: http, port: 80}]}
      #      ----- ports defined here
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: alone}
      spec:
        defaultBackend: {service: {name: fallback, port: {number: 80}}}
        #                                ^^^^^^^^ warning: possible: Service `fallback` is not defined in any checked file
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec:
        defaultBackend: {resource: {apiGroup: k8s.example.com, kind: Bucket, name: static}}
        rules:
          - http:
              paths:
                - {path: /, pathType: Prefix, backend: {service: {name: storefront, port: {number: 80}}}}
                - {path: /a, pathType: Prefix, backend: {service: {name: storefront, port: {name: http}}}}
                - {path: /b, pathType: Prefix, backend: {service: {name: "${SERVICE}", port: {name: http}}}}
                - {path: /c, pathType: Prefix, backend: {service: {name: outside, port: {number: 443}}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: storefront}
      spec: {selector: {app: storefront}, ports: [{name: http, port: 80, targetPort: 8080}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: outside, namespace: shop}
      spec: {type: ExternalName, externalName: shop.example.net}
    - |
      # The AWS controller creates these backends from annotations.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
        annotations: {alb.ingress.kubernetes.io/actions.ssl-redirect: "{}", alb.ingress.kubernetes.io/actions.weighted: "{}"}
      spec:
        rules:
          - http:
              paths:
                - {path: /, pathType: Prefix, backend: {service: {name: ssl-redirect, port: {name: use-annotation}}}}
                - {path: /a, pathType: Prefix, backend: {service: {name: weighted, port: {number: 80}}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: storefront}
      spec: {selector: {app: storefront}, ports: [{name: http, port: 80, targetPort: 8080}]}
