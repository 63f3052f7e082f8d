summary: NetworkPolicy peer matches nothing
severity: info
default: opt-in
since: 0.1.0
concern: function
class: selector
docs: |
  If a peer's selector matches nothing, the traffic that it should allow stays blocked. The severity is `info`, because
  other teams often define the peers.

  - `pod`: no pod in the namespace has the labels.
  - `namespace`: the files define Namespaces, but none has the labels. Every namespace has the label
    `kubernetes.io/metadata.name`.

  If the files have no workload in the namespace, or an operator creates pods there, the finding appears only with
  `--show possible`.
links:
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors
peers:
  kube-linter: [dangling-networkpolicypeer-podselector]
  popeye: ["1201", "1202", "1208"]
target: object
kinds: [networking.k8s.io/NetworkPolicy]
help: select labels that the peer has
cases:
  pod: {}
  namespace: {}
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: db, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: db}}
        ingress:
          - from: [{podSelector: {matchLabels: {app: api}}}, {podSelector: {matchLabels: {app: db}}}]
          #         ^^^^^^^^^^^ a peer of NetworkPolicy `db` matches no pod in the checked files
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: db, namespace: shop, labels: {app: db}}
      spec: {containers: [{name: db, image: "ghcr.io/example/db:1.0.0"}]}
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web, namespace: shop}
      spec:
        podSelector: {}
        egress: [{to: [{namespaceSelector: {matchLabels: {team: payments}}, podSelector: {matchLabels: {app: pay}}}]}]
        #               ^^^^^^^^^^^^^^^^^ a peer of NetworkPolicy `web` matches no Namespace in the checked files
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop, labels: {team: shop}}
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web, namespace: shop}
      spec:
        podSelector: {}
        ingress: [{from: [{podSelector: {}}, {namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}]
        egress:
          - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
          - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]
          - to: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [web, api]}]}}]
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # Placeholder labels, labels that a controller adds, and no Namespaces in the files.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {}
        ingress: [{from: [{podSelector: {matchLabels: {app: "${APP}"}}}, {podSelector: {matchLabels: {cnpg.io/cluster: db}}}, {namespaceSelector: {matchLabels: {team: a}}}]}]
