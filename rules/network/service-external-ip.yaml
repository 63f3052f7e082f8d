summary: Service uses `externalIPs`
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  `externalIPs` makes every node route an address to the Service, without checking that the cluster owns it. Anyone who
  can write a Service can use this to intercept traffic (CVE-2020-8554). The field is deprecated.

  Use `type: LoadBalancer` instead, or list the cluster's own addresses in the `allowed` parameter. The opt-in case
  `external-name` reports Services that point to an external DNS name.
links:
  - https://kubernetes.io/docs/concepts/services-networking/service/#external-ips
  - https://github.com/kubernetes/kubernetes/issues/97076
peers:
  trivy: [KSV-0108]

target: object
kinds: [core/Service]
message: Service `{name}` captures traffic to `{value}` on every node
help: |
  use a load balancer instead:
  spec:
    type: LoadBalancer
params:
  allowed: []
cases:
  external-ips:
    assert:
      properties:
        spec:
          properties:
            externalIPs:
              items: { enum: { param: allowed } }
  external-name:
    severity: info
    default: opt-in
    message: Service `{name}` points to the external name `{value}`
    help: |
      connect to the external name directly, or select pods:
      spec:
        type: ClusterIP
    assert:
      if:
        required: [spec]
        properties: { spec: { required: [type], properties: { type: { const: ExternalName } } } }
      then:
        properties: { spec: { properties: { externalName: { pattern: '\.svc\.' } } } }

examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        selector: { app: web }
        ports: [{ port: 443 }]
        externalIPs: [203.0.113.7]
        #             ^^^^^^^^^^^ Service `web` captures traffic to `203.0.113.7` on every node
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec:
        type: ExternalName
        externalName: db.example.com
        #             ^^^^^^^^^^^^^^ info: Service `db` points to the external name `db.example.com`
    - params: { allowed: [203.0.113.7] }
      text: |
        # One allowed address and one other.
        apiVersion: v1
        kind: List
        items:
          - apiVersion: v1
            kind: Service
            metadata: { name: web }
            spec:
              type: LoadBalancer
              selector: { app: web }
              ports: [{ port: 443 }]
              externalIPs: [203.0.113.7, '2001:db8::7']
              #                          ^^^^^^^^^^^^^ Service `web` captures traffic to `2001:db8::7` on every node
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        type: LoadBalancer
        selector: { app: web }
        ports: [{ port: 443 }]
        externalIPs: []
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: later }
      spec:
        selector: { app: web }
        ports: [{ port: 443 }]
        externalIPs: ['${ADDRESS}']
    - |
      # Names inside the cluster, and addresses that a load balancer gives out.
      apiVersion: v1
      kind: Service
      metadata: { name: db }
      spec: { type: ExternalName, externalName: db.data.svc.cluster.local }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: web, annotations: { metallb.io/loadBalancerIPs: 203.0.113.7 } }
      spec: { type: LoadBalancer, loadBalancerIP: 203.0.113.7, selector: { app: web }, ports: [{ port: 443 }] }
      ---
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: { name: web }
      spec: { addresses: [203.0.113.7/32], externalIPs: [203.0.113.7] }
