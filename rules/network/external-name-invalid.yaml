summary: "`externalName` is not a DNS name"
severity: error
default: on
since: 0.1.0
docs: |
  `externalName` becomes a CNAME record, so it must be a DNS name. The API server accepts an IP address, but clients
  treat it as a name that never resolves. A value with a scheme, port or path is rejected.

  To point to an IP address, use a Service without a selector and an EndpointSlice.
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
message: "`{value}` is an address, and a CNAME of it never resolves"
help: |
  use only a DNS name:
  spec:
    externalName: db.example.com
cases:
  address:
    assert:
      properties:
        spec:
          properties:
            externalName: { not: { pattern: '^([0-9]{1,3}(\.[0-9]{1,3}){3}|\[?[0-9a-fA-F]*:[0-9a-fA-F:]+\]?)$' } }
  no-name:
    message: "`{value}` is more than a name, and is refused"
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
        #             ^^^^^^^^^^ `192.0.2.17` is an address, and a CNAME of it never resolves
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: six }
      spec:
        type: ExternalName
        externalName: "2001:db8::7"
        #             ^^^^^^^^^^^^^ `2001:db8::7` is an address, and a CNAME of it never resolves
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec:
        type: ExternalName
        externalName: https://api.example.com
        #             ^^^^^^^^^^^^^^^^^^^^^^^ `https://api.example.com` is more than a name, and is refused
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: ported }
      spec:
        type: ExternalName
        externalName: db.example.com:5432
        #             ^^^^^^^^^^^^^^^^^^^ `db.example.com:5432` is more than a name, and is refused
    - |
      # An export from a cluster, with a port in the name.
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: Service
          metadata: { name: cache, annotations: { example.com/address: &cache 10.20.30.40 } }
          #                                                                   ^^^^^^^^^^^ `10.20.30.40` is an address, and a CNAME of it never resolves
          spec: { type: ExternalName, externalName: *cache }
        - apiVersion: v1
          kind: Service
          metadata: { name: queue }
          spec: { type: ExternalName, externalName: '10.20.30.41:5672', ports: [{ port: 5672 }] }
          #                                         ^^^^^^^^^^^^^^^^^^ `10.20.30.41:5672` is more than a name, and is refused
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
