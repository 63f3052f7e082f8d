summary: Container uses a host port
severity: warning
default: on
since: 0.1.0
docs: |
  `hostPort` binds a port on the node. Only one such pod fits on each node, so a rollout must wait for the old pod to
  stop. Anyone who can reach the node can reach the port, bypassing most network policies.

  Use a Service instead, or list accepted ports in the `allowed` parameter. Ports on the loopback address are not
  reported.

  - `daemon-set` (info): host ports are usually intentional in a DaemonSet.
  - `host-network` (opt-in): with `hostNetwork`, every port is a host port.
links:
  - https://kubernetes.io/docs/concepts/configuration/overview/#services
  - https://kubernetes.io/docs/concepts/security/pod-security-standards/
peers:
  polaris: [hostPortSet]
  trivy: [KSV-0024]
  checkov: [CKV_K8S_26]
  kics: [2b1836f1-dcce-416e-8e16-da8c71920633]
  kubescape: [C-0044]
  datree: [CONTAINERS_INCORRECT_KEY_HOSTPORT]
  monokle: [PSS106, OPA-KSV024]
  pss: [baseline/host-ports]
  cis: [5.2.13]

target: container
message: container `{name}` uses host port `{value}`, so only one pod fits on each node
help: |
  remove `hostPort` and use a Service:
  ports:
    - { name: http, containerPort: 8080 }
params:
  allowed: []
topic: node-access
cases:
  host-network:
    severity: info
    default: opt-in
    when: { pod: { required: [hostNetwork], properties: { hostNetwork: { const: true } } } }
    message: container `{name}` uses port `{value}` on the host network
  daemon-set:
    severity: info
    kinds: [apps/DaemonSet]
    message: container `{name}` uses host port `{value}` on every node
assert:
  properties:
    ports:
      items:
        if: { properties: { hostIP: { not: { enum: [127.0.0.1, '::1'] } } } }
        then:
          properties:
            hostPort:
              anyOf:
                - { const: 0 }
                - { enum: { param: allowed } }

examples:
  bad:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
                ports: [{ containerPort: 8080, hostPort: 80 }]
                #                                        ^^ container `web` uses host port `80`, so only one pod fits on each node
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: edge }
      spec:
        selector: { matchLabels: { app: edge } }
        template:
          metadata: { labels: { app: edge } }
          spec:
            containers:
              - name: edge
                image: registry.example/edge:1.4.2
                ports: [{ containerPort: 8080, hostPort: 443 }]
                #                                        ^^^ info: container `edge` uses host port `443` on every node
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: agent }
      spec:
        hostNetwork: true
        containers:
          - name: agent
            image: registry.example/agent:1.4.2
            ports: [{ containerPort: 9100, hostPort: 9100 }]
            #                                        ^^^^ info: container `agent` uses port `9100` on the host network
  good:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: web
                image: registry.example/web:1.4.2
                ports: [{ containerPort: 8080, hostPort: 0 }, { containerPort: 8081, hostPort: '${PORT}' }, { containerPort: 9, hostPort: 9, hostIP: 127.0.0.1 }]
    - params: { allowed: [9100] }
      text: |
        # An allowed port, and a port of a local test cluster.
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: { name: node-exporter }
        spec:
          selector: { matchLabels: { app: node-exporter } }
          template:
            metadata: { labels: { app: node-exporter } }
            spec:
              containers:
                - { name: exporter, image: registry.example/exporter:1.4.2, ports: [{ containerPort: 9100, hostPort: 9100 }] }
        ---
        kind: Cluster
        apiVersion: kind.x-k8s.io/v1alpha4
        nodes: [{ role: control-plane, extraPortMappings: [{ containerPort: 80, hostPort: 8080 }] }]
