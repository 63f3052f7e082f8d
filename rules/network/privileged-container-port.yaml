summary: Container listens on a privileged port
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  Traditionally, only root can listen on ports below 1024. Current container runtimes lift this limit with
  `net.ipv4.ip_unprivileged_port_start`, but older ones do not. A higher port works everywhere, and the Service can keep
  the original number.

  The rule skips containers that run as root or keep `NET_BIND_SERVICE`, and pods that set the sysctl.
links:
  - https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/
peers:
  kube-linter: [privileged-ports]
  trivy: [KSV-0117]
  monokle: [KBP113]
target: container
when:
  self:
    properties:
      securityContext:
        not:
          anyOf:
            - { required: [runAsUser], properties: { runAsUser: { const: 0 } } }
            - required: [capabilities]
              properties:
                capabilities: { required: [add], properties: { add: { contains: { enum: [NET_BIND_SERVICE, CAP_NET_BIND_SERVICE, ALL] } } } }
  pod:
    properties:
      securityContext:
        properties:
          sysctls: { not: { contains: { required: [name], properties: { name: { const: net.ipv4.ip_unprivileged_port_start } } } } }
message: container `{name}` listens on privileged port `{value}`
help: |
  listen on a higher port and map it in the Service:
  ports:
    - name: http
      containerPort: 8080
assert:
  properties:
    ports:
      items:
        properties: { containerPort: { not: { type: integer, minimum: 1, maximum: 1023 } } }
examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsNonRoot: true }
        containers:
          - name: web
            image: ghcr.io/example/web:1.0.0
            ports: [{ containerPort: 80 }, { containerPort: 8080 }]
            #                        ^^ container `web` listens on privileged port `80`
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: dns }
      spec:
        initContainers:
          - name: dns
            image: ghcr.io/example/dns:1.0.0
            restartPolicy: Always
            ports: [{ containerPort: 53, protocol: UDP }]
            #                        ^^ container `dns` listens on privileged port `53`
        containers: [{ name: web, image: "ghcr.io/example/web:1.0.0" }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - { name: high, image: "ghcr.io/example/web:1.0.0", ports: [{ containerPort: 8080 }] }
          - { name: root, image: "ghcr.io/example/web:1.0.0", ports: [{ containerPort: 80 }], securityContext: { runAsUser: 0 } }
          - { name: able, image: "ghcr.io/example/web:1.0.0", ports: [{ containerPort: 81 }], securityContext: { capabilities: { add: [NET_BIND_SERVICE] } } }
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: "0" }] }
        containers: [{ name: web, image: "ghcr.io/example/web:1.0.0", ports: [{ containerPort: 80 }] }]
