summary: NetworkPolicy allows all traffic or has no selector
severity: info
default: opt-in
since: 0.1.0
concern: function
docs: |
  A rule allows everything if it has no peers and no ports, covers `0.0.0.0/0`, or selects all pods in all namespaces.
  Policies are additive, so no other policy can restrict that traffic again.

  Case `unsaid` reports a policy with neither `podSelector` nor rules, which isolates every pod in its namespace. If you
  intend that, set `podSelector: {}`.
links:
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/#allow-all-ingress-traffic
peers:
  trivy: [KSV-0038]
  popeye: ["1203"]
  nsa: ["2.0"]
target: object
kinds: [networking.k8s.io/NetworkPolicy]
help: limit the rule to specific pods, namespaces or ports
cases:
  ingress: {}
  egress: {}
  unsaid: {help: "select specific pods, or set `podSelector: {}` for all"}
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: open}
      spec:
        podSelector: {}
        policyTypes: [Ingress, Egress]
        ingress: [{from: []}]
        #          ^^^^ NetworkPolicy `open` allows all ingress for every pod in its namespace
        egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0}}]}]
        #                               ^^^^^^^^^ NetworkPolicy `open` allows all egress for every pod in its namespace
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {matchLabels: {app: web}}
        ingress: [{from: [{podSelector: {matchLabels: {app: proxy}}}, {namespaceSelector: {}}]}]
        #                                                              ^^^^^^^^^^^^^^^^^ NetworkPolicy `web` allows all ingress
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
      #^^^ NetworkPolicy `web` has no `podSelector` and isolates every pod in its namespace
        policyTypes: [Ingress]
  good:
    - |
      # No rules, a port limit, an exception, a label selector, and a direction that the policy does not cover.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed}
      spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: port}
      spec: {podSelector: {}, ingress: [{ports: [{port: 443}]}], egress: [{ports: [{port: 53, protocol: UDP}]}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, policyTypes: [Egress], ingress: [{}], egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}]}]}
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: scraped}
      spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: prometheus}}}]}]}
