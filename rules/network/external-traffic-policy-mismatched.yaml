summary: "`externalTrafficPolicy` does not suit the Service type"
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  `Cluster` (the default) lets any node forward traffic, but hides the client's address. `Local` preserves the address,
  but only nodes with a pod respond.

  - `load-balancer-cluster`: a load balancer can find the nodes with pods, so `Cluster` hides the address unnecessarily.
  - `node-port-local`: NodePort clients cannot know which nodes have pods, so `Local` drops their traffic.
  - `ignored`: the API server rejects the field on a Service that is not exposed.
links:
  - https://kubernetes.io/docs/tutorials/services/source-ip/
peers:
  popeye: ["1107", "1108"]
target: object
kinds: [core/Service]
message: "`externalTrafficPolicy` does not suit the type of Service `{name}`"
cases:
  load-balancer-cluster:
    when:
      self: { required: [spec], properties: { spec: { required: [type], properties: { type: { const: LoadBalancer } } } } }
    message: Service `{name}` hides client addresses from its pods
    help: |
      route only to nodes that have a pod:
      spec:
        externalTrafficPolicy: Local
    assert:
      properties: { spec: { required: [externalTrafficPolicy], properties: { externalTrafficPolicy: { const: Local } } } }
  node-port-local:
    when:
      self: { required: [spec], properties: { spec: { required: [type], properties: { type: { const: NodePort } } } } }
    message: Service `{name}` drops traffic on nodes without one of its pods
    help: |
      accept traffic on every node:
      spec:
        externalTrafficPolicy: Cluster
    assert:
      properties: { spec: { properties: { externalTrafficPolicy: { not: { const: Local } } } } }
  ignored:
    when:
      self: { required: [spec], properties: { spec: { properties: { type: { const: ClusterIP } } } } }
    message: Service `{name}` sets `externalTrafficPolicy` but is not exposed
    help: remove `externalTrafficPolicy`
    assert:
      properties: { spec: { properties: { externalTrafficPolicy: false } } }
examples:
  bad:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
      #^^^ Service `web` hides client addresses from its pods
        type: LoadBalancer
        selector: { app: web }
        ports: [{ port: 443 }]
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec: { type: LoadBalancer, externalTrafficPolicy: Cluster, selector: { app: api }, ports: [{ port: 443 }] }
      #                                                  ^^^^^^^ Service `api` hides client addresses from its pods
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { type: NodePort, externalTrafficPolicy: Local, selector: { app: web }, ports: [{ port: 443 }] }
      #                                              ^^^^^ Service `web` drops traffic on nodes without one of its pods
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: inside }
      spec: { externalTrafficPolicy: Local, selector: { app: web }, ports: [{ port: 443 }] }
      #       ^^^^^^^^^^^^^^^^^^^^^ Service `inside` sets `externalTrafficPolicy` but is not exposed
  good:
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { type: LoadBalancer, externalTrafficPolicy: Local, selector: { app: web }, ports: [{ port: 443 }] }
    - |
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { type: NodePort, selector: { app: web }, ports: [{ port: 443 }] }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: inside }
      spec: { selector: { app: web }, ports: [{ port: 443 }] }
