summary: Ingress has no class and there is no default
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  The class determines which controller serves an Ingress. If the Ingress has no class and the cluster has no default,
  it silently gets no address.

  The rule applies if the checked files define IngressClasses and none is the default. It skips controllers that serve
  classless Ingresses, by default (Traefik, HAProxy) or by configuration.
links:
  - https://kubernetes.io/docs/concepts/services-networking/ingress/#default-ingress-class
target: object
kinds: [networking.k8s.io/Ingress]
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
      #^^^ Ingress `shop` has no class, and there is no default class
        rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: nginx}
      #                ----- not the default class
      spec: {controller: k8s.io/ingress-nginx}
    - |
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: external, annotations: {ingressclass.kubernetes.io/is-default-class: "false"}}
      #                -------- not the default class
      spec: {controller: k8s.io/ingress-nginx}
      ---
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: internal}
      spec: {controller: k8s.io/ingress-nginx}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
      #^^^ Ingress `shop` has no class, and there is no default class
        defaultBackend: {service: {name: shop, port: {number: 80}}}
  good:
    - |
      # A class set by field and by annotation, and a default class.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {ingressClassName: nginx, defaultBackend: {service: {name: shop, port: {number: 80}}}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: old, annotations: {kubernetes.io/ingress.class: nginx}}
      spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: nginx}
      spec: {controller: k8s.io/ingress-nginx}
    - |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: nginx}
      spec: {controller: k8s.io/ingress-nginx}
      ---
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: public, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
      spec: {controller: k8s.io/ingress-nginx}
    - |
      # Traefik serves Ingresses without a class.
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: traefik}
      spec: {controller: traefik.io/ingress-controller}
