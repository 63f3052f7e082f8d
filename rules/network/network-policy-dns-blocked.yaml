summary: NetworkPolicy blocks DNS
severity: warning
default: on
since: 0.1.0
concern: function
docs: |
  A policy with egress rules blocks all other egress, including DNS. Lookups then time out, which looks like a slow
  network. A rule for port 53 without `protocol` allows only TCP, but DNS mainly uses UDP.

  The rule reports nothing if:

  - Another policy allows DNS for the same pods.
  - A rule allows all destinations, the system namespace or a large address range.
  - The files contain other kinds of network policies.
  - The policy denies all egress.
links:
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/
target: object
kinds: [networking.k8s.io/NetworkPolicy]
help: |
  allow egress to the cluster DNS:
  spec:
    egress:
      - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
        ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
cases:
  blocked: {}
  tcp-only: {}
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress, Egress]
        egress:
      # ^^^^^^ NetworkPolicy `api` restricts egress and does not allow DNS
          - to: [{podSelector: {matchLabels: {app: db}}}]
            ports: [{port: 5432}]
          - to: [{ipBlock: {cidr: 203.0.113.0/24}}]
    - |
      # Another policy allows DNS for different pods.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: web}}
        egress:
          - ports: [{port: 443}, {port: 53}]
          #                             ^^ NetworkPolicy `web` allows port 53 only over TCP, but DNS uses UDP
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: worker, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: worker}}
        egress: [{ports: [{port: 53, protocol: UDP}]}]
  good:
    - |
      # Allowed by port, by namespace and to all destinations; then deny-all and ingress-only policies.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: port, namespace: shop}
      spec: {podSelector: {matchLabels: {app: a}}, egress: [{ports: [{port: 1, endPort: 1024, protocol: UDP}]}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: system, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: b}}
        egress:
          - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: all, namespace: shop}
      spec: {podSelector: {matchLabels: {app: c}}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.169.254/32]}}]}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed, namespace: shop}
      spec: {podSelector: {matchLabels: {app: d}}, policyTypes: [Egress], egress: []}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: incoming, namespace: shop}
      spec: {podSelector: {matchLabels: {app: e}}, policyTypes: [Ingress], egress: [{ports: [{port: 443}]}]}
    - |
      # Another policy allows DNS.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: dns, namespace: shop}
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api, namespace: shop}
      spec: {podSelector: {matchLabels: {app: api}}, policyTypes: [Egress], egress: [{ports: [{port: 5432}]}]}
