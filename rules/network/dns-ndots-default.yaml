summary: Default `ndots` causes extra DNS lookups
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  With the default `ndots: 5`, a name with fewer than five dots is first tried in each search domain. Resolving
  `api.example.com` takes four queries, and four more for IPv6. This slows down applications that mostly call external
  hosts.

  Pods that do not use the cluster DNS are skipped.
links:
  - https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-dns-config
peers:
  kube-linter: [dnsconfig-options]
target: pod
when:
  self:
    not:
      anyOf:
        - { required: [dnsPolicy], properties: { dnsPolicy: { enum: [None, Default] } } }
        - { required: [hostNetwork], properties: { hostNetwork: { const: true } } }
message: "{kind} `{object}` needs several DNS queries for each external name"
help: |
  lower `ndots`:
  dnsConfig:
    options:
      - name: ndots
        value: "2"
params:
  value: "2"
assert:
  required: [dnsConfig]
  properties:
    dnsConfig:
      required: [options]
      properties:
        options:
          contains:
            required: [name, value]
            properties: { name: { const: ndots }, value: { const: { param: value } } }
examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
      #^^^ Pod `web` needs several DNS queries for each external name
        containers: [{ name: web, image: "ghcr.io/example/web:1.0.0" }]
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            dnsConfig: { options: [{ name: ndots, value: "5" }] }
            #            ^^^^^^^ Deployment `web` needs several DNS queries for each external name
            containers: [{ name: web, image: "ghcr.io/example/web:1.0.0" }]
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        dnsConfig: { options: [{ name: timeout, value: "1" }, { name: ndots, value: "2" }] }
        containers: [{ name: web, image: "ghcr.io/example/web:1.0.0" }]
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: agent }
      spec:
        hostNetwork: true
        containers: [{ name: agent, image: "ghcr.io/example/agent:1.0.0" }]
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: plain }
      spec:
        dnsPolicy: Default
        containers: [{ name: plain, image: "ghcr.io/example/plain:1.0.0" }]
