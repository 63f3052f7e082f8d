summary: "`externalName` is not a DNS name"
severity: error
default: on
since: 0.1.0
concern: function
class: value
docs: |
  `externalName` becomes a CNAME record, so it must be a DNS name. The API server accepts an IP address, but clients
  treat it as a name that never resolves. A value with a scheme, port or path is rejected.

  To point to an IP address, use a Service without a selector and an EndpointSlice.

  An address is not reported if a route uses the Service, because Traefik and NGINX connect to it directly.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#externalname
  - https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors

target: object
kinds: [core/Service]
when:
  self:
    required: [spec]
    properties:
      spec:
        required: [type]
        properties: { type: { const: ExternalName } }
message: Service `{name}` has the IP address `{value}` as its `externalName`
help: |
  use only a DNS name:
  spec:
    externalName: db.example.com
cases:
  address:
    unless: [routed]
    assert:
      properties:
        spec:
          properties:
            externalName: { not: { pattern: '^([0-9]{1,3}(\.[0-9]{1,3}){3}|\[?[0-9a-fA-F]*:[0-9a-fA-F:]+\]?)$' } }
  no-name:
    message: "Service `{name}` has an invalid `externalName`: `{value}`"
    assert:
      properties:
        spec:
          properties:
            externalName: { not: { pattern: '(/|[^:0-9a-fA-F].*:|^[^:]+:[0-9]+$)' } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec:
        type: ExternalName
        externalName: 192.0.2.17
        #             ^^^^^^^^^^ Service `db` has the IP address `192.0.2.17` as its `externalName`
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: six }
      spec:
        type: ExternalName
        externalName: "2001:db8::7"
        #             ^^^^^^^^^^^^^ Service `six` has the IP address `2001:db8::7` as its `externalName`
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec:
        type: ExternalName
        externalName: https://api.example.com
        #             ^^^^^^^^^^^^^^^^^^^^^^^ Service `api` has an invalid `externalName`: `https://api.example.com`
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: ported }
      spec:
        type: ExternalName
        externalName: db.example.com:5432
        #             ^^^^^^^^^^^^^^^^^^^ Service `ported` has an invalid `externalName`: `db.example.com:5432`
    - |
      # An export from a cluster, with a port in the name.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: Service
          metadata: { name: cache, annotations: { example.com/address: &cache 10.20.30.40 } }
          #                                                                   ^^^^^^^^^^^ Service `cache` has the IP address `10.20.30.40` as its `externalName`
          spec: { type: ExternalName, externalName: *cache }
        - apiVersion: v1
          kind: Service
          metadata: { name: queue }
          spec: { type: ExternalName, externalName: '10.20.30.41:5672', ports: [{ port: 5672 }] }
          #                                         ^^^^^^^^^^^^^^^^^^ Service `queue` has an invalid `externalName`: `10.20.30.41:5672`
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec: { type: ExternalName, externalName: db.example.com }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: later }
      spec: { type: ExternalName, externalName: '${DB_HOST:=db.example.com}' }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: numbered }
      spec: { type: ExternalName, externalName: 1.2.3.4.nip.example }
      ---
      # The type does not use it.
      apiVersion: v1
      kind: Service
      metadata: { name: other }
      spec: { type: ClusterIP, externalName: 192.0.2.17 }
    - |
      # Names that look like numbers; a Service of Knative is another kind.
      apiVersion: v1
      kind: Service
      metadata: { name: feed }
      spec: { type: ExternalName, externalName: feed.cafe }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec: { type: ExternalName, externalName: ip-10-20-30-40.ec2.internal. }
      ---
      apiVersion: serving.knative.dev/v1
      kind: Service
      metadata: { name: web }
      spec: { type: ExternalName, externalName: 'https://web.example.com' }
