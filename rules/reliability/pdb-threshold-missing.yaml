summary: PodDisruptionBudget needs exactly one threshold
severity: warning
default: on
since: 0.1.0
docs: |
  A budget must set either `minAvailable` or `maxUnavailable`. With neither, it is accepted but allows no evictions, so
  node drains hang (case `missing`). With both, the API server rejects it (case `both`).

  `maxUnavailable: 1` suits most workloads, because it works for any replica count.
links:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
peers:
  kube-score: [poddisruptionbudget-has-policy]

target: object
kinds: [policy/PodDisruptionBudget]
message: "{kind} `{name}` has no threshold and blocks all evictions"
help: |
  allow one eviction at a time:
  spec:
    maxUnavailable: 1
cases:
  missing:
    assert:
      if:
        not:
          required: [spec]
          properties:
            spec:
              anyOf:
                - required: [minAvailable]
                - required: [maxUnavailable]
      then: false
    mark: spec
  both:
    message: "{kind} `{name}` sets both `minAvailable` and `maxUnavailable`"
    help: |
      keep one of the two:
      spec:
        maxUnavailable: 1
    assert:
      properties:
        spec:
          if: { required: [minAvailable] }
          then: { properties: { maxUnavailable: false } }

examples:
  bad:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
      #^^^ PodDisruptionBudget `api` has no threshold and blocks all evictions
        selector: { matchLabels: { app: api } }
        maxUnavailable:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
        minAvailable: 1
        maxUnavailable: 1
      # ^^^^^^^^^^^^^^ PodDisruptionBudget `api` sets both `minAvailable` and `maxUnavailable`
        selector: { matchLabels: { app: api } }
  good:
    - |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
        maxUnavailable: 0
        selector: { matchLabels: { app: api } }
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        minAvailable: 50%
        selector: { matchLabels: { app: web } }
    - |
      # An empty field from a chart counts as unset.
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: api }
      spec:
        minAvailable:
        maxUnavailable: 1
        selector: { matchLabels: { app: api } }
      ---
      apiVersion: policy/v1beta1
      kind: PodDisruptionBudget
      metadata: { name: web }
      spec:
        minAvailable: '${MIN_AVAILABLE}'
        maxUnavailable:
        selector: { matchLabels: { app: web } }
