summary: Argo Workflow retries forever or continues after a failure
severity: info
default: opt-in
since: 0.1.0
docs: |
  An empty `retryStrategy` retries until the workflow is deleted. `retryPolicy: Always` also retries permanent failures,
  unless an `expression` stops it. With `failFast: false`, the other branches of a DAG keep using resources after one
  fails.

  The rule is opt-in, because each setting can be intentional.
links:
  - https://argo-workflows.readthedocs.io/en/latest/retries/
target: object
message: "{kind} `{object}` retries forever or continues after a failure"
kinds: [argoproj.io/Workflow, argoproj.io/WorkflowTemplate, argoproj.io/ClusterWorkflowTemplate, argoproj.io/CronWorkflow]
cases:
  retry-empty:
    message: "{kind} `{object}` has a template that retries forever"
    help: |
      limit the retries:
      limit: 3
    assert:
      properties:
        spec:
          properties:
            templates: { items: { properties: &bounded { retryStrategy: { minProperties: 1 } } } }
            templateDefaults: { properties: *bounded }
            workflowSpec: { properties: { templates: { items: { properties: *bounded } } } }
            retryStrategy: { minProperties: 1 }
  retry-expression:
    message: "{kind} `{object}` has a template that retries permanent failures"
    help: add an `expression`, or use the policy `OnTransientError`
    assert:
      properties:
        spec:
          properties:
            templates: { items: { properties: { retryStrategy: &reasoned { if: { required: [retryPolicy], properties: { retryPolicy: { const: Always } } }, then: { required: [expression] } } } } }
            retryStrategy: *reasoned
            workflowSpec: { properties: { templates: { items: { properties: { retryStrategy: *reasoned } } } } }
  fail-fast:
    message: "{kind} `{object}` continues after a branch fails"
    help: remove `failFast`
    assert:
      properties:
        spec:
          properties:
            templates: { items: { properties: &fast { dag: { properties: { failFast: { not: { const: false } } } } } } }
            workflowSpec: { properties: { templates: { items: { properties: *fast } } } }
peers:
  datree:
    - ARGO_WORKFLOW_INCORRECT_FAILFAST_VALUE_FALSE
    - ARGO_WORKFLOW_INCORRECT_RETRY_STRATEGY_VALUE_EMPTY
    - ARGO_WORKFLOW_ENSURE_RETRY_ON_BOTH_ERROR_AND_TRANSIENT_ERROR

examples:
  bad:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Workflow
      metadata: { generateName: build- }
      spec:
        entrypoint: main
        templates:
          - name: main
            retryStrategy: {}
      #     ^^^^^^^^^^^^^ Workflow `build-` has a template that retries forever
            dag:
              failFast: false
      #                 ^^^^^ Workflow `build-` continues after a branch fails
              tasks: [{ name: a, template: a }]
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: CronWorkflow
      metadata: { name: nightly }
      spec:
        schedule: 0 3 * * *
        workflowSpec:
          entrypoint: main
          templates:
            - name: main
              retryStrategy:
      #       ^^^^^^^^^^^^^ CronWorkflow `nightly` has a template that retries permanent failures
                limit: "5"
                retryPolicy: Always
  good:
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: Workflow
      metadata: { generateName: build- }
      spec:
        entrypoint: main
        templates:
          - name: main
            retryStrategy: { limit: "3", retryPolicy: Always, expression: "asInt(lastRetry.exitCode) != 2" }
            container: { image: registry.example/build:1.0.0 }
    - |
      apiVersion: argoproj.io/v1alpha1
      kind: WorkflowTemplate
      metadata: { name: build }
      spec:
        templates: [{ name: main, dag: { tasks: [{ name: a, template: a }] } }]
