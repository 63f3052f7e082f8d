summary: PodDisruptionBudget selects no pods
severity: warning
default: on
since: 0.1.0
concern: function
class: selector
docs: |
  A budget that selects no pods prevents no evictions, so a node drain can stop all replicas at the same time. A budget
  without a selector selects nothing.

  - `near-miss`: a label is one letter from a pod's label.
  - `pods`: no workload in the namespace has the labels.
  - `component-off` (info): the budget comes from a chart whose component might be disabled.
  - `possible`: the files have no workload in the namespace, or an operator creates pods there. Use `--show possible` to
    see these.
links:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
peers:
  popeye: ["900"]
target: object
kinds: [policy/PodDisruptionBudget]
help: select labels that the pod template has
cases:
  near-miss: {}
  pods: {}
  selector-missing: {}
  component-off: {severity: info}
  possible: {severity: warning}
examples:
  bad:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: payments, namespace: shop}
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: payments
            component: sever
            #          ^^^^^ PodDisruptionBudget `payments` selects `component: sever`; did you mean `server`?
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: payments, namespace: shop}
      spec:
        replicas: 3
        selector: {matchLabels: {app: payments, component: server}}
        template:
          metadata: {labels: {app: payments, component: server}}
          #                                             ------ the pods of Deployment `payments`
          spec: {containers: [{name: payments, image: "ghcr.io/example/payments:1.0.0"}]}
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: none, namespace: shop}
      spec:
      #^^^ PodDisruptionBudget `none` has no selector, so it protects no pods
        maxUnavailable: 1
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: old, namespace: shop}
      spec:
        minAvailable: 1
        selector: {matchLabels: {app: orders}}
      # ^^^^^^^^ PodDisruptionBudget `old` selects no pods in the checked files
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: payments, namespace: shop}
      #                -------- other pods in this namespace
      spec:
        replicas: 3
        selector: {matchLabels: {app: payments}}
        template:
          metadata: {labels: {app: payments}}
          spec: {containers: [{name: payments, image: "ghcr.io/example/payments:1.0.0"}]}
  good:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: all, namespace: shop}
      spec: {maxUnavailable: 1, selector: {}}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web, namespace: shop}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
    - |
      # The operator labels the leader itself.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: leader, namespace: shop}
      spec: {minAvailable: 1, selector: {matchLabels: {cluster: db, spilo-role: master}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      spec: {containers: [{name: web, image: "ghcr.io/example/web:1.0.0"}]}
