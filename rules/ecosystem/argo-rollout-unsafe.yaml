summary: Argo Rollout has an unsafe setting
severity: info
default: opt-in
since: 0.1.0
docs: |
  These settings can stall a rollout or make it hard to undo:

  - A `pause` without a duration waits for manual promotion.
  - `revisionHistoryLimit: 0` keeps no revision to roll back to.
  - `scaleDownDelaySeconds` below 30 removes old pods while load balancers still send traffic to them.
  - A deadline without `progressDeadlineAbort` leaves the rollout degraded and unfinished.

  The rule is opt-in, because each setting can be intentional.
links:
  - https://argo-rollouts.readthedocs.io/en/stable/features/specification/
target: object
message: Rollout `{object}` might stall or cannot roll back
kinds: [argoproj.io/Rollout]
cases:
  pause-indefinite:
    message: Rollout `{object}` pauses until it is promoted manually
    help: |
      set a duration:
      duration: 10m
    assert:
      properties:
        spec:
          properties:
            strategy: { properties: { canary: { properties: { steps: { items: { properties: { pause: { required: [duration] } } } } } } } }
  history-missing:
    message: Rollout `{object}` keeps no revision to roll back to
    help: remove `revisionHistoryLimit`; the default is 10
    assert: { properties: { spec: { properties: { revisionHistoryLimit: { not: { const: 0 } } } } } }
  scale-down-delay:
    message: Rollout `{object}` scales down the old version after only {value} seconds
    help: remove `scaleDownDelaySeconds`; the default is 30
    assert: { properties: { spec: { properties: { strategy: { properties: { blueGreen: { properties: { scaleDownDelaySeconds: { minimum: 30 } } } } } } } } }
  abort-disabled:
    message: Rollout `{object}` does not abort when it misses its deadline
    help: |
      roll back automatically:
      progressDeadlineAbort: true
    when: { self: { properties: { spec: { required: [progressDeadlineSeconds] } }, required: [spec] } }
    assert: { properties: { spec: { required: [progressDeadlineAbort], properties: { progressDeadlineAbort: { const: true } } } } }
peers:
  datree:
    - ARGO_ROLLOUT_MISSING_PAUSE_DURATION
    - ARGO_WORKFLOW_INCORRECT_REVISION_HISTORY_LIMIT_VALUE_0
    - ARGO_ROLLOUT_INCORRECT_SCALE_DOWN_DELAY_VALUE_BELOW_30
    - ARGO_ROLLOUT_INCORRECT_PROGRESS_DEADLINE_ABORT_VALUE_FALSE

examples:
  bad:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: { name: shop }
      spec:
        revisionHistoryLimit: 0
      #                       ^ Rollout `shop` keeps no revision to roll back to
        strategy:
          canary:
            steps:
              - setWeight: 20
              - pause: {}
      #         ^^^^^ Rollout `shop` pauses until it is promoted manually
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: { name: shop }
      spec:
      #^^^ Rollout `shop` does not abort when it misses its deadline
        progressDeadlineSeconds: 600
        strategy:
          blueGreen:
            activeService: shop
            scaleDownDelaySeconds: 5
      #                            ^ Rollout `shop` scales down the old version after only 5 seconds
  good:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: { name: shop }
      spec:
        progressDeadlineSeconds: 600
        progressDeadlineAbort: true
        strategy: { canary: { steps: [{ setWeight: 20 }, { pause: { duration: 10m } }] } }
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: { name: shop }
      spec: { strategy: { blueGreen: { activeService: shop } } }
