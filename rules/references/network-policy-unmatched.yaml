summary: NetworkPolicy selects no pods
severity: warning
default: on
since: 0.1.0
concern: function
class: selector
docs: |
  A NetworkPolicy that selects no pods is applied without error, but the intended pods stay unprotected. An empty
  `podSelector` selects all pods in the namespace.

  - `near-miss`: a label is one letter from a pod's label.
  - `pods`: no workload in the namespace has the labels.
  - `component-off` (info): the policy comes from a chart whose component might be disabled.
  - `possible`: the files have no workload in the namespace, or an operator creates pods there. Use `--show possible` to
    see these.
links:
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/
peers:
  kube-linter: [dangling-networkpolicy]
  kube-score: [networkpolicy-targets-pod]
  kics: [85ab1c5b-014e-4352-b5f8-d7dea3bb4fd3]
  kubescape: [C-0299]
  popeye: ["1200"]
  monokle: [LNK001]
target: object
kinds: [networking.k8s.io/NetworkPolicy]
help: select labels that the pod template has
cases:
  near-miss: {}
  pods: {}
  component-off: {severity: info}
  possible: {severity: warning}
examples:
  bad:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api, namespace: shop}
      spec:
        podSelector: {matchLabels: {app: api-sever}}
        #                                ^^^^^^^^^ NetworkPolicy `api` selects `app: api-sever`; did you mean `api-server`?
        policyTypes: [Ingress]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: api, namespace: shop, labels: {app: api-server}}
      #                                                    ---------- the pods of Pod `api`
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0"}]}
    - |
      # No pod has both labels. The other policy selects pods that are defined elsewhere.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api, namespace: shop}
      spec:
        podSelector:
      # ^^^^^^^^^^^ NetworkPolicy `api` selects no pods in the checked files
          matchExpressions:
            - {key: app, operator: In, values: [api]}
            - {key: track, operator: DoesNotExist}
        policyTypes: [Ingress]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: api, namespace: shop, labels: {app: api, track: canary}}
      #                --- other pods in this namespace
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0"}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: monitoring, namespace: monitoring}
      spec:
        podSelector: {matchLabels: {app: prometheus}}
      # ^^^^^^^^^^^ possible: NetworkPolicy `monitoring` selects no pods in the checked files
        policyTypes: [Ingress]
  good:
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: everything, namespace: shop}
      spec: {podSelector: {}, policyTypes: [Ingress]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: any, namespace: shop}
      spec:
        podSelector: {matchExpressions: [{key: app, operator: Exists}, {key: tier, operator: NotIn, values: [back]}]}
        policyTypes: [Ingress]
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report, namespace: shop}
      spec:
        schedule: "0 6 * * *"
        jobTemplate:
          spec:
            template:
              metadata: {labels: {app: report}}
              spec: {restartPolicy: Never, containers: [{name: report, image: "ghcr.io/example/report:1.0.0"}]}
    - |
      # An invalid selector, and a placeholder label.
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: odd}
      spec: {podSelector: {matchExpressions: [{key: app, operator: Is, values: [web]}]}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: later}
      spec: {podSelector: {matchLabels: {app: "{{ app }}"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: api, labels: {app: api}}
      spec: {containers: [{name: api, image: "ghcr.io/example/api:1.0.0"}]}
