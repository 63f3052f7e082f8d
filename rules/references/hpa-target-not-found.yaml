summary: Autoscaler refers to a missing workload
severity: error
default: on
since: 0.1.0
concern: function
class: reference
docs: |
  An autoscaler without its target reports `FailedGetScale` and never adds pods.

  The target might be defined outside the checked files. The finding is certain if `seaworthy.yaml` declares the cluster
  complete or the name is one letter from an existing name. It is likely if the files define others of that kind in the
  namespace. Otherwise it appears only with `--show possible`.

  Targets in other directories or listed under `external:` count as defined. A missing custom resource has severity
  `info`, because an operator might create it.

  In a chart, a name that contains the release's name is an error if the chart does not create it (case `chart`).
links:
  - https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
peers:
  kube-linter: [dangling-horizontalpodautoscaler]
  kube-score: [horizontalpodautoscaler-has-target]
  kics: [2f652c42-619d-4361-b361-9f599688f8ca]
  kubescape: [C-0300]
  popeye: ["600", "601"]
target: object
kinds: [autoscaling/HorizontalPodAutoscaler, autoscaling.k8s.io/VerticalPodAutoscaler, keda.sh/ScaledObject]
cases:
  chart: {}
  near-miss: {}
  object: {}
  custom-kind: {severity: info}
  unnamed:
    severity: info
    default: opt-in
    help: |
      set the target:
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
examples:
  bad:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: checkout, namespace: shop}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: chekout}
        #                                                             ^^^^^^^ Deployment `chekout` does not exist; did you mean `checkout`?
        maxReplicas: 5
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: checkout, namespace: shop}
      #                -------- Deployment `checkout` defined here
      spec:
        selector: {matchLabels: {app: checkout}}
        template:
          metadata: {labels: {app: checkout}}
          spec: {containers: [{name: checkout, image: "ghcr.io/example/checkout:1.0.0"}]}
    - |
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: worker}
      spec:
        scaleTargetRef: {name: worker}
        #                      ^^^^^^ warning: possible: Deployment `worker` is not defined in any checked file
      ---
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: {name: rollout}
      spec:
        targetRef: {apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web}
        #                                                                  ^^^ info: possible: Rollout `web` is not defined in any checked file
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: checkout}
      spec: {maxReplicas: 5}
      #^^^ info: HorizontalPodAutoscaler `checkout` has no scale target
  good:
    - |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: checkout, namespace: shop}
      spec:
        scaleTargetRef: {apiVersion: extensions/v1beta1, kind: Deployment, name: checkout}
        maxReplicas: 5
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: checkout}
      spec:
        selector: {matchLabels: {app: checkout}}
        template:
          metadata: {labels: {app: checkout}}
          spec: {containers: [{name: checkout, image: "ghcr.io/example/checkout:1.0.0"}]}
    - |
      # A target that an operator creates, and a placeholder.
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: collector}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: traces-collector}
        maxReplicas: 5
      ---
      apiVersion: opentelemetry.io/v1beta1
      kind: OpenTelemetryCollector
      metadata: {name: traces}
      spec: {mode: deployment}
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: later}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: "${NAME}"}
        maxReplicas: 5
