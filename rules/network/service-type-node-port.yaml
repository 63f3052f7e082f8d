summary: Service opens a port on every node
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  A `NodePort` Service is open to anyone who can reach a node. This traffic bypasses the load balancer with its
  certificates and logs.

  Expose the Service through an Ingress or Gateway instead.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport
peers:
  kube-linter: [exposed-services]
  kube-score: [service-type]
  kics: [845acfbe-3e10-4b8e-b656-3b404d36dfb2]
  datree: [SERVICE_INCORRECT_TYPE_VALUE_NODEPORT]
  popeye: ["1104"]
  monokle: [KBP114]
target: object
kinds: [core/Service]
message: Service `{name}` opens a port on every node
help: |
  make the Service internal:
  spec:
    type: ClusterIP
assert:
  properties:
    spec:
      properties:
        type: { not: { const: NodePort } }
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        type: NodePort
        #     ^^^^^^^^ Service `web` opens a port on every node
        selector: { app: web }
        ports: [{ port: 80 }]
    - |
      apiVersion: v1
      kind: List
      items:
        - { apiVersion: v1, kind: Service, metadata: { name: db }, spec: { type: "NodePort", ports: [{ port: 5432, nodePort: 30432 }] } }
        #                                                                        ^^^^^^^^^^ Service `db` opens a port on every node
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { selector: { app: web }, ports: [{ port: 80 }] }
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80, nodePort: 30080 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: later }
      spec: { type: '${TYPE}', selector: { app: web }, ports: [{ port: 80 }] }
