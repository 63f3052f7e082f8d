summary: Route refers to a missing Gateway or Service
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  A Gateway API route attaches to the listeners in `parentRefs` and forwards to the Services in `backendRefs`. It stays
  unattached if the listener is missing or does not allow its namespace. A missing Service or port returns HTTP 500. A
  backend in another namespace needs a ReferenceGrant there. These errors appear only in the route's status.

  The Gateway or Service might be defined outside the checked files. The finding is certain if `seaworthy.yaml` declares
  the cluster complete or the name is one letter from an existing name. It is likely if the files define others of that
  kind in the namespace. Otherwise it appears only with `--show possible`.
links:
  - https://gateway-api.sigs.k8s.io/api-types/httproute/
  - https://gateway-api.sigs.k8s.io/api-types/referencegrant/
peers:
  kubescape: [C-0302]
  popeye: ["407", "1106"]
target: object
kinds:
  - gateway.networking.k8s.io/Gateway
  - gateway.networking.k8s.io/HTTPRoute
  - gateway.networking.k8s.io/GRPCRoute
  - gateway.networking.k8s.io/TCPRoute
  - gateway.networking.k8s.io/TLSRoute
  - gateway.networking.k8s.io/UDPRoute
cases:
  parent: {}
  section: {}
  namespace: {}
  backend: {}
  port: {}
  grant: {severity: warning}
  class: {}
examples:
  bad:
    - |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: gateway, namespace: infra}
      #                ------- Gateway `gateway` defined here
      spec:
        gatewayClassName: example
        #                 ^^^^^^^ warning: possible: GatewayClass `example` is not defined in any checked file
        listeners:
        #-------- listeners defined here
          - {name: https, port: 443, protocol: HTTPS, allowedRoutes: {namespaces: {from: All}}}
          - {name: http, port: 80, protocol: HTTP}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop, namespace: shop}
      spec:
        parentRefs:
          - {name: gateway, namespace: infra, sectionName: https}
          - {name: gatway, namespace: infra}
          #        ^^^^^^ Gateway `gatway` does not exist; did you mean `gateway`?
          - {name: gateway, namespace: infra, sectionName: htps}
          #                                                ^^^^ Gateway `gateway` has no listener `htps`
          - {name: gateway, namespace: infra, sectionName: http}
          #        ^^^^^^^ Gateway `gateway` accepts routes only from its own namespace `infra`
    - |
      apiVersion: gateway.networking.k8s.io/v1
      kind: GRPCRoute
      metadata: {name: shop, namespace: shop}
      spec:
        parentRefs: [{name: gateway, namespace: infra}]
        #                   ^^^^^^^ warning: possible: Gateway `gateway` is not defined in any checked file
        rules:
          - backendRefs: [{name: shop, port: 8080}, {name: cart, port: 80}]
          #                                  ^^^^ Service `shop` has no port `8080`
          #                                                ^^^^ warning: Service `cart` is not defined in any checked file
          - backendRefs: [{name: pay, namespace: payments, port: 80}]
          #                      ^^^ warning: GRPCRoute `shop` needs a ReferenceGrant for Service `payments/pay`
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: shop}
      #                ---- another Service in this namespace
      spec: {selector: {app: shop}, ports: [{port: 80}]}
      #                             ----- ports defined here
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: pay, namespace: payments}
      #                --- Service defined here
      spec: {selector: {app: pay}, ports: [{port: 80}]}
    - path: kustomization.yaml
      text: |
        namePrefix: east-
        resources: [wiki.yaml]
      files:
        wiki.yaml: |
          {apiVersion: v1, kind: Service, metadata: {name: wiki}, spec: {ports: [{port: 80}]}}
          #                                                ---- becomes `east-wiki`
          ---
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: {name: pages}
          spec:
            rules: [{backendRefs: [{name: wiki, port: 80}]}]
            #                             ^^^^ warning: the build renames Service `wiki` to `east-wiki`, but not this reference
  good:
    - |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop, namespace: shop}
      spec:
        parentRefs: [{name: gateway, namespace: infra}, {kind: Service, name: mesh}]
        rules:
          - backendRefs: [{name: shop, port: 80}, {name: pay, namespace: payments, port: 80}, {group: example.com, kind: Bucket, name: files}]
      ---
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop, namespace: payments}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}]
        to: [{group: "", kind: Service}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: pay, namespace: payments}
      spec: {selector: {app: pay}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: shop}
      spec: {selector: {app: shop}, ports: [{port: 80}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: gateway, namespace: infra}
      spec:
        gatewayClassName: example
        listeners: [{name: http, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: Selector, selector: {}}}}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata: {name: example}
      spec: {controllerName: example.com/gateway}
    - |
      # Placeholder names and port, and an ExternalName Service.
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: "${GATEWAY}"}]
        rules: [{backendRefs: [{name: "${SERVICE}", port: 80}, {name: shop, port: "${PORT}"}, {name: alias, port: 443}]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {selector: {app: shop}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: alias}
      spec: {type: ExternalName, externalName: shop.example.com}
